/**
 * Who has got the files of a run, and which payout is in which. A fetch and a cancellation each
 * name the last fetch that their operator knows of, and are refused if there is a later one.
 *
 * A fetch of new files takes several commands, in several groups. It is begun in the first group,
 * and either finished or abandoned there. Its files are handed out only after it is finished.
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
  return newest === undefined || newest.serial <= lastFetch ? undefined : refuseFetched(newest)
}

function refuseFetched({ serial }: Fetch): Outcome<never> {
  const message = 'Somebody has just fetched the file of this run.'
  return refuse('PAYOUT_REFUSED', { message, details: { lastFetch: serial } })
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
  const own = known.find(({ serial }) => serial === fetch.serial)
  if (own?.stage === 'abandoned') return refuseAbandoned()
  if (own === undefined) {
    const fetches = [...known, fetch].sort((a, b) => a.serial - b.serial).slice(-FETCHES_KEPT)
    tables.put(runs, { ...run, fetches })
  }
  return succeed({})
}

function refuseAbandoned(): Outcome<never> {
  const message = 'Another fetch or a cancellation has overtaken this fetch. It has no file.'
  return refuse('PAYOUT_REFUSED', { message })
}

type Ending = {
  readonly serial: number
  readonly lastFetch: number
  readonly stage: 'finished' | 'abandoned'
}

/** The first ending holds, and the other is refused. A repeat changes nothing. */
export async function endFetch(
  id: string,
  { serial, lastFetch, stage }: Ending,
  tables: TableSession,
): Promise<Outcome<object>> {
  const run = await tables.get(runs, { id })
  if (run === undefined) return refuse('PAYOUT_NOT_FOUND', { message: `There is no run ${id}.` })
  const known = run.fetches ?? []
  const own = known.find((one) => one.serial === serial)
  const others = known.filter((one) => one !== own)
  const refusal = refuseIfFetched(others, lastFetch)
  if (refusal !== undefined) return refusal
  if (own === undefined) return refuseAbandoned()
  if (stage === 'finished' && own.stage === 'abandoned') return refuseAbandoned()
  if (stage === 'abandoned' && own.stage === undefined) return refuseFetched(own)
  const { stage: _, replaces: __, ...finished } = own
  const ended = stage === 'finished' ? finished : { ...own, stage }
  tables.put(runs, { ...run, fetches: known.map((one) => (one === own ? ended : one)) })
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
