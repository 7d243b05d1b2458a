/** The books of a till as people see them, at the prompt and on the page. */
import { type Money, unitsIn } from '../../common/money.ts'
import { type Address, addressLines } from '../../common/orders/address.ts'
import { pickupCode } from '../../common/orders/orders.ts'
import { counted } from '../../common/plural.ts'
import {
  mustCount,
  type OrderLine,
  type Report,
  type TillAddress,
  type TillNote,
  type TillShelf,
  takesBack,
  unitsOn,
} from '../../common/stores.ts'
import type { Books } from './books.ts'
import type { FloorOrder } from './floor.ts'
import { type Notice, unitsText } from './notices.ts'
import type { Takings } from './takings.ts'

export type Receipt = Pick<Report, 'number' | 'id' | 'atMs'> & {
  readonly lines: readonly (OrderLine & {
    readonly price: Money
    /** The part of `quantity` that was returned or voided since. */
    readonly returned?: number
    /** See Report. */
    readonly isCounted?: true
  })[]
  /** As it was printed. */
  readonly total: Money
  readonly isVoid?: true
  /** Only for a void or a return: which of them it is, and the receipt that it takes back. */
  readonly kind?: Report['kind']
  readonly of?: number
}

export const titleOf = ({ number, kind, of }: Receipt): string =>
  of === undefined
    ? `Receipt ${number}`
    : `${kind === 'void' ? 'Void of' : 'Return to'} receipt ${of}`

export type Warning = {
  readonly code:
    | 'disk-full'
    | 'disk-not-writable'
    | 'disk-in-memory'
    | 'clock-off'
    | 'clock-set-back'
  readonly text: string
}

export type Shelf = Omit<TillShelf, 'countRound'> & { readonly mustCount: boolean }

export type ShownOrder = FloorOrder &
  Pick<TillNote, 'collector' | 'note'> &
  Pick<TillAddress, 'contact' | 'shippingMethod'> & { readonly address: Address | null }

/** The cashier has yet to answer it. */
export const isNew = ({ state, isAccepting }: FloorOrder): boolean =>
  state === 'offered' && !isAccepting

/** To whom an order goes: a heading, and the lines below it. */
export function destinationOf(order: ShownOrder): readonly [string, ...string[]] {
  return [...placeOf(order), ...(order.note ? [`The buyer's note: ${order.note}`] : [])]
}

function placeOf(order: ShownOrder): readonly [string, ...string[]] {
  const { id, orderId = id, state, delivery, address, contact, shippingMethod } = order
  if (delivery === 'pickup') {
    const code = pickupCode(order.purchaseId)
    return [
      `The buyer collects it, and asks for order ${orderId} with the code ${code}.`,
      ...(order.collector ? [`Collected by: ${order.collector}`] : []),
    ]
  }
  if (delivery !== 'shipping') return ['It has no address. Ask the seller where it goes.']
  if (state === 'offered') return ['To be shipped. The address follows once it is accepted.']
  if (address === null) return ['To be shipped. The marketplace has not sent the address yet.']
  return [
    'Ship to:',
    ...addressLines(address),
    ...(contact ? [`Contact: ${contact}`] : []),
    ...(shippingMethod ? [`Shipping method: ${shippingMethod}`] : []),
  ]
}

export const testOrderText = 'This is a test order. Take no money, and let no goods leave.'

/** What the cashier takes at the hand-over. Undefined: it is shipped, and so paid online. */
export function paymentText(
  { toPay, fromSeller, delivery, isTest }: FloorOrder,
  moneyText: (money: Money) => string,
): string | undefined {
  if (isTest) return testOrderText
  if (toPay === undefined) return delivery === 'pickup' ? 'It is paid. Take no money.' : undefined
  const rest = fromSeller ? ' That includes what comes from the seller.' : ''
  return `Take ${moneyText(toPay)} from the buyer.${rest}`
}

/** So that no buyer leaves with a part of an order. `nameOf`: as for noticeText(). */
export function restText(
  { fromSeller = [] }: FloorOrder,
  nameOf: (name: string) => string,
): string | undefined {
  if (fromSeller.length === 0) return undefined
  const units = unitsText(fromSeller, nameOf)
  return `Tell the buyer: more of this order comes from the seller, who marks it collected: ${units}.`
}

/** Why the cashier is asked to count. */
export function countReason({ facts, floor }: Books): string {
  const due = [...floor.shelves.values()].filter((one) => mustCount(one, facts.countRound))
  const [first] = due
  if (first === undefined || due.some(({ itemId }) => !(itemId in facts.voidsInDoubt))) {
    return 'The stock in the books may be wrong: reports were lost, or units moved during a count.'
  }
  return (
    `The void of receipt ${facts.voidsInDoubt[first.itemId]} may have left the stock wrong: ` +
    'since that sale, units were sold beyond the books, or handed over for a cancelled order.'
  )
}

export type Status = {
  readonly storeId: number
  readonly name: string
  /** `offline for 42 min, 17 sales to report` */
  readonly text: string
  readonly isOnline: boolean
  readonly isNetworkOff: boolean
  readonly isKeyRefused: boolean
  readonly salesToReport: number
  /** Voids and returns. */
  readonly returnsToReport: number
  readonly offers: number
  readonly notices: readonly Notice[]
  readonly itemsToCount: number
  /** Undefined: the marketplace has not told them. */
  readonly currencyDecimals: number | undefined
  readonly warnings: readonly Warning[]
}

export type TillView = {
  /** Differs whenever something else here does. */
  readonly version: string
  readonly status: Status
  readonly countReason: string
  readonly shelves: readonly Shelf[]
  readonly orders: readonly ShownOrder[]
  readonly receipts: readonly Receipt[]
  /** Today's. */
  readonly takings: Takings
}

export const restoredWarning =
  'The marketplace was restored from a backup. Ask the seller whether this order was delivered ' +
  'already.'

export function statusOf(
  { facts, pending, floor }: Books,
  nowMs: number,
  warnings: readonly Warning[] = [],
): Status {
  const { connection, name, outage, isNetworkOff, countRound } = facts
  const salesToReport = pending.filter(({ kind }) => kind === 'sale').length
  const state = outage === null ? 'online' : `offline for ${durationText(nowMs - outage.sinceMs)}`
  const returnsToReport = pending.filter(takesBack).length + facts.owed.length
  const toReport = [
    ...(salesToReport > 0 ? [counted(salesToReport, 'sale')] : []),
    ...(returnsToReport > 0 ? [counted(returnsToReport, 'return')] : []),
  ].join(' and ')
  return {
    storeId: connection?.storeId ?? 0,
    name,
    text: toReport === '' ? state : `${state}, ${toReport} to report`,
    isOnline: outage === null,
    isNetworkOff,
    isKeyRefused: outage?.isKeyRefused === true,
    salesToReport,
    returnsToReport,
    offers: [...floor.orders.values()].filter(isNew).length,
    notices: facts.notices,
    itemsToCount: [...floor.shelves.values()].filter((one) => mustCount(one, countRound)).length,
    currencyDecimals: facts.currencyDecimals,
    warnings,
  }
}

export function durationText(ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  if (minutes < 1) return `${Math.max(0, Math.floor(ms / 1_000))} s`
  if (minutes < 120) return `${minutes} min`
  return minutes < 48 * 60 ? `${Math.floor(minutes / 60)} h` : `${Math.floor(minutes / 1_440)} days`
}

const byName = new Intl.Collator()

export function shelvesOf({ floor, facts }: Books): Shelf[] {
  return [...floor.shelves.values()]
    .filter((shelf) => !shelf.isRemoved || unitsOn(shelf) > 0)
    .map(({ countRound, ...shelf }) => {
      return { ...shelf, mustCount: mustCount({ ...shelf, countRound }, facts.countRound) }
    })
    .sort((a, b) => byName.compare(a.name, b.name))
}

/** `later`: reports that may have taken some of it back. */
export function receiptOf(
  { number, id, atMs, kind, lines: sold, receipt }: Report,
  { floor, facts }: Books,
  later: readonly Report[] = [],
): Receipt {
  const currency = floor.shelves.values().next().value?.price.currency ?? 'XXX'
  const returns = later.filter((one) => one.receipt?.id === id)
  const back = returns.flatMap((one) => one.lines)
  const lines = sold.map(({ itemId, quantity, price = 0, isCounted }) => {
    const name = floor.shelves.get(itemId)?.name ?? facts.lostNames[itemId] ?? itemId
    const returned = unitsIn(back.filter((line) => line.itemId === itemId))
    const since = { ...(returned > 0 && { returned }), ...(isCounted && { isCounted }) }
    return { itemId, name, quantity, price: { amount: price, currency }, ...since }
  })
  const amount = lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
  const isVoid = returns.some((one) => one.kind === 'void')
  const more = { ...(isVoid && { isVoid }), ...(receipt && { kind, of: receipt.number }) }
  return { number, id, atMs, lines, total: { amount, currency }, ...more }
}

/** The sales, newest first. Of those that are reported, only the latest. */
export function receiptsOf(books: Books, limit: number): Receipt[] {
  const all = [...books.facts.receipts, ...books.pending]
  const returns = all.filter(takesBack)
  return all
    .filter(({ kind }) => kind === 'sale')
    .slice(-limit)
    .reverse()
    .map((sale) => receiptOf(sale, books, returns))
}

/** What the latest receipts have of the items that the store has lost in a restore. */
export function lostSales({ facts, floor, pending }: Books): OrderLine[] {
  const lost = Object.entries(facts.lostNames).filter(([itemId]) => !floor.shelves.has(itemId))
  if (lost.length === 0) return []
  const sold = new Map<string, number>()
  for (const { kind, lines } of [...facts.receipts, ...pending]) {
    const sign = Number(kind === 'sale') - Number(takesBack({ kind }))
    for (const { itemId, quantity } of lines) {
      sold.set(itemId, (sold.get(itemId) ?? 0) + sign * quantity)
    }
  }
  return lost
    .map(([itemId, name]) => ({ itemId, name, quantity: sold.get(itemId) ?? 0 }))
    .filter(({ quantity }) => quantity > 0)
}
