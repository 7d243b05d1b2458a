/** Tells the cashier about units that the store must no longer hand over. */
import { unitsIn } from '../../common/money.ts'
import {
  type OrderLine,
  orderNumber,
  type Part,
  type TillLine,
  type TillOrder,
  unitsOn,
} from '../../common/stores.ts'
import type { Floor } from './floor.ts'

/** It stays until somebody dismisses it. */
export type Notice = {
  readonly id: string
  readonly order: Part
  /**
   * The first three: who has cancelled an accepted order. `unaccepted`: an offer has ended.
   * `withdrawn`: the update does not say why, as when the till has accepted too late, or after a
   * restore.
   */
  readonly cause: 'buyer' | 'seller' | 'marketplace' | 'unaccepted' | 'withdrawn'
  /** The units that the store no longer hands over. */
  readonly lines: readonly TillLine[]
  /** The buyer still gets some units of it. */
  readonly isPartial?: true
  /** The till has given up all of it for that, so the rest comes as a new offer. */
  readonly isOfferedAnew?: true
}

/** Nobody has taken the units of a mere offer from their shelf, and they are still for sale. */
export const isUrgent = (notice: Notice): boolean =>
  notice.cause !== 'unaccepted' || goneIn(notice).length > 0

const resized = (lines: readonly TillLine[], quantityOf: (line: TillLine) => number): OrderLine[] =>
  lines
    .map((line) => ({ ...line, quantity: quantityOf(line) }))
    .filter(({ quantity }) => quantity > 0)

const goneIn = ({ lines }: Notice): OrderLine[] =>
  resized(lines, ({ writtenOff = 0 }) => writtenOff)

export const toPutBackIn = ({ cause, lines }: Notice): OrderLine[] =>
  cause === 'unaccepted'
    ? []
    : resized(lines, ({ quantity, writtenOff = 0 }) => quantity - writtenOff)

/** For a prompt or the title of a tab. Empty if no notice is urgent. */
export function urgentText(notices: readonly Notice[]): string {
  const urgent = notices.filter(isUrgent)
  const isAllBack = urgent.every((notice) => goneIn(notice).length === 0)
  return urgent.length === 0 ? '' : `${urgent.length} ${isAllBack ? 'to put back' : 'cancelled'}`
}

const NOTICES_KEPT = 50

/** A repeat, as after a power cut, takes the place of the first one. */
export function withNotices(known: readonly Notice[], added: readonly Notice[]): Notice[] {
  const others = known.filter(({ id }) => !added.some((one) => one.id === id))
  return [...others, ...added].slice(-NOTICES_KEPT)
}

/** An offer only ever loses units, so their number tells its notices apart. */
export function noticeAbout(order: TillOrder, cause: Notice['cause']): Notice {
  const { id, orderId = id, offer, lines } = order
  const partial =
    order.cancelRequest === 'some' && ({ isPartial: true, isOfferedAnew: true } as const)
  return { id: `${offer}-${unitsIn(lines)}`, order: { id, orderId }, cause, lines, ...partial }
}

type Update = {
  readonly orders: readonly TillOrder[]
  /** Those that it names, with the reports on top that are not taken yet. */
  readonly shelves: Floor['shelves']
  readonly isRestored: boolean
}

/**
 * Compares the orders that the cashier has seen with those of the update. It does not say what has
 * become of their units, but its shelves do: they lack those that are written off.
 */
export function lossesOf(seen: Floor, { orders, shelves, isRestored }: Update): Notice[] {
  const missing = new Map(
    [...(isRestored ? [] : shelves.values())].map((now) => {
      const before = seen.shelves.get(now.itemId) ?? now
      return [now.itemId, Math.max(0, unitsOn(before) - unitsOn(now))]
    }),
  )
  const lost = ({ itemId, name }: OrderLine, quantity: number): TillLine => {
    const unexplained = missing.get(itemId) ?? 0
    const writtenOff = Math.min(quantity, unexplained)
    missing.set(itemId, unexplained - writtenOff)
    return { itemId, name, quantity, ...(writtenOff > 0 && { writtenOff }) }
  }
  return [...seen.orders.values()].flatMap((order) => {
    const now = orders.find(({ id }) => id === order.id)
    const lines = order.lines.flatMap((line) => {
      const kept = now?.lines.find(({ itemId }) => itemId === line.itemId)?.quantity ?? 0
      return kept < line.quantity ? lost(line, line.quantity - kept) : []
    })
    if (lines.length === 0) return []
    const isSure = order.state === 'accepted' && !order.isRestored && !isRestored
    const isMereOffer = order.state === 'offered' && !order.isAccepting
    const notice = noticeAbout(order, isSure ? 'seller' : isMereOffer ? 'unaccepted' : 'withdrawn')
    return { ...notice, lines, ...(now && { isPartial: true as const }) }
  })
}

/** `nameOf`: what a page or a terminal makes of the name of an item. */
export const unitsText = (lines: readonly OrderLine[], nameOf: (name: string) => string): string =>
  lines.map(({ quantity, name }) => `${quantity} × ${nameOf(name)}`).join('; ')

export function noticeText(notice: Notice, nameOf: (name: string) => string): string {
  const { order, cause, lines, isPartial, isOfferedAnew } = notice
  const named = `${isPartial ? 'units of ' : ''}order ${orderNumber(order)}`
  const units = unitsText(lines, nameOf)
  const [back, gone] = [unitsText(toPutBackIn(notice), nameOf), unitsText(goneIn(notice), nameOf)]
  const outOfStock = gone && ` No longer in stock, so keep off the shelf: ${gone}.`
  if (cause === 'unaccepted') {
    const ended = isPartial ? `no longer includes ${units}` : 'has ended before you accepted it'
    return `The offer of order ${orderNumber(order)} ${ended}.${outOfStock || ' There is nothing to put back.'}`
  }
  const happened =
    cause === 'withdrawn'
      ? `This store has lost ${named}: cancelled, shipped by the seller or passed on.`
      : `The ${cause} has cancelled ${named}.${isOfferedAnew ? ' The rest is offered anew.' : ''}`
  return `${happened} Do not hand over${back && `, but put back: ${back}`}.${outOfStock}`
}
