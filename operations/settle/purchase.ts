/**
 * Settles a purchase whose record, reservations and payment are of different moments.
 *
 * They are all of one history, in which the purchase had one outcome. The part that has come
 * furthest shows it, and the others are brought there. As in purchases/drive.ts, the record
 * comes before what cannot be undone, so this can be interrupted, and servers may run meanwhile.
 *
 * Money that was taken goes back only if the marketplace had decided so itself. Otherwise the goods
 * may have been delivered, and only a person can know.
 */
import { randomUUID } from 'node:crypto'
import { isAtPickup, modeOfPayment } from '../../common/ledger/modes.ts'
import {
  type Postage,
  senderOf,
  sumOfPostage,
  usualPickupRules,
} from '../../common/orders/shipping.ts'
import type { WantedDelivery } from '../../db-products/api.ts'
import { interrupted, leftToOperator } from '../../purchases/action.ts'
import { purchaseRecords } from '../../purchases/groups/records.ts'
import type {
  Purchase,
  PurchaseLine,
  ReservedTerms,
  SeenPayment,
  Step,
} from '../../purchases/ports.ts'
import { leftOf, type PurchaseBooks, withItemId } from '../audit/checks/books.ts'
import { reservedPostage } from '../audit/checks/postage.ts'
import { sum } from '../audit/difference.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import { countAllAsRefunded, settleRefunds } from './refunds.ts'
import {
  endHolds,
  goodsText,
  isAnywhere,
  ownersIn,
  paymentsIn,
  type Settling,
  type Steps,
  unlessRefused,
} from './steps.ts'

/** Only for books in which the audit has found a difference. Throws AppError. */
export async function* settlePurchase(books: PurchaseBooks, steps: Steps): Settling {
  if (books.purchase === null) return yield* settleUnknown(books, steps)
  const record = await openRecord(books.id, steps)
  // A server has moved it on since the books were read.
  if (record.now().state !== books.purchase.state) return
  yield* (wasSold(books) ? complete : giveUp)(record, books, steps)
}

/** One that has no outcome yet counts as given up: that costs its buyer nothing. */
function wasSold(books: PurchaseBooks): boolean {
  const state = books.purchase?.state
  if (state === 'paid' || state === 'completed') return true
  if (state === 'releasing' || state === 'failed') return false
  if (isAnywhere(books, 'confirmed')) return true
  return books.payment?.status === 'APPROVED' && !isAnywhere(books, 'released')
}

async function* settleUnknown(books: PurchaseBooks, steps: Steps): Settling {
  const { id, payment } = books
  if (wasSold(books)) {
    yield* endHolds(books, 'confirm', steps)
    if (payment?.status === 'APPROVED' && leftOf(payment) === 0) {
      yield* countAllAsRefunded(books, { restock: false }, steps)
    }
    return
  }
  if (payment?.status === 'AUTHORIZED') {
    await paymentsIn(books, steps).voidPayment(id, withDeadline().deadline)
    yield 'voided the authorization'
  }
  yield* endHolds(books, 'release', steps)
}

type PurchaseRecord = {
  now(): Purchase
  advance(step: Step): Promise<void>
  admit(): Promise<void>
  notePayment(payment: SeenPayment): Promise<void>
}

async function openRecord(id: string, { customers }: Steps): Promise<PurchaseRecord> {
  const records = purchaseRecords(customers)
  let purchase = await records.get(id, withDeadline().deadline)
  return {
    now: () => purchase,
    async advance(step) {
      purchase = await records.advance(purchase, step, withDeadline().deadline)
    },
    async notePayment(payment) {
      const claim = { purchaseId: id, expected: purchase.claim, claimedBy: 'operator', payment }
      purchase = await records.claimUnpaid(claim, withDeadline().deadline)
    },
    /** The queue has one way out. The servers go on with those that were before it. */
    async admit() {
      while (purchase.state === 'queued') {
        await records.admit(
          { id: randomUUID(), count: 1, claimedBy: 'operator' },
          withDeadline().deadline,
        )
        purchase = await records.get(id, withDeadline().deadline)
      }
    },
  }
}

async function* giveUp(record: PurchaseRecord, books: PurchaseBooks, steps: Steps): Settling {
  await record.admit()
  const isFailed = record.now().state === 'failed'
  const failure = record.now().failure ?? interrupted
  if (!isFailed) await record.advance({ to: 'releasing', failure })
  const status = books.payment?.status
  const isInDoubt =
    isFailed || failure.code === leftToOperator.code || isAnywhere(books, 'confirmed')
  if (status === 'AUTHORIZED' || (status === 'APPROVED' && !isInDoubt)) {
    await paymentsIn(books, steps).voidPayment(books.id, withDeadline().deadline)
    yield 'voided the payment'
  }
  yield* endHolds(books, 'release', steps)
  if (isFailed) return
  await refuseLateCalls(record.now(), books, steps)
  await record.advance({ to: 'failed', failure })
  yield 'ended the purchase as failed'
}

/** A server may have reserved or charged since the books were read, or be about to. */
async function refuseLateCalls(
  { id, lines }: Purchase,
  books: PurchaseBooks,
  steps: Steps,
): Promise<void> {
  if (books.payment === null)
    await paymentsIn(books, steps).voidPayment(id, withDeadline().deadline)
  for (const { group, reservation, own } of ownersIn(books, steps)) {
    if (reservation !== null || own(lines).length === 0) continue
    await group.release({ context: newWrite(), purchaseId: id }, withDeadline())
  }
}

async function* complete(record: PurchaseRecord, books: PurchaseBooks, steps: Steps): Settling {
  const isIn = (...states: Purchase['state'][]): boolean => states.includes(record.now().state)
  await record.admit()
  if (isIn('pending', 'admitted')) {
    const terms = await termsOf(record.now(), books, steps)
    await record.advance(
      terms ? { to: 'reserved', ...terms } : { to: 'releasing', failure: leftToOperator },
    )
    if (terms === undefined) return yield* giveUp(record, books, steps)
  }
  if (isIn('reserved', 'unpaid')) await leavePage(record, books, steps)
  if (isIn('unpaid', 'review')) await record.advance({ to: 'approved' })
  const { id: reference, total: amount, authorizationId: recorded = 'lost' } = record.now()
  if (books.payment?.status === 'AUTHORIZED') {
    await paymentsIn(books, steps).capturePayment({ reference, amount }, withDeadline().deadline)
    yield 'captured the payment'
  }
  if (isIn('reserved', 'approved')) {
    const payment = await paymentsIn(books, steps).getPayment(reference, withDeadline().deadline)
    const authorizationId = 'authorizationId' in payment ? payment.authorizationId : recorded
    await record.advance({ to: 'paid', authorizationId })
  }
  yield* endHolds(books, 'confirm', steps)
  const unbooked = yield* bookSales(record.now(), books, steps)
  if (isIn('paid')) {
    await record.advance({ to: 'completed', boughtTogether: [] })
    yield 'completed the purchase'
  }
  yield* settleRefunds(books, steps)
  if (books.payment !== null || isAtPickup(record.now().checkout))
    yield* closeRefunded(books.id, unbooked, steps)
}

/** Records what Stripe remembers of a purchase that was paid on its page: the checkout and the card. */
async function leavePage(
  record: PurchaseRecord,
  books: PurchaseBooks,
  steps: Steps,
): Promise<void> {
  const { state, checkout } = record.now()
  if (checkout === undefined || !books.checkoutId) return
  if (state === 'reserved') {
    const page = { id: books.checkoutId, url: checkout.returnUrl }
    await record.advance({ to: 'unpaid', checkout: page, limitSeconds: checkout.limitSeconds })
  }
  const payment = await paymentsIn(books, steps).getPayment(books.id, withDeadline().deadline)
  if (!('authorizationId' in payment) || record.now().authorizationId !== undefined) return
  const { authorizationId, charged } = payment
  await record.notePayment({ authorizationId, last4: charged?.last4 ?? '', tag: '' })
}

type Owner = ReturnType<typeof ownersIn>[number]

/** In the groups that have never heard of the purchase. Returns those that lack its units. */
async function* bookSales(
  purchase: Purchase,
  books: PurchaseBooks,
  steps: Steps,
): AsyncGenerator<string, Owner[]> {
  const { id: purchaseId, buyerId } = purchase
  const unbooked: Owner[] = []
  for (const owner of ownersIn(books, steps)) {
    const { group, reservation, own } = owner
    const lines = own(purchase.lines).map(({ itemId, quantity, reserved, ceiling }) => {
      return { itemId, quantity, ceiling: reserved?.price ?? ceiling }
    })
    if (reservation !== null || lines.length === 0) continue
    const request = { context: newWrite(), purchaseId, buyerId, lines, delivery: asPaid(purchase) }
    const mode = modeOfPayment(purchase.checkout)
    const booked = await unlessRefused(
      group.bookSale({ ...request, ...(mode && { mode }) }, withDeadline()),
    )
    if (booked === undefined) unbooked.push(owner)
    else yield `booked the sale of ${goodsText(lines)}`
  }
  return unbooked
}

function asPaid({ delivery, postage: paid, checkout }: Purchase): WantedDelivery | null {
  if (delivery === undefined) return null
  const { addressId, country, pickup } = delivery
  const postage = paid.map(({ sender, amount }) => ({ sender, amount }))
  const payment = isAtPickup(checkout) && { atPickup: usualPickupRules }
  return { addressId, country, pickup: [...pickup], postage, ...payment }
}

/** A sale that cannot be booked is done with once its buyer has all the money back. */
async function* closeRefunded(id: string, unbooked: readonly Owner[], steps: Steps): Settling {
  for (const { group, own } of unbooked) {
    const lines = own(
      (await purchaseRecords(steps.customers).get(id, withDeadline().deadline)).lines,
    )
    if (lines.some(({ quantity, refunded }) => refunded < quantity)) continue
    await group.release({ context: newWrite(), purchaseId: id }, withDeadline())
    yield `gave up the sale of ${goodsText(lines)}, which is refunded`
  }
}

type Terms = Omit<ReservedTerms, 'price'> & { readonly price: number }
type Sold = PurchaseLine & { readonly reserved: ReservedTerms }

type Charged = { readonly lines: Sold[]; readonly postage: Postage[] | undefined }

/** A price or a postage that no reservation has. `key`: its item or its sender. */
type Unknown = { readonly key: string; readonly quantity: number; readonly most: number }

/**
 * Finds out the prices and the postage of a sold purchase whose record has only those of the cart.
 * Undefined if an item is lost, or the amount that was charged has more than one explanation.
 */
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
