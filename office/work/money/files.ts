/** Which payout of a run is in which bank file. A file is known by the name that Agora gave it. */
import { pagesOf } from '../../../common/pages.ts'
import type { Payout__Output, PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import type { FetchBody, RunDetailBody, SepaObstacle } from '../../api/money/bodies.ts'
import { SEPA_CURRENCY } from '../../api/money/words.ts'
import type { OfficeCall } from '../office.ts'
import { countOf } from './bank-formats.ts'
import { readFetches, unfinishedOf } from './fetches.ts'
import { readRun } from './runs.ts'
import { sepaObstacle } from './sepa.ts'

/**
 * `file` is what the group has stored. `inFile` also knows the files of earlier releases, and
 * ignores a file whose fetch has not finished.
 */
export type FiledPayout = Payout__Output & { readonly inFile: string | null }

export const isOpen = ({ state }: Payout__Output): boolean => state === 'open'

/** Undefined if SEPA can pay it, and in a currency for which SEPA is not offered. */
export function notForSepa(
  call: OfficeCall,
  { id, bank, amount }: Payout__Output,
): SepaObstacle | undefined {
  if (bank === null || call.office.config.currency !== SEPA_CURRENCY) return undefined
  return sepaObstacle({ id, bank, amount })
}

export type FetchedRun = { readonly run: PayoutRun__Output; readonly fetches: readonly FetchBody[] }

/**
 * A fetch that 0.5.0 or earlier has stored had all open payouts, but its format is unknown. If it
 * was SEPA, some were in a rest that nobody may have saved. So those count as a file of their own.
 */
export function fileOf(
  call: OfficeCall,
  payout: Payout__Output,
  { run, fetches }: FetchedRun,
): string | null {
  const { file } = payout
  if (file !== undefined) {
    const unfinished = unfinishedOf(run).find(({ files }) => files.includes(file))
    return unfinished === undefined ? file : (unfinished.replaces ?? null)
  }
  if (payout.state === 'cancelled' || fetches.every(({ files }) => files !== null)) return null
  const name = `payouts-${payout.runId}`
  if (call.office.config.currency !== SEPA_CURRENCY) return `${name}.csv`
  return notForSepa(call, payout) ? `${name}-rest` : name
}

/**
 * All payouts of the run, in any state, by the id of the seller. `own`: as for `readFetches`.
 * The run is read last, so that it has the fetch of each file that a payout names.
 */
export async function readFiled(
  call: OfficeCall,
  runId: string,
  own?: number,
): Promise<FetchedRun & { readonly payouts: FiledPayout[] }> {
  const request = { context: {}, runId, limit: PAGE_LIMIT_MAX }
  const pages = pagesOf((cursor) =>
    call.office.products.listPayouts({ ...request, cursor }, call.withDeadline()),
  )
  const all: Payout__Output[] = []
  for await (const { payouts } of pages) all.push(...payouts)
  const run = await readRun(call, runId)
  const fetches = await readFetches(call, run, own)
  const payouts = all
    .map((payout) => ({ ...payout, inFile: fileOf(call, payout, { run, fetches }) }))
    .sort((a, b) => a.sellerId - b.sellerId)
  return { run, fetches, payouts }
}

/** The files that have these payouts. */
export function namesOf(payouts: readonly FiledPayout[]): string[] {
  return [...new Set(payouts.flatMap(({ inFile }) => inFile ?? []))].sort()
}

/** Also of the files that were replaced. */
export function allNames(payouts: readonly FiledPayout[], fetches: readonly FetchBody[]): string[] {
  return [...new Set([...namesOf(payouts), ...fetches.flatMap(({ files }) => files ?? [])])]
}

export function filesBody(
  call: OfficeCall,
  payouts: readonly FiledPayout[],
): Pick<RunDetailBody, 'files' | 'unfiled'> {
  const byFile = Map.groupBy(payouts, ({ inFile }) => inFile ?? '')
  const files = namesOf(payouts).map((name) => {
    const own = byFile.get(name) ?? []
    return { name, total: countOf(call, own), open: countOf(call, own.filter(isOpen)) }
  })
  const unfiled = (byFile.get('') ?? []).filter(isOpen)
  const reasons = unfiled.flatMap((payout) => {
    const why = notForSepa(call, payout)
    return why === undefined ? [] : [{ payoutId: payout.id, why }]
  })
  return { files, unfiled: { ...countOf(call, unfiled), reasons } }
}
