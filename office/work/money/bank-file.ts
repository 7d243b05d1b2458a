/** Hands out the file for the bank. Whoever has it can pay, so nobody gets it unnoticed. */
import { AppError } from '../../../common/errors.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { Balance__Output, Payout__Output } from '../../../db-products/api.ts'
import type { BankFileBody, BankWarningBody, RunDetailBody } from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { RECENT_CHANGE_DAYS } from '../../api/money/words.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import { checked, type OfficeCall } from '../office.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { bankFilesOf, debtorOf } from './bank-formats.ts'
import {
  fetchesText,
  fetching,
  noteOfFetch,
  readCancelled,
  readFetches,
  storeFetch,
} from './fetches.ts'
import { requireClearRun } from './going-live.ts'
import { openPayouts } from './payouts.ts'
import { readRun, requireUnlocked, runBody } from './runs.ts'
import { readBalances } from './sums.ts'

const refusal = (message: string): AppError => new AppError('PAYOUT_REFUSED', { message })

/** By the id of the seller. */
async function readOpenPayouts(call: OfficeCall, runId: string): Promise<Payout__Output[]> {
  const all: Payout__Output[] = []
  for await (const page of openPayouts(call, runId)) all.push(...page)
  return all.sort((a, b) => a.sellerId - b.sellerId)
}

async function readPayable(call: OfficeCall, runId: string): Promise<Payout__Output[]> {
  const payouts = await readOpenPayouts(call, runId)
  if (payouts.length === 0) throw refusal(`Run ${runId} has no open payouts.`)
  return payouts
}

/** With what the operator should know before fetching its file. PAYOUT_NOT_FOUND. */
export async function getRun(call: OfficeCall, id: string): Promise<RunDetailBody> {
  const run = await readRun(call, id)
  const [fetches, warnings] = await Promise.all([
    readFetches(call, run),
    readOpenPayouts(call, run.id).then((payouts) => warningsAbout(call, payouts)),
  ])
  return { run: runBody(call, run), fetches, warnings }
}

/** The open payouts of a complete run. PAYOUT_NOT_FOUND, PAYOUT_REFUSED, PAYOUTS_LOCKED. */
export async function fetchBankFile(
  call: OfficeCall,
  runId: string,
  request: requests.FetchingRequest = {},
): Promise<BankFileBody> {
  const { lastFetch, sepa } = checked(requests.fetching, request)
  const debtor = debtorOf(call, sepa)
  const run = await readRun(call, runId)
  const { id } = run
  await requireUnlocked(call)
  if (run.isBeforeRestore) {
    throw refusal(`Run ${id} is from before a restore. The bank may have had its file already.`)
  }
  if (!run.isComplete) throw refusal(`Run ${id} was interrupted. Finish it first.`)
  await requireClearRun(call, id)
  const entry = { action: fetching, subject: `run ${id}`, note: noteOfFetch(lastFetch) }
  return await withAuditLog(call, entry, async ({ serial }) => {
    const [fetches, cancelled] = await Promise.all([
      readFetches(call, run, serial),
      readCancelled(call, run),
    ])
    const payouts = await readPayable(call, id)
    const [newest] = fetches
    if (newest !== undefined && newest.serial !== lastFetch) {
      const risk =
        'If the bank gets it twice, sellers are paid twice. Confirm that you need it again.'
      const message = `${fetchesText(id, fetches)} ${risk}`
      throw new AppError('PAYOUT_REFUSED', { message, details: { lastFetch: newest.serial } })
    }
    const doubtful = payouts.find((payout) => cancelled.has(payout.id))
    if (doubtful !== undefined) {
      throw refusal(`Somebody has begun to cancel payout ${doubtful.id}. Cancel it first.`)
    }
    // A file that cannot be written must not count as fetched.
    bankFilesOf(call, run, payouts, debtor)
    await storeFetch(call, run, { serial, lastFetch })
    return await finishing(`The file of run ${id} counts as fetched.`, async () => {
      // A cancellation may have come just before.
      const open = await readPayable(call, id)
      return { ...bankFilesOf(call, run, open, debtor), warnings: await warningsAbout(call, open) }
    })
  })
}

/** Whoever has stolen a seller's password changes the bank account. */
function doubtAbout(
  { bank, madeAtMs }: Payout__Output,
  { bank: present, obstacle }: Balance__Output,
): BankWarningBody['why'] | undefined {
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
): Promise<BankWarningBody[]> {
  const balances = new Map<number, Balance__Output>()
  const found: (Omit<BankWarningBody, 'seller'> & { readonly sellerId: number })[] = []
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
