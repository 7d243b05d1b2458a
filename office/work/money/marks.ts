/** What the operator says that the bank has done with a payout. */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import type { PayoutState } from '../../../common/ledger/payouts.ts'
import type { Payout__Output } from '../../../db-products/api.ts'
import { fromZero } from '../../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { say } from '../../../roles/cli/output.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import * as body from '../../api/money/bodies.ts'
import { fileName, paying, payoutId, reason, runKey } from '../../api/money/requests.ts'
import * as requests from '../../api/requests.ts'
import { namingFlag, printMarked } from '../../cli/payouts.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { sellerOf } from '../names.ts'
import type { OfficeCall } from '../office.ts'
import { abandonFetches, cancelling, fetchesText, readFetches } from './fetches.ts'
import { allNames, type FiledPayout, fileOf, isOpen, namesOf, readFiled } from './files.ts'
import { keyOfPayout, markedBody } from './payouts.ts'
import { readRun, runBody } from './runs.ts'

const define = operationsOf('Payouts')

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
): Promise<body.PayoutMarkedBody> {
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

const ofPayout = {
  params: z.strictObject({ id: payoutId }),
  answer: body.payoutMarked,
  problems: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'],
} as const

export const markPayoutPaid = define({
  ...ofPayout,
  route: 'POST /v1/payouts/{id}/paid',
  summary: 'Mark a payout as paid',
  body: paying,
  async run(call, { id, reference: note, withoutFile }) {
    if (!withoutFile) {
      const { run, payout, inFile } = await readPayout(call, id)
      // A restore may have lost the fetch.
      if (isOpen(payout) && inFile === null && !run.isBeforeRestore) {
        throw lacksFile(`Payout ${payout.id} is in no bank file.`)
      }
    }
    return await mark(call, id, { action: 'mark payout as paid', state: 'paid', note })
  },
})

export const markPayoutBounced = define({
  ...ofPayout,
  route: 'POST /v1/payouts/{id}/bounced',
  summary: 'Mark a payout as bounced, also after it was paid',
  description: 'Its money is available again. Runs leave out its bank account.',
  body: z.strictObject({ reason }),
  async run(call, { id, reason: note }) {
    return await mark(call, id, { action: 'mark payout as bounced', state: 'bounced', note })
  },
  command: {
    name: 'bounced',
    description: 'mark a payout as come back, also after it was paid',
    arguments: { id: { as: '<payout>' } },
    flags: { reason: 'why; the seller sees it' },
    print(marked, connection) {
      printMarked(connection, marked)
      if (marked.isChanged) say('It is available again. No run pays it to the same bank account.')
    },
  },
})

/** The next run pays its money. So if the bank may have it, the operator must say that it has not. */
export const cancelPayout = define({
  ...ofPayout,
  route: 'POST /v1/payouts/{id}/cancelled',
  summary: 'Cancel a payout that was never sent',
  description: 'Its money is available again, so the next run pays it.',
  body: z.strictObject({
    reason,
    isUnsent: requests.flag.default(false).meta({
      description: 'Confirms that the bank never got it. Needed once it may be in a file.',
    }),
  }),
  async run(call, { id, reason: note, isUnsent }) {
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
  },
  command: {
    name: 'cancel',
    description: 'cancel a payout that was never sent',
    arguments: { id: { as: '<payout>' } },
    flags: {
      reason: 'why; the seller sees it',
      isUnsent: {
        as: '--unsent',
        help: 'confirm that the bank never got it, although its file may be out',
      },
    },
    explain: namingFlag('mayBeSent', '--unsent'),
    print(marked, connection) {
      printMarked(connection, marked)
      if (marked.isChanged) say('It is available again, so the next run pays it.')
    },
  },
})

const runPaying = paying.extend({
  withoutFile: requests.flag.default(false).meta({
    description: 'Only for a run without any file: confirms that all its money was sent.',
  }),
  files: z.array(fileName).min(1).max(100).optional().meta({
    description: 'The files that the bank has paid. Needed if the run has had more than one.',
  }),
})

type RunPayingRequest = z.input<typeof runPaying>

/** The open payouts of the files that the operator says the bank has paid. PAYOUT_REFUSED. */
function sentAmong(
  runId: string,
  payouts: readonly FiledPayout[],
  fetches: readonly body.FetchBody[],
  { files, withoutFile }: RunPayingRequest,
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

export const markRunPaid = define({
  route: 'POST /v1/payout-runs/{id}/paid',
  summary: 'Mark the open payouts of the files that the bank has paid',
  description: 'Payouts that are in another file, or in none, stay open.',
  params: runKey,
  body: runPaying,
  answer: z.object({
    run: body.run,
    marked: fromZero.meta({ description: 'How many payouts this request has marked.' }),
  }),
  problems: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'],
  async run(call, { id: runId, ...paying }) {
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
    return await withAuditLog(
      call,
      { action: 'mark run as paid', subject: `run ${id}`, note },
      () =>
        finishing(`Some payouts of run ${id} may still be open. Mark it again.`, async () => {
          let marked = 0
          for (let at = 0; at < sent.length; at += PAGE_LIMIT_MAX) {
            const page = sent.slice(at, at + PAGE_LIMIT_MAX)
            marked += (await Promise.all(page.map(markOne))).filter(Boolean).length
          }
          return { run: runBody(call, await readRun(call, id)), marked }
        }),
    )
  },
})
