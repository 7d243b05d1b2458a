/**
 * Who has got the files of a run, and which payout is in which. A fetch and a cancellation each
 * name the last fetch that their operator knows of, and are refused if there is a later one.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type Fetch, payouts, runs } from './tables.ts'

const FETCHES_KEPT = 100

export function refuseIfFetched(
  fetches: readonly Fetch[],
  lastFetch: number,
): Outcome<never> | undefined {
  const newest = fetches.at(-1)
  if (newest === undefined || newest.serial <= lastFetch) return undefined
  const message = 'Somebody has just fetched the file of this run.'
  return refuse('PAYOUT_REFUSED', { message, details: { lastFetch: newest.serial } })
}

/** A repeat changes nothing, so callers can send their moves in steps. */
export async function noteFetch(
  id: string,
  fetch: Fetch,
  lastFetch: number,
  tables: TableSession,
): Promise<Outcome<object>> {
  const run = await tables.get(runs, { id })
  if (run === undefined) return refuse('PAYOUT_NOT_FOUND', { message: `There is no run ${id}.` })
  const known = run.fetches ?? []
  const others = known.filter(({ serial }) => serial !== fetch.serial)
  const refusal = refuseIfFetched(others, lastFetch)
  if (refusal !== undefined) return refusal
  if (others.length === known.length) {
    const fetches = [...known, fetch].sort((a, b) => a.serial - b.serial).slice(-FETCHES_KEPT)
    tables.put(runs, { ...run, fetches })
  }
  return succeed({})
}

/** An empty name means no file. */
type Move = { readonly sellerId: number; readonly from: string; readonly to: string }

/**
 * Skips a payout that is no longer where the caller has seen it, so two callers never both get it.
 * It also skips those of other groups.
 */
export async function movePayouts(
  run_id: string,
  moves: readonly Move[],
  tables: TableSession,
): Promise<void> {
  const keyOf = ({ sellerId }: Move) => ({ run_id, seller_id: sellerId })
  await tables.prefetch(payouts, moves.map(keyOf))
  for (const move of moves) {
    const payout = await tables.get(payouts, keyOf(move))
    if (payout?.state !== 'open' || (payout.file ?? '') !== move.from) continue
    tables.put(payouts, { ...payout, file: move.to || null })
  }
}
