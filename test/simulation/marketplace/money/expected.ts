/** What an order must be worth to its seller. It shares no arithmetic with the real code. */
import type { OrderLine, SellerOrderRow } from '../../../../db-products/orders/tables.ts'
import { countIn } from '../orders/changes.ts'

export const sumOf = <T>(all: readonly T[], of: (one: T) => number): number =>
  all.reduce((sum, one) => sum + of(one), 0)

/** To the nearest integer, halves up. */
export function portion(amount: number, part: number, whole: number): number {
  const [product, divisor] = [BigInt(amount) * BigInt(part), BigInt(whole)]
  return Number(product / divisor) + (2n * (product % divisor) >= divisor ? 1 : 0)
}

/** What the story says of an order. */
export type Facts = {
  readonly commissionPpm: number
  readonly taxPpm: number
  /** For each shipment: when its holding time ends. */
  readonly heldUntilMs: number[]
}

/** `released`: what has left, and has been held long enough. `atPickup`: what the seller has. */
export type Worth = Record<'goods' | 'postage' | 'commission' | 'released' | 'atPickup', number>

export function expectedWorth(order: SellerOrderRow, facts: Facts, nowMs: number): Worth {
  const isDisputed = (order.sharing?.holds ?? 0) % 2 === 1
  const over = order.shipments.filter(
    (_, n) => !isDisputed && (facts.heldUntilMs[n] ?? Infinity) <= nowMs,
  )
  const units = over.flatMap(({ lines }) => lines)
  const open = order.returns.filter(({ state }) => state === 'requested')
  const { granted, refunded } = order.rebates ?? {}
  const commissionOn = ({ price, quantity }: OrderLine, kept: number): number => {
    const whole = portion(price * quantity, facts.commissionPpm, 1_000_000)
    return whole - portion(whole, quantity - kept, quantity)
  }
  const releasedOf = (line: OrderLine): number => {
    // Nobody knows from which shipment a returned unit is, so it counts as a released one.
    const requested = open.flatMap(({ lines }) => lines)
    const answered = open.flatMap(({ answered = [] }) => answered)
    const held = countIn(requested, line.serial) - countIn(answered, line.serial)
    const kept = Math.max(0, countIn(units, line.serial) - line.returned - held)
    return kept * line.price - commissionOn(line, kept)
  }
  const isPostageEarned = order.postage_state === 'paid' && over.length > 0 && open.length === 0
  return {
    atPickup: 0,
    goods: sumOf(order.lines, ({ price, quantity, refunded }) => price * (quantity - refunded)),
    postage: order.postage_state === 'refunded' ? 0 : order.postage - (refunded?.postage ?? 0),
    commission: sumOf(order.lines, (line) => commissionOn(line, line.quantity - line.refunded)),
    released:
      sumOf(order.lines, releasedOf) +
      (isPostageEarned ? order.postage - (granted?.postage ?? 0) : 0),
  }
}
