/** Whether a pickup waits for its buyer (common/orders/pickups.ts). */
import type { PickupWait, WaitStage } from '../../common/orders/pickups.ts'
import type { SellerOrderRow } from './tables.ts'

type Order = Pick<SellerOrderRow, 'state' | 'is_restored'> & {
  readonly pickup_wait?: PickupWait | null | undefined
}

type Waiting = PickupWait & { readonly stage: WaitStage }

/** Undefined unless it waits. An order from a backup never does: it may have been collected. */
export function waitOf({ state, is_restored, pickup_wait: wait }: Order): Waiting | undefined {
  if (state !== 'open' || is_restored || !wait || wait.stage === 'preparing') return undefined
  return { ...wait, stage: wait.stage }
}

/** The same in SQL, for an open order. */
export const WAITS_FOR_BUYER = `(NOT is_restored
  AND coalesce(pickup_wait ->> 'stage', 'preparing') <> 'preparing')`
