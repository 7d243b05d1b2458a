/**
 * Who has fetched the files of a run. Each products group stores that with its part of the run, and
 * orders a fetch against a cancellation (db-products/ledger/fetches.ts).
 *
 * 0.3.0 has stored its fetches only in the audit log, so those entries count, too. Both actions
 * enter it first, and then read it. So if two operators act at once, the later learns of the
 * earlier.
 *
 * A fetch of new files can fail halfway. So it hands them out only once the first group has stored
 * that it is finished. Until then, its payouts count as being where they were. Whoever acts on
 * that abandons the fetch first, so that it can no longer finish.
 */
import { assert } from '../../../common/assert.ts'
import { MOVES_MAX } from '../../../common/ledger/payouts.ts'
import type { Action__Output } from '../../../db-customers/api.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { FetchBody } from '../../api/money/bodies.ts'
import type { FetchingRequest } from '../../api/money/requests.ts'
import type { OfficeCall } from '../office.ts'

/** These names are stored in the audit log, so they must never change. */
export const fetching = 'fetch file for bank'
export const cancelling = 'cancel payout'

/** For the entry of a fetch. It begins with the format, which tells it from those of 0.5.0. */
export function noteOfFetch({ sepa, lastFetch, replaces }: FetchingRequest): string {
  const format = sepa === undefined ? 'CSV' : 'SEPA'
  if (replaces !== undefined) return `${format}, in the place of ${replaces}`
  return lastFetch === undefined ? format : `${format}, after entry ${lastFetch}`
}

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
 * that has only begun: it is about to learn of the caller. An unfinished fetch has no files.
 */
export async function readFetches(
  call: OfficeCall,
  run: PayoutRun__Output,
  own = Number.POSITIVE_INFINITY,
): Promise<FetchBody[]> {
  const entries = await findEntries(call, { action: fetching, subjectStart: `run ${run.id}` })
  const logged = entries
    .filter(({ serial, isDone }) => isDone || serial < own)
    // An entry with a format hands out no file before the groups have stored its name.
    .map((entry) => ({ ...entry, files: /^(CSV|SEPA)/.test(entry.note) ? [] : null }))
  const stored = run.fetches.map(({ files, stage, ...one }) => ({
    ...one,
    files: stage ? [] : files.length > 0 ? files : null,
  }))
  return [...new Map([...logged, ...stored].map((one) => [one.serial, one])).values()]
    .filter(({ serial }) => serial !== own)
    .sort((a, b) => b.serial - a.serial)
    .map(({ serial, atMs, operator, files }) => {
      return { serial, at: timeOf(atMs), operator: operator || null, files }
    })
}

type StoredFetch = PayoutRun__Output['fetches'][number]

/** Nobody has got their files. */
export const unfinishedOf = ({ fetches }: PayoutRun__Output): StoredFetch[] =>
  fetches.filter(({ stage }) => stage !== undefined)

/** The serials of the fetches whose entries are open. They may be under way. */
export async function readUnderWay(call: OfficeCall, run: PayoutRun__Output): Promise<number[]> {
  const entries = await findEntries(call, { action: fetching, subjectStart: `run ${run.id}` })
  return entries.filter(({ isDone }) => !isDone).map(({ serial }) => serial)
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

/** An empty name means no file. */
export type Move = { readonly sellerId: number; readonly from: string; readonly to: string }

type NewFetch = {
  readonly serial: number
  readonly lastFetch: number
  readonly files: string[]
}

type Moves = {
  readonly moves: readonly Move[]
  /** Only for new files. They need `endFetch`. */
  readonly begun: { readonly replaces?: string } | undefined
}

/**
 * From now on, no payout of these files is cancelled unawares. Each group gets all moves, and makes
 * those of its own payouts. PAYOUT_REFUSED after another fetch.
 */
export async function storeFetch(
  call: OfficeCall,
  { id: runId, groups }: PayoutRun__Output,
  { moves, begun, ...fetch }: NewFetch & Moves,
): Promise<void> {
  // Moves to no file come last, because they also count if the fetch does not finish.
  const steps = [moves.filter(({ to }) => to), moves.filter(({ to }) => !to)].flatMap(inSteps)
  for (const some of steps.length > 0 ? steps : [[]]) {
    const step = { ...fetch, runId, operator: call.operator, moves: some }
    for (const [at, group] of call.office.productGroups.slice(0, groups).entries()) {
      const stage = at === 0 && begun && { stage: 'begun', ...begun }
      await group.noteFetch({ context: unkeyedContext(), ...step, ...stage }, call.withDeadline())
    }
  }
}

const inSteps = (moves: readonly Move[]): Move[][] =>
  Array.from({ length: Math.ceil(moves.length / MOVES_MAX) }, (_, at) =>
    moves.slice(at * MOVES_MAX, (at + 1) * MOVES_MAX),
  )

/** PAYOUT_REFUSED if it has ended in the other way, and after another fetch. */
export async function endFetch(
  call: OfficeCall,
  { id: runId }: PayoutRun__Output,
  ending: NewFetch & { readonly stage: 'finished' | 'abandoned' },
): Promise<void> {
  const [first] = call.office.productGroups
  assert(first !== undefined, 'a run has a group')
  const step = { ...ending, runId, operator: call.operator, moves: [] }
  await first.noteFetch({ context: unkeyedContext(), ...step }, call.withDeadline())
}

/** Afterwards none of `some` can hand out a file. PAYOUT_REFUSED if one has finished meanwhile. */
export async function abandonFetches(
  call: OfficeCall,
  run: PayoutRun__Output,
  some: readonly StoredFetch[],
): Promise<void> {
  const lastFetch = Math.max(...run.fetches.map(({ serial }) => serial))
  for (const { serial, files } of some.filter(({ stage }) => stage === 'begun')) {
    await endFetch(call, run, { serial, files, lastFetch, stage: 'abandoned' })
  }
}

const NAMED_MAX = 5

/** A sentence. `fetches` is not empty. */
export function fetchesText(runId: string, all: readonly FetchBody[]): string {
  const withFiles = all.filter(({ files }) => files?.length !== 0)
  const fetches = withFiles.length > 0 ? withFiles : all
  const named = fetches.slice(0, NAMED_MAX).map(({ operator, at }) => {
    const who = operator === null ? 'on the command line' : `by ${operator}`
    return `${who} at ${at.slice(0, 16).replace('T', ' ')} UTC`
  })
  const more = fetches.length > NAMED_MAX ? ', and earlier' : ''
  const when = `${named.join(', ')}${more}`
  if (withFiles.length > 0) return `A file of run ${runId} was fetched ${when}.`
  return `A file of run ${runId} was to be fetched ${when}, but that has not finished.`
}
