/**
 * Bounds what one buyer holds without paying, in all sessions together.
 *
 * A purchase counts from its opening until its payment is authorized. One that is left unpaid goes
 * on counting for a multiple of the time that it has waited. So going back from the payment page
 * costs an honest buyer next to nothing, and nobody holds units for good by buying them again.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { unitsIn } from '../../common/money.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { accountAt } from '../accounts/tables.ts'
import { type PurchaseRow, purchases, unpaidHolds } from './tables.ts'

const PURCHASES_MAX = 3
const AFTERWARDS_TIMES_WAITED = 5
const AFTERWARDS_MIN_MS = 60_000

type Wanted = {
  readonly buyerId: number
  readonly purchaseId: string
  readonly lines: readonly { readonly quantity: number }[]
  /** For a buyer who has bought nothing yet. 0: any number. */
  readonly unitsMax: number
}

/** `untilMs` is infinite while the purchase waits. */
type Hold = { readonly id: string; readonly units: number; readonly untilMs: number }

/** QUANTITY_LIMIT if the buyer would hold too much with this purchase. */
export async function countAsUnpaid(
  { buyerId: buyer_id, purchaseId, lines, unitsMax }: Wanted,
  tables: TableSession,
  nowMs: number,
): Promise<Outcome<null>> {
  const holds: Hold[] = []
  for (const id of (await tables.get(unpaidHolds, { buyer_id }))?.purchase_ids ?? []) {
    const purchase = await tables.get(purchases, { id })
    const untilMs = purchase ? countsUntilMs(purchase) : 0
    if (purchase && untilMs > nowMs) holds.push({ id, units: unitsIn(purchase.lines), untilMs })
  }
  const { tier, items_purchased } = await accountAt('buyer', buyer_id, tables)
  const allowed = unitsMax === 0 || tier === 'premium' ? Infinity : unitsMax + items_purchased
  const units = unitsIn(lines)
  if (units > allowed) {
    const message =
      `You can buy up to ${allowed} units at once, and the cart has ${units}. ` +
      'Buy it in parts: each unit that you have paid for raises this limit'
    return refuse('QUANTITY_LIMIT', { message })
  }
  // The same cart gets a second try, however large it is.
  const forgiven = holds.findLast(({ untilMs }) => untilMs !== Infinity)
  const held = holds.reduce((sum, hold) => sum + (hold === forgiven ? 0 : hold.units), 0)
  if (holds.length >= PURCHASES_MAX || held + units > allowed) {
    return refuse('QUANTITY_LIMIT', { message: adviceFor(holds, nowMs) })
  }
  tables.put(unpaidHolds, { buyer_id, purchase_ids: [...holds.map(({ id }) => id), purchaseId] })
  return succeed(null)
}

function countsUntilMs({ state, authorization_id, transitions }: PurchaseRow): number {
  if (authorization_id !== null) return 0
  if (isOpen(state) && state !== 'releasing') return Infinity
  const place = transitions.findIndex((one) => one.state === 'unpaid')
  const [since, until] = place === -1 ? [] : transitions.slice(place)
  if (since === undefined || until === undefined) return 0
  const waitedMs = until.atMs - since.atMs
  return until.atMs + Math.max(AFTERWARDS_MIN_MS, AFTERWARDS_TIMES_WAITED * waitedMs)
}

function adviceFor(holds: readonly Hold[], nowMs: number): string {
  const open = holds.filter(({ untilMs }) => untilMs === Infinity).map(({ id }) => id)
  if (open.length > 0) {
    return `You hold too much that is not paid. First pay for, or cancel: ${open.join(', ')}`
  }
  const minutes = Math.ceil((Math.min(...holds.map(({ untilMs }) => untilMs)) - nowMs) / 60_000)
  const when = minutes === 1 ? 'a minute' : `${minutes} minutes`
  return `You have left too many purchases unpaid. Try again in ${when}`
}
