/** Hands out files for the bank. Whoever has one can pay, so nobody gets one unnoticed. */
import type { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { Balance__Output, Payout__Output } from '../../../db-products/api.ts'
import { invalid } from '../../../platform/http/route.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import * as body from '../../api/money/bodies.ts'
import { fileRequest, runKey } from '../../api/money/requests.ts'
import { RECENT_CHANGE_DAYS } from '../../api/money/words.ts'
import { countText, finishText, sayWarnings, stateOf } from '../../cli/payouts.ts'
import { moneyText } from '../../cli/terms.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import type { OfficeCall } from '../office.ts'
import { bankFilesOf, debtorOf } from './bank-formats.ts'
import {
  abandonFetches,
  endFetch,
  fetchesText,
  fetching,
  noteOfFetch,
  readCancelled,
  readUnderWay,
  storeFetch,
  unfinishedOf,
} from './fetches.ts'
import { planFile } from './file-plan.ts'
import { type FiledPayout, filesBody, isOpen, readFiled } from './files.ts'
import { requireClearRun } from './going-live.ts'
import { readRun, requireUnlocked, runBody } from './runs.ts'
import { readBalances } from './sums.ts'

const define = operationsOf('Payouts')

const refusal = (message: string): AppError => new AppError('PAYOUT_REFUSED', { message })

export const getRun = define({
  route: 'GET /v1/payout-runs/{id}',
  summary: 'Show a run, its files, who has fetched them, and which payouts need a second look',
  params: runKey,
  answer: body.runDetail,
  problems: ['PAYOUT_NOT_FOUND'],
  async run(call, { id }) {
    const { run, fetches, payouts } = await readFiled(call, id)
    const warnings = await warningsAbout(call, payouts.filter(isOpen))
    return { run: runBody(call, run), ...filesBody(call, payouts), fetches: [...fetches], warnings }
  },
  command: {
    name: 'show',
    description: 'show a run, its files, and who has fetched them',
    arguments: { id: { as: '<run>' } },
    print(found, connection) {
      const { run, fetches, files, unfiled } = found
      const counts = Object.entries(run.counts).filter(([, { payouts }]) => payouts > 0)
      const fields = describeFields({
        run: run.id,
        'made at': shownTime(run.madeAt),
        state: stateOf(run),
        ...(run.minimum.amount > 1 && { minimum: moneyText(connection, run.minimum) }),
        ...Object.fromEntries(
          counts.map(([state, count]) => [state, countText(connection, count)]),
        ),
        ...Object.fromEntries(
          files.map(({ name, total, open }) => [
            name,
            `${countText(connection, total)}, ${open.payouts} open`,
          ]),
        ),
        ...(unfiled.payouts > 0 && { 'in no file': countText(connection, unfiled) }),
        file: fetches.length > 0 ? fetchesText(run.id, fetches) : 'The record has no fetch.',
      })
      printResult(connection, found, fields)
      sayWarnings(found.warnings)
      if (stateOf(run) === 'interrupted') say(finishText(run.id))
    },
  },
})

/**
 * For a complete run. file-plan.ts says which payouts the file has. `check` gets the names of the
 * file and its rest before anything is stored. PAYOUT_NOT_FOUND, PAYOUT_REFUSED, PAYOUTS_LOCKED.
 */
export async function handOutBankFile(
  call: OfficeCall,
  { id: runId, ...request }: z.output<typeof fileRequest> & { readonly id: string },
  check?: (names: readonly string[]) => void,
): Promise<body.BankFileBody> {
  const { lastFetch, sepa, plain, ...wanted } = request
  if (wanted.file !== undefined && wanted.replaces !== undefined) {
    throw invalid([{ path: 'file', message: 'must be left out if a file is replaced' }])
  }
  const debtor = debtorOf(call, sepa)
  const run = await readRun(call, runId)
  const { id } = run
  await requireUnlocked(call)
  if (run.isBeforeRestore) {
    throw refusal(`Run ${id} is from before a restore. The bank may have had its file already.`)
  }
  if (!run.isComplete) throw refusal(`Run ${id} was interrupted. Finish it first.`)
  await requireClearRun(call, id)
  const entry = { action: fetching, subject: `run ${id}`, note: noteOfFetch(request) }
  return await withAuditLog(call, entry, async ({ serial }) => {
    // After this entry is in the log, and before the payouts, which then show each ended fetch.
    const underWay = await readUnderWay(call, run)
    const [{ run: present, fetches, payouts: filed }, cancelled] = await Promise.all([
      readFiled(call, id, serial),
      readCancelled(call, run),
    ])
    const [newest] = fetches
    if (newest !== undefined && newest.serial > serial) throw fetchedBefore(id, fetches)
    const own = present.fetches.find((one) => one.serial === serial)?.files ?? []
    const payouts = beforeFirstTry(filed, { own, fetches, replaces: wanted.replaces })
    const others = unfinishedOf(present).filter((one) => one.serial !== serial)
    const unfinished = others.flatMap(({ files }) => files)
    const plan = planFile(call, { run, payouts, fetches, unfinished }, { ...wanted, debtor })
    if (newest !== undefined && newest.serial !== lastFetch) {
      const isInDoubt = lastFetch !== undefined || underWay.includes(newest.serial)
      if (plan.isAgain || isInDoubt) throw fetchedBefore(id, fetches)
    }
    const doubtful = plan.payouts.find((payout) => cancelled.has(payout.id))
    if (doubtful !== undefined) {
      throw refusal(`Somebody has begun to cancel payout ${doubtful.id}. Cancel it first.`)
    }
    const { files, moves, stem, isAgain } = plan
    check?.(files)
    await abandonFetches(call, present, others)
    const fetch = { serial, lastFetch: newest?.serial ?? 0, files }
    const { replaces } = wanted
    const begun = isAgain ? undefined : { ...(replaces !== undefined && { replaces }) }
    await storeFetch(call, run, { ...fetch, moves, begun })
    const write = async (): Promise<body.BankFileBody> => {
      // A cancellation or another fetch may have come just before.
      const open = (await readFiled(call, id, serial)).payouts.filter(
        (one) => isOpen(one) && files.some((name) => name === one.file || name === one.inFile),
      )
      if (open.length === 0) throw refusal(`No open payout is left for ${files[0]}.`)
      const written = bankFilesOf(call, run, open, debtor, { name: stem, plain })
      return { ...written, warnings: await warningsAbout(call, open) }
    }
    if (isAgain) return await finishing(`The file ${files[0]} counts as fetched.`, write)
    const written = await write()
    // Last, so that a fetch that fails before has handed out nothing.
    await endFetch(call, run, { ...fetch, stage: 'finished' })
    return written
  })
}

function fetchedBefore(runId: string, fetches: readonly body.FetchBody[]): AppError {
  const risk = fetches.every(({ files }) => files?.length === 0)
    ? 'Confirm that you want to fetch it instead.'
    : 'If the bank gets it twice, sellers are paid twice. Confirm that you need it again.'
  const message = `${fetchesText(runId, fetches)} ${risk}`
  return new AppError('PAYOUT_REFUSED', {
    message,
    details: { lastFetch: fetches[0]?.serial ?? 0 },
  })
}

type Tries = {
  /** The files that an earlier try of this request has stored. */
  readonly own: readonly string[]
  readonly fetches: readonly body.FetchBody[]
  readonly replaces: string | undefined
}

/** A repeated request sees the payouts as its first try did, and so plans the same files. */
function beforeFirstTry(
  payouts: readonly FiledPayout[],
  { own, fetches, replaces }: Tries,
): FiledPayout[] {
  const made = own.filter((name) => !fetches.some(({ files }) => files?.includes(name)))
  return payouts.map((payout) =>
    made.includes(payout.file ?? '') ? { ...payout, inFile: replaces ?? null } : payout,
  )
}

/** Whoever has stolen a seller's password changes the bank account. */
function doubtAbout(
  { bank, madeAtMs }: Payout__Output,
  { bank: present, obstacle }: Balance__Output,
): body.BankWarningBody['why'] | undefined {
  if (obstacle === 'suspended') return obstacle
  if (bank === null || present === null) return undefined
  if (present.number !== bank.number || present.bankCode !== bank.bankCode)
    return 'changed_since_run'
  if (obstacle === 'bounced') return obstacle
  return bank.setAtMs > madeAtMs - RECENT_CHANGE_DAYS * DAY_MS ? 'recently_changed' : undefined
}

/** `payouts`: by seller. New accounts come last, because a first run has many. */
async function warningsAbout(
  call: OfficeCall,
  payouts: readonly Payout__Output[],
): Promise<body.BankWarningBody[]> {
  const balances = new Map<number, Balance__Output>()
  const found: (Omit<body.BankWarningBody, 'seller'> & { readonly sellerId: number })[] = []
  for (const payout of payouts) {
    const { id: payoutId, sellerId } = payout
    if (!balances.has(sellerId)) {
      const page = await readBalances(call, sellerId - 1)
      for (const balance of page.balances) balances.set(balance.sellerId, balance)
    }
    const balance = balances.get(sellerId)
    const why = balance && doubtAbout(payout, balance)
    if (why !== undefined) found.push({ payoutId, sellerId, why })
  }
  found.sort((a, b) => Number(a.why === 'recently_changed') - Number(b.why === 'recently_changed'))
  const nameOf = await lookUpNames(call, found.map(sellerOf))
  return found.map(({ sellerId, ...one }) => ({ ...one, seller: nameOf(sellerOf({ sellerId })) }))
}

export const fetchBankFile = define({
  route: 'POST /v1/payout-runs/{id}/file',
  summary: 'Fetch a file for the bank, with the open payouts of a run that are in no file yet',
  description:
    'If there are none, `lastFetch` fetches a file again. Only `replaces` puts a payout into a ' +
    'second file.',
  params: runKey,
  body: fileRequest,
  answer: body.bankFile,
  problems: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED', 'PAYOUTS_LOCKED'],
  run: (call, fields) => handOutBankFile(call, fields),
})
