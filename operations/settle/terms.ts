/** Finds out the prices and the postage of a sold purchase whose record has only those of the cart. */
import type { Purchase, PurchaseLine, ReservedTerms } from '../../purchases/ports.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { type Postage, senderOf, sumOfPostage } from '../../common/orders/shipping.ts'
import { type PurchaseBooks, withItemId } from '../audit/checks/books.ts'
import { reservedPostage } from '../audit/checks/postage.ts'
import { sum } from '../audit/difference.ts'
import { withDeadline } from '../cluster/office/calls.ts'
import { ownersIn, type Steps } from './steps.ts'

type Terms = Omit<ReservedTerms, 'price'> & { readonly price: number }
type Sold = PurchaseLine & { readonly reserved: ReservedTerms }

type Charged = { readonly lines: Sold[]; readonly postage: Postage[] | undefined }

/** A price or a postage that no reservation has. `key`: its item or its sender. */
type Unknown = { readonly key: string; readonly quantity: number; readonly most: number }

/** Undefined if an item is lost, or the amount that was charged has more than one explanation. */
export async function termsOf(
  { lines, delivery, checkout, total: { currency } }: Purchase,
  books: PurchaseBooks,
  steps: Steps,
): Promise<Charged | undefined> {
  const terms = reservedTerms(books)
  const reserved = [...books.groups.flatMap(reservedPostage), ...tradedPostage(books)]
  const missing = lines.filter(({ itemId }) => !terms.has(itemId))
  const seen = (delivery?.postage ?? []).filter(
    ({ sender, amount }) => amount > 0 && !reserved.some((one) => one.sender === sender),
  )
  const known = sum(lines, ({ itemId, quantity }) => (terms.get(itemId)?.price ?? 0) * quantity)
  const charged = books.payment?.status === 'APPROVED' ? books.payment.amount : undefined
  const unknowns = [
    ...missing.map(({ itemId: key, quantity, ceiling }) => ({
      key,
      quantity,
      most: ceiling.amount,
    })),
    ...seen.map(({ sender: key, amount: most }) => ({ key, quantity: 1, most })),
  ]
  // Nothing tells what a pickup has cost. Its buyer has agreed to the prices of the cart.
  const rest = isAtPickup(checkout)
    ? sum(unknowns, ({ most, quantity }) => most * quantity)
    : charged && charged - known - sumOfPostage(reserved)
  const amounts = amountsOf(unknowns, rest)
  if (amounts === undefined) return undefined
  for (const { group, own } of ownersIn(books, steps)) {
    const ids = own(missing).map(({ itemId }) => itemId)
    if (ids.length === 0) continue
    const { items } = await group.getItems({ context: {}, ids }, withDeadline())
    for (const { id, sellerId, name, soldBy } of items) {
      const price = amounts.get(id)
      if (price) terms.set(id, { sellerId, name, soldBy, price })
    }
  }
  const sold = lines.flatMap((line) => {
    const found = terms.get(line.itemId)
    return found
      ? { ...line, reserved: { ...found, price: { amount: found.price, currency } } }
      : []
  })
  const inferred = seen.map(({ sender }) => ({ sender, amount: amounts.get(sender) ?? 0 }))
  const postage = delivery && [...reserved, ...inferred]
  return sold.length === lines.length ? { lines: sold, postage } : undefined
}

/** The price of a partner's item is in its trade. */
function reservedTerms({ groups }: PurchaseBooks): Map<string, Terms> {
  const traded = groups.flatMap(({ trades }) => trades.flatMap(({ lines }) => lines))
  const lines = groups.flatMap(({ reservation }) => reservation?.lines.map(withItemId) ?? [])
  return new Map(
    lines.map(({ itemId, sellerId, name, origin, price: copied }) => {
      const price = traded.find(({ copyId }) => copyId === itemId)?.price ?? copied
      return [itemId, { sellerId, name, soldBy: origin?.partner ?? '', price }]
    }),
  )
}

/** That of a partner's sellers is in its trade, too. */
function tradedPostage({ groups }: PurchaseBooks): Postage[] {
  return groups
    .flatMap(({ trades }) => trades)
    .flatMap(({ partner, parcels }) =>
      (parcels ?? []).map((one) => ({
        sender: senderOf(one.sellerId, partner),
        amount: one.postage,
      })),
    )
}

/** Nothing is above its ceiling. So either all are at it, or a single one takes the whole rest. */
function amountsOf(
  unknowns: readonly Unknown[],
  rest: number | undefined,
): Map<string, number> | undefined {
  const [first, second] = unknowns
  if (first === undefined || sum(unknowns, ({ most, quantity }) => most * quantity) === rest) {
    return new Map(unknowns.map(({ key, most }) => [key, most]))
  }
  if (second !== undefined || rest === undefined) return undefined
  const amount = rest / first.quantity
  const fits = Number.isInteger(amount) && amount >= 0 && amount <= first.most
  return fits ? new Map([[first.key, amount]]) : undefined
}
