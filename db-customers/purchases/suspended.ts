/**
 * Ends the purchases of suspended buyers, unless they are paid. It only decides that, and takes the
 * claim away from whoever has it. A buyer server then voids the payment and releases the units, as
 * after a refused review.
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { accountAt } from '../accounts/tables.ts'
import { tickets } from '../queue/tables.ts'
import { inState } from './rows.ts'
import { type PurchaseRow, purchases } from './tables.ts'

/** The largest purchase has some 100 kB. Group time ends the others. */
export const ENDED_AT_ONCE = 10

/** $1: a buyer, or 0 for all. It walks the open purchases, which are few beside those of the past. */
export const ofSuspendedSql = `
  SELECT id FROM state.purchases
  WHERE state NOT IN ('completed', 'failed') AND state NOT IN ('paid', 'releasing')
    AND $1::bigint IN (0, buyer_id)
    AND (SELECT standing ->> 'state' FROM state.accounts WHERE role = 'buyer' AND id = buyer_id) = 'suspended'
  ORDER BY stepped_at_ms, serial LIMIT ${ENDED_AT_ONCE}`

/** 1 while no suspended buyer has such a purchase. They can open none, so it lasts. */
const SETTLED = 'suspensions settled'

/** `buyerId` 0: of all suspended buyers. That reads nothing unless some may be left. */
export async function endPurchasesOfSuspended(
  buyerId: number,
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'done'> {
  // Before 0.6.0, the purchases of a suspended buyer go on.
  if (!(await isGroupAt('0.6.0', tables))) return 'done'
  // A new group must store nothing, because only an empty one takes a backup.
  if ((await lastNumber('purchase', tables)) === 0) return 'done'
  if (buyerId === 0 && (await lastNumber(SETTLED, tables)) === 1) return 'done'
  const { rows } = await tables.select(ofSuspendedSql, [buyerId])
  for (const { id } of rows as Pick<PurchaseRow, 'id'>[]) {
    const purchase = await tables.get(purchases, { id })
    if (purchase !== undefined) giveUp(purchase, tables, groupTimeMs)
  }
  const hasMore = rows.length === ENDED_AT_ONCE
  if (hasMore || buyerId === 0) tables.put(counters, { name: SETTLED, value: hasMore ? 0 : 1 })
  return hasMore ? 'more' : 'done'
}

function giveUp(purchase: PurchaseRow, tables: TableSession, groupTimeMs: number): void {
  const { ticket, claim } = purchase
  // Its number stays in its lane, and is skipped when its turn comes.
  if (ticket !== null) tables.remove(tickets, ticket)
  const outOfQueue = ticket === null ? purchase : inState(purchase, 'admitted', groupTimeMs)
  tables.put(purchases, {
    ...inState(outOfQueue, 'releasing', groupTimeMs),
    ticket: null,
    failure_code: 'ACCOUNT_RESTRICTED',
    failure_message: 'This account is suspended. The purchase is cancelled, and you pay nothing.',
    claim: claim + 1,
    claimed_by: '',
    claim_expires_at_ms: groupTimeMs,
  })
}

/** STALE_CLAIM for a purchase that is about to be ended, because it must not become `paid` before. */
export async function refuseIfSuspended(
  { id, buyer_id }: PurchaseRow,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  if (!(await isGroupAt('0.6.0', tables))) return undefined
  if ((await accountAt('buyer', buyer_id, tables)).standing?.state !== 'suspended') return undefined
  return refuse('STALE_CLAIM', { message: `Purchase ${id} is given up: its buyer is suspended` })
}
