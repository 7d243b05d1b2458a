/**
 * Who has fetched the file of a run. Each products group stores that with its part of the run, and
 * orders a fetch against a cancellation (db-products/ledger/fetches.ts).
 *
 * 0.3.0 has stored its fetches only in the audit log, so those entries count, too. Both actions
 * enter it first, and then read it. So if two operators act at once, the later learns of the
 * earlier.
 */
import type { Action__Output } from '../../../db-customers/api.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { FetchBody } from '../../api/money/bodies.ts'
import type { OfficeCall } from '../office.ts'

/** These names are stored in the audit log, so they must never change. */
export const fetching = 'fetch file for bank'
export const cancelling = 'cancel payout'

/** For the entry of a fetch. */
export const noteOfFetch = (lastFetch: number | undefined): string =>
  lastFetch === undefined ? '' : `again, after entry ${lastFetch}`

type Wanted = { readonly action: string; readonly subjectStart: string }

/** With those that were begun, and may or may not have been done. */
async function findEntries(call: OfficeCall, wanted: Wanted): Promise<Action__Output[]> {
  const { customers } = call.office
  const found: Action__Output[] = []
  let cursor = ''
  do {
    const request = { context: {}, ...wanted, cursor, limit: PAGE_LIMIT_MAX }
    const { actions, nextCursor } = await customers.listActions(request, call.withDeadline())
    found.push(...actions)
    cursor = nextCursor
  } while (cursor !== '')
  return found
}

/**
 * Newest first. `own`: the serial of the caller's entry, which is left out. So is a later fetch
 * that has only begun: it is about to learn of the caller.
 */
export async function readFetches(
  call: OfficeCall,
  run: PayoutRun__Output,
  own = Number.POSITIVE_INFINITY,
): Promise<FetchBody[]> {
  const entries = await findEntries(call, { action: fetching, subjectStart: `run ${run.id}` })
  const all = [...run.fetches, ...entries.filter(({ serial, isDone }) => isDone || serial < own)]
  return [...new Map(all.map((one) => [one.serial, one])).values()]
    .filter(({ serial }) => serial !== own)
    .sort((a, b) => b.serial - a.serial)
    .map(({ serial, atMs, operator }) => ({ serial, at: timeOf(atMs), operator: operator || null }))
}

/** The ids of the payouts whose cancellation was begun. */
export async function readCancelled(
  call: OfficeCall,
  run: PayoutRun__Output,
): Promise<Set<string>> {
  const wanted = { action: cancelling, subjectStart: `payout ${run.id}-` }
  const entries = await findEntries(call, wanted)
  return new Set(entries.map(({ subject }) => subject.slice('payout '.length)))
}

/** From now on, no payout of the run is cancelled unawares. PAYOUT_REFUSED after another fetch. */
export async function storeFetch(
  call: OfficeCall,
  { id: runId, groups }: PayoutRun__Output,
  { serial, lastFetch = 0 }: { readonly serial: number; readonly lastFetch: number | undefined },
): Promise<void> {
  for (const group of call.office.productGroups.slice(0, groups)) {
    const fetch = { context: unkeyedContext(), runId, serial, lastFetch, operator: call.operator }
    await group.noteFetch(fetch, call.withDeadline())
  }
}

const NAMED_MAX = 5

/** A sentence. `fetches` is not empty. */
export function fetchesText(runId: string, fetches: readonly FetchBody[]): string {
  const named = fetches.slice(0, NAMED_MAX).map(({ operator, at }) => {
    const who = operator === null ? 'on the command line' : `by ${operator}`
    return `${who} at ${at.slice(0, 16).replace('T', ' ')} UTC`
  })
  const more = fetches.length > NAMED_MAX ? ', and earlier' : ''
  return `The file of run ${runId} was fetched ${named.join(', ')}${more}.`
}
