/** Single payouts: listing them, and saying what the bank has done with them. */
import { assert } from '../../../common/assert.ts'
import { AppError } from '../../../common/errors.ts'
import { type PayoutKey, type PayoutState, parsePayoutId } from '../../../common/ledger/payouts.ts'
import { pagesOf } from '../../../common/pages.ts'
import type { Payout__Output, PayoutReply__Output } from '../../../db-products/api.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { given, timeOf } from '../../../roles/server/wire.ts'
import type {
  FetchBody,
  ManagedPayoutBody,
  PayoutMarkedBody,
  RunPaidBody,
} from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import { checked, type OfficeCall, pageOf } from '../office.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { datedBankBody } from './balances.ts'
import { abandonFetches, cancelling, fetchesText, readFetches } from './fetches.ts'
import {
  allNames,
  type FetchedRun,
  type FiledPayout,
  fileOf,
  isOpen,
  namesOf,
  readFiled,
} from './files.ts'
import { findRuns, readRun, runBody } from './runs.ts'
import { moneyAt } from './sums.ts'

async function payoutBodies(
  call: OfficeCall,
  payouts: readonly Payout__Output[],
): Promise<ManagedPayoutBody[]> {
  const nameOf = await lookUpNames(call, payouts.map(sellerOf))
  const unfiled = payouts.filter((payout) => isOpen(payout) && payout.file === undefined)
  const asked = [...unfiled, ...payouts.filter(({ file }) => file !== undefined)]
  const runs = new Map<string, FetchedRun>()
  for (const run of await findRuns(call, [...new Set(asked.map(({ runId }) => runId))])) {
    const needsLog = unfiled.some(({ runId }) => runId === run.id)
    runs.set(run.id, { run, fetches: needsLog ? await readFetches(call, run) : [] })
  }
  const files = payouts.map((one) => {
    const fetched = runs.get(one.runId)
    return fetched ? fileOf(call, one, fetched) : one.file
  })
  return payouts.map(({ id, runId, sellerId, reference, reason, markedAtMs, ...payout }, at) => ({
    id,
    runId,
    sellerId,
    seller: nameOf(sellerOf({ sellerId })),
    amount: moneyAt(call)(payout.amount),
    state: payout.state as PayoutState,
    bank: datedBankBody(payout.bank),
    file: files[at] ?? null,
    reference,
    reason,
    madeAt: timeOf(payout.madeAtMs),
    markedAt: markedAtMs === undefined ? null : timeOf(markedAtMs),
  }))
}

/** Newest first. */
export async function listPayouts(
  call: OfficeCall,
  filters: requests.PayoutsQuery = {},
): Promise<PageBody<ManagedPayoutBody> & { readonly items: ManagedPayoutBody[] }> {
  const query = checked(requests.payouts, filters)
  const page = await call.office.products.listPayouts(
    { context: {}, ...given(query) },
    call.withDeadline(),
  )
  return pageOf(await payoutBodies(call, page.payouts), '/v1/payouts', query, page.nextCursor)
}

/** Those of all runs, a page at a time, newest first. */
export async function* openPayouts(call: OfficeCall): AsyncGenerator<Payout__Output[]> {
  const request = { context: {}, state: 'open', limit: PAGE_LIMIT_MAX }
  const pages = pagesOf((cursor) =>
    call.office.products.listPayouts({ ...request, cursor }, call.withDeadline()),
  )
  for await (const { payouts } of pages) yield payouts
}

/** Throws INVALID_ARGUMENT. */
export function keyOfPayout(text: string): PayoutKey & { readonly id: string } {
  const { id } = checked(requests.payoutKey, { id: text })
  const key = parsePayoutId(id)
  assert(key !== undefined, 'the shape has checked the id')
  return { id, ...key }
}

export function markedBody(
  call: OfficeCall,
  { payout, isChanged }: PayoutReply__Output,
): Promise<PayoutMarkedBody> {
  assert(payout !== null, 'a reply about a payout contains it')
  return finishing(`Payout ${payout.id} is marked as ${payout.state}.`, async () => {
    // The reply lacks the bank account.
    const { runId, sellerId } = payout
    const [body] = (await listPayouts(call, { runId, sellerId })).items
    assert(body !== undefined, 'no payout is ever removed')
    return { payout: body, isChanged }
  })
}

type Mark = {
  readonly action: string
  readonly state: Exclude<PayoutState, 'open'>
  readonly note: string
  /** It runs when the action is in the audit log, under `serial`. It may refuse. */
  readonly allow?: (serial: number) => Promise<Seen>
}

/** What the operator's decision rests on. The group refuses it if that has changed. */
type Seen = { readonly lastFetch: number; readonly file: string }

function mayBeSent(doubt: string): AppError {
  const message = `${doubt} If the bank has this payout, the seller would be paid twice. Confirm that it was never sent.`
  return new AppError('PAYOUT_REFUSED', { message, details: { mayBeSent: true } })
}

/** The group says only which state the payout is in, and that reads like a success. */
function explained(error: unknown, wanted: Mark['state']): unknown {
  if (!(error instanceof AppError && error.code === 'PAYOUT_REFUSED')) return error
  if ((error.details.lastFetch ?? error.details.file) !== undefined) return mayBeSent(error.message)
  const refusal = `This payout cannot be marked as ${wanted} any more. ${error.message}`
  const advice =
    'Its money went back to the balance, for a later run. If the bank has paid it after all, take ' +
    'that money with an adjustment before the next run.'
  return new AppError(error.code, { message: wanted === 'paid' ? `${refusal} ${advice}` : refusal })
}

/** PAYOUT_NOT_FOUND, PAYOUT_REFUSED */
async function mark(
  call: OfficeCall,
  payoutId: string,
  { action, state, note, allow }: Mark,
): Promise<PayoutMarkedBody> {
  const { id, ...key } = keyOfPayout(payoutId)
  const entry = { action, subject: `payout ${id}`, note, account: sellerOf(key) }
  const reply = await withAuditLog(call, entry, async ({ context, serial }) => {
    const marking = { context: context('mark'), ...key, state, note, ...(await allow?.(serial)) }
    return await call.office.products.markPayout(marking, call.withDeadline()).catch((error) => {
      throw explained(error, state)
    })
  })
  return await markedBody(call, reply)
}

/** With its run. PAYOUT_NOT_FOUND. `own`: as for `readFetches`. */
async function readPayout(call: OfficeCall, id: string, own?: number) {
  const { runId, sellerId } = keyOfPayout(id)
  const run = await readRun(call, runId)
  const fetches = await readFetches(call, run, own)
  const request = { context: {}, runId, sellerId, limit: 1 }
  const [payout] = (await call.office.products.listPayouts(request, call.withDeadline())).payouts
  if (payout !== undefined) {
    return { run, fetches, payout, inFile: fileOf(call, payout, { run, fetches }) }
  }
  throw new AppError('PAYOUT_NOT_FOUND', { message: `There is no payout ${runId}-${sellerId}.` })
}

/** A payout that is marked by mistake is never paid. */
function lacksFile(what: string): AppError {
  const message = `${what} Confirm that the money was sent without one.`
  return new AppError('PAYOUT_REFUSED', { message, details: { lacksFetch: true } })
}

export async function markPaid(
  call: OfficeCall,
  id: string,
  request: requests.PayingRequest,
): Promise<PayoutMarkedBody> {
  const { reference: note, withoutFile } = checked(requests.paying, request)
  if (!withoutFile) {
    const { run, payout, inFile } = await readPayout(call, id)
    // A restore may have lost the fetch.
    if (isOpen(payout) && inFile === null && !run.isBeforeRestore) {
      throw lacksFile(`Payout ${payout.id} is in no bank file.`)
    }
  }
  return await mark(call, id, { action: 'mark payout as paid', state: 'paid', note })
}

/** Also after it was marked as paid. Its money is available again. */
export async function markBounced(
  call: OfficeCall,
  id: string,
  request: requests.BouncingRequest,
): Promise<PayoutMarkedBody> {
  const { reason: note } = checked(requests.bouncing, request)
  return await mark(call, id, { action: 'mark payout as bounced', state: 'bounced', note })
}

/** The next run pays its money. So if the bank may have it, the operator must say that it has not. */
export async function cancelPayout(
  call: OfficeCall,
  id: string,
  request: requests.CancellingRequest,
): Promise<PayoutMarkedBody> {
  const { reason: note, isUnsent } = checked(requests.cancelling, request)
  const allow = async (serial: number): Promise<Seen> => {
    const { run, fetches, payout, inFile } = await readPayout(call, id, serial)
    const isInDoubt = payout.state !== 'cancelled' && (inFile !== null || run.isBeforeRestore)
    if (isUnsent || !isInDoubt) {
      const { file = '' } = payout
      // An unfinished fetch may still be under way, with this payout in its file.
      const having = run.fetches.filter(({ files }) => isOpen(payout) && files.includes(file))
      await abandonFetches(call, run, having).catch((error) => {
        throw explained(error, 'cancelled')
      })
      return { lastFetch: fetches[0]?.serial ?? 0, file }
    }
    const doubt = run.isBeforeRestore
      ? `Run ${run.id} is from before a restore.`
      : `${fetchesText(run.id, fetches)} This payout is in ${inFile}.`
    throw mayBeSent(doubt)
  }
  return await mark(call, id, { action: cancelling, state: 'cancelled', note, allow })
}

/** The open payouts of the files that the operator says the bank has paid. PAYOUT_REFUSED. */
function sentAmong(
  runId: string,
  payouts: readonly FiledPayout[],
  fetches: readonly FetchBody[],
  { files, withoutFile }: requests.RunPayingRequest,
): FiledPayout[] {
  const open = payouts.filter(isOpen)
  const present = namesOf(payouts)
  const unknown = files?.find((name) => !present.includes(name))
  if (unknown !== undefined) {
    const message = `No payout of run ${runId} is in ${unknown}. Somebody may have replaced that file.`
    throw new AppError('PAYOUT_REFUSED', { message })
  }
  if (present.length === 0) {
    if (withoutFile || open.length === 0) return open
    throw lacksFile(`No payout of run ${runId} is in a bank file.`)
  }
  const unpaid = namesOf(open)
  if (files === undefined && unpaid.length > 0 && allNames(payouts, fetches).length > 1) {
    const message = `Run ${runId} has had several files. Say which the bank has paid: ${unpaid.join(', ')}.`
    throw new AppError('PAYOUT_REFUSED', { message, details: { files: unpaid.join(' ') } })
  }
  return open.filter(({ inFile }) => (files ?? present).includes(inFile ?? ''))
}

/** Payouts that are in another file, or in none, stay open. PAYOUT_NOT_FOUND, PAYOUT_REFUSED. */
export async function markRunPaid(
  call: OfficeCall,
  runId: string,
  request: requests.RunPayingRequest,
): Promise<RunPaidBody> {
  const paying = checked(requests.runPaying, request)
  const { reference: note } = paying
  const run = await readRun(call, runId)
  const { id, isComplete, isBeforeRestore } = run
  if (!isComplete && !isBeforeRestore) {
    const message = `Run ${id} was interrupted, so no file of it can have gone to the bank.`
    throw new AppError('PAYOUT_REFUSED', { message })
  }
  const { payouts, fetches } = await readFiled(call, id)
  const sent = sentAmong(id, payouts, fetches, paying)
  const markOne = async ({ sellerId, file = '' }: Payout__Output): Promise<boolean> => {
    const marking = { context: unkeyedContext(), runId: id, sellerId, state: 'paid', note, file }
    try {
      return (await call.office.products.markPayout(marking, call.withDeadline())).isChanged
    } catch (error) {
      // Somebody has just marked it as bounced, cancelled it, or replaced its file.
      if (error instanceof AppError && error.code === 'PAYOUT_REFUSED') return false
      throw error
    }
  }
  return await withAuditLog(call, { action: 'mark run as paid', subject: `run ${id}`, note }, () =>
    finishing(`Some payouts of run ${id} may still be open. Mark it again.`, async () => {
      let marked = 0
      for (let at = 0; at < sent.length; at += PAGE_LIMIT_MAX) {
        const page = sent.slice(at, at + PAGE_LIMIT_MAX)
        marked += (await Promise.all(page.map(markOne))).filter(Boolean).length
      }
      return { run: runBody(call, await readRun(call, id)), marked }
    }),
  )
}
