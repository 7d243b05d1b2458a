/** What the returns and disputes of an order lay claim to. That money is not paid out. */
import type { ReturnStage } from '../../common/orders/orders.ts'
import type { Return, SellerOrderRow, Units } from './tables.ts'
import { atMost, minus, plus } from './units.ts'

export const stageOf = ({ state, stage }: Return): ReturnStage => stage ?? state

/** Its units that no other refund has. */
export const claimedIn = ({ lines, answered = [] }: Return): Units[] => minus(lines, answered)

/** In all open returns. */
export function claimedOf({ returns }: SellerOrderRow): Units[] {
  return plus(...returns.filter(({ state }) => state === 'requested').map(claimedIn))
}

const isRefused = (one: Return): boolean => stageOf(one) === 'declined'

/** What the operator has declined. The buyer cannot ask for it again. */
export function refusedForGood({ returns }: SellerOrderRow): Units[] {
  return plus(...returns.filter((one) => isRefused(one) && one.byOperator).map(claimedIn))
}

/**
 * A later refund or return is taken to mean the units of declined ones. Otherwise an appeal would
 * get the same unit refunded again.
 */
function replacingRefused(
  returns: readonly Return[],
  units: readonly Units[],
  isMeant: (refused: Return) => boolean,
): Return[] {
  let left = units
  return returns.map((one) => {
    const taken = isRefused(one) && isMeant(one) ? atMost(claimedIn(one), left) : []
    left = minus(left, taken)
    return taken.length === 0 ? one : { ...one, answered: plus(one.answered ?? [], taken) }
  })
}

export function withNewReturn(
  order: SellerOrderRow,
  added: Return,
  isUpgraded: boolean,
): SellerOrderRow {
  const units = isUpgraded && added.state === 'requested' ? added.lines : []
  const earlier = replacingRefused(order.returns, units, (one) => !one.byOperator)
  return { ...order, returns: [...earlier, added] }
}

/** A refund of shipped units answers the returns that ask for them, the oldest first. */
export function answeringReturns(
  order: SellerOrderRow,
  refunded: readonly Units[],
  by: 'seller' | 'operator',
): SellerOrderRow {
  let left = refunded
  const returns = order.returns.map((one): Return => {
    const taken = one.state === 'requested' ? atMost(claimedIn(one), left) : []
    if (taken.length === 0) return one
    left = minus(left, taken)
    const answered = plus(one.answered ?? [], taken)
    if (minus(one.lines, answered).length > 0) return { ...one, answered }
    const { stage: _, answered: __, ...rest } = one
    return { ...rest, state: 'refunded', ...(by === 'operator' && { byOperator: true }) }
  })
  return { ...order, returns: replacingRefused(returns, left, () => true) }
}

export const isOdd = (holds = 0): boolean => holds % 2 === 1

/** A lost one counts until the operator has decided who bears it. */
export function isDisputed({ disputes, sharing }: SellerOrderRow): boolean {
  if (sharing?.side === 'selling') return isOdd(sharing.holds)
  return (disputes ?? []).some(({ state }) => state === 'open' || state === 'lost')
}

/** The same for orders of our own buyers. */
export const IS_DISPUTED = `(disputes @> '[{"state": "open"}]' OR disputes @> '[{"state": "lost"}]')`

/** The first number from `least` on that says what a copy wants: see `holds` in tables.ts. */
export function holdsFor(copy: SellerOrderRow, least: number): number {
  return least + Number(isDisputed(copy) !== isOdd(least))
}

/** These units with the postage, or all of an order. */
export type Held = readonly Units[] | 'all'

export function heldOf(order: SellerOrderRow): Held | null {
  if (isDisputed(order)) return 'all'
  const claimed = claimedOf(order)
  return claimed.length > 0 ? claimed : null
}
