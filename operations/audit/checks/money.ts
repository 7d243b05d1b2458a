/** The pieces of the money equation, and the ledgers that they rest on: E6, M5, M8 and M11. */
import {
  type Amounts,
  addAmounts,
  allOf,
  amountNames,
  earnedIn,
  isBalanced,
  placedIn,
} from '../../../common/ledger/entries.ts'
import { type ProductsRecords, worthOf } from '../../../db-products/api.ts'
import type { Differences } from '../difference.ts'
import { isFinished, termsOfPurchase, unexplainedIn } from '../equation.ts'
import { type Denomination, type PurchaseBooks, shown } from './books.ts'

const wordsFor: Readonly<Record<keyof Amounts, string>> = {
  goods: 'for goods',
  postage: 'for postage',
  adjusted: 'of adjustments',
  commission: 'of commission',
  pending: 'pending',
  available: 'available',
  inTransit: 'in open payouts',
  paidOut: 'paid out',
  atCounter: 'of counter sales',
  onAccount: 'of orders on account',
  earlierRefunds: 'of refunds for earlier sales',
  atPickup: 'taken at pickups',
  paidIn: 'paid in',
  fees: 'of fees',
}

/** For each amount that `right` has, and `found` has otherwise. */
function* unequalAmounts(found: Amounts, right: Partial<Amounts>, money: Denomination) {
  for (const name of amountNames) {
    const expected = right[name]
    if (expected === undefined || expected === found[name]) continue
    const texts = [`${shown(found[name], money)} ${wordsFor[name]}`, shown(expected, money)]
    yield { name, facts: { found: found[name], expected }, texts }
  }
}

export function* booksFitOrders(books: PurchaseBooks): Differences {
  for (const { sellerOrders, orderBooks } of books.groups) {
    for (const order of sellerOrders) {
      const own = orderBooks.find(({ order_id }) => order_id === order.id)
      if (own === undefined) continue
      const worth = allOf(order.mode === 'set_aside' ? {} : worthOf(order, own))
      for (const { name, facts, texts } of unequalAmounts(allOf(own.booked), worth, books)) {
        yield {
          kind: 'order-books',
          subject: books.id,
          part: `${order.id} ${name}`,
          facts,
          sentence: `Order ${order.id} of ${books.id} has booked ${texts[0]}, but its lines come to ${texts[1]}.`,
        }
      }
    }
  }
}

export function* purchaseIsExplained(books: PurchaseBooks): Differences {
  if (!isFinished(books)) return
  const terms = termsOfPurchase(books)
  const kept = terms.charged - terms.refunded
  const explained = kept - unexplainedIn(terms)
  if (kept === explained) return
  yield {
    kind: 'money-sum',
    subject: books.id,
    facts: { kept, explained },
    sentence: `Purchase ${books.id} has brought in ${shown(kept, books)}, but sellers, partners and the marketplace have ${shown(explained, books)} of it.`,
  }
}

export function* checkEntry(
  id: number,
  { entry }: ProductsRecords['entries'],
  money: Denomination,
): Differences {
  if (entry === null) return
  const { seller_id: seller, kind, reference, payout } = entry
  const change = allOf(entry.change)
  const about = { kind: 'ledger-entry', subject: String(seller) } as const
  const named = `Entry ${id} of seller ${seller}`
  if (!isBalanced(change)) {
    const facts = { earned: earnedIn(change), placed: placedIn(change) }
    const sentence = `${named} earns ${shown(facts.earned, money)}, but changes the balance by ${shown(facts.placed, money)}.`
    yield { ...about, part: String(id), facts, sentence }
  }
  const totals = allOf(addAmounts(entry.totals_before ?? {}, change))
  for (const { name, facts, texts } of unequalAmounts(allOf(entry.totals), totals, money)) {
    const sentence = `${named} has a total of ${texts[0]}, but the entries up to it come to ${texts[1]}.`
    yield { ...about, part: `${id} ${name}`, facts, sentence }
  }
  if (kind !== 'payout' || payout === change.inTransit) return
  const found = payout === null ? 'there is no such payout' : `that is for ${shown(payout, money)}`
  yield {
    kind: 'payout',
    subject: String(seller),
    part: reference,
    facts: { booked: change.inTransit, amount: payout },
    sentence: `${named} takes ${shown(change.inTransit, money)} for payout ${reference}, but ${found}.`,
  }
}

/** What is available has no second record. It follows from the others, because entries balance. */
export function* checkLedger(
  seller: number,
  { balance, latest, booked, fees, payouts }: ProductsRecords['ledgers'],
  money: Denomination,
): Differences {
  const totals = allOf(latest ?? {})
  const comparisons = [
    ['balance', 'balance', allOf(balance ?? {}), 'entries', totals],
    [
      'ledger-orders',
      'ledger',
      totals,
      'orders',
      { ...booked, atPickup: booked.atPickup ?? 0, fees },
    ],
    ['ledger-payouts', 'ledger', totals, 'payouts', payouts],
  ] as const
  for (const [kind, noun, found, others, right] of comparisons) {
    for (const { name, facts, texts } of unequalAmounts(found, right, money)) {
      const sentence = `The ${noun} of seller ${seller} has ${texts[0]}, but the ${others} come to ${texts[1]}.`
      yield { kind, subject: String(seller), part: name, facts, sentence }
    }
  }
}
