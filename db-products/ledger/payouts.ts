/**
 * The commands about payouts: hold, then settle. A run moves what is available into payouts, in the
 * command that reads the balance. So no two runs can have the same money. The operator then says
 * what the bank has done with each.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { addAmounts, NOTE_LENGTH_MAX } from '../../common/ledger/entries.ts'
import {
  bankFilePattern,
  MOVES_MAX,
  payoutIdOf,
  type PayoutObstacle,
  type PayoutState,
  payoutTransitions,
  runIdPattern,
} from '../../common/ledger/payouts.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { SLOTS } from '../../common/product-groups.ts'
import { NAME_LENGTH_MAX } from '../../common/unicode.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { command, type Rows } from '../declare.ts'
import * as field from '../fields.ts'
import type { Payout__Output, PayoutReply__Output } from '../gen/index.ts'
import { stateOfSeller } from '../items/hidden.ts'
import { type PayeeRow, payees, standings } from '../sellers/tables.ts'
import { book, findPayee } from './book.ts'
import { endFetch, movePayouts, noteFetch, refuseIfFetched } from './fetches.ts'
import { doubtfulSellersSql, isLive } from './live.ts'
import { changedReply } from './payees.ts'
import { lockCounter, seriesCounter } from './restored.ts'
import {
  type BalanceRow,
  balances,
  entries,
  type EntryRow,
  type PayoutRow,
  payouts,
  type RunRow,
  runs,
} from './tables.ts'

export const runId = z.string().regex(runIdPattern)
const ofPayout = z.object({ runId, sellerId: field.accountId })
const note = field.textOrNone(NOTE_LENGTH_MAX)

/** 0: none. */
const fetchSerial = integer(0, Number.MAX_SAFE_INTEGER)

const fileName = z.string().regex(bankFilePattern)
const fileOrNone = fileName.or(z.literal(''))
const move = z.object({ sellerId: field.accountId, from: fileOrNone, to: fileOrNone })

const newRun = z.object({ runId, groups: integer(1, SLOTS), minimum: integer(1, AMOUNT_MAX) })
const marking = ofPayout
  .extend({
    state: z.enum(['paid', 'bounced', 'cancelled']),
    note,
    lastFetch: fetchSerial.optional(),
    file: fileOrNone.optional(),
  })
  .refine(({ state, note }) => state !== 'paid' || note !== '', {
    path: ['note'],
    error: 'must have the reference of the bank',
  })
const newFetch = z.object({
  runId,
  serial: integer(1, Number.MAX_SAFE_INTEGER),
  operator: field.textOrNone(NAME_LENGTH_MAX),
  lastFetch: fetchSerial,
  // Log entries of 0.5.0 and earlier lack the fields below.
  files: z.array(fileName).max(2).optional(),
  moves: z.array(move).max(MOVES_MAX).optional(),
  stage: z.enum(['begun', 'finished', 'abandoned']).optional(),
  replaces: fileName.optional(),
})
const lostPayout = ofPayout.extend({ amount: integer(1, AMOUNT_MAX), reference: note })

export const payoutCalls = {
  advanceRun: command('advanceRun', {
    callers: onlyOperator,
    route: 'chosen',
    refusals: ['PAYOUTS_LOCKED', 'PAYOUT_REFUSED'],
    shape: newRun,
    apply: advanceRun,
    reply: ({ isComplete }) => ({ isComplete }),
  }),

  markPayout: command('markPayout', {
    mustApply: true,
    callers: onlyOperator,
    route: 'seller',
    refusals: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'],
    shape: marking,
    apply: markPayout,
    reply: payoutReply,
  }),

  /** Each group of the run is told before the file is read. So no cancellation slips between. */
  noteFetch: command('noteFetch', {
    callers: onlyOperator,
    route: 'chosen',
    refusals: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'],
    shape: newFetch.refine(
      (one) => !(one.moves?.length || one.stage) || Boolean(one.files?.length),
      {
        path: ['files'],
        error: 'must name the files of the moves or of the stage',
      },
    ),
    async apply(step, tables, atMs) {
      const { runId, serial, operator, lastFetch, files = [], moves = [], stage, replaces } = step
      if (stage === 'finished' || stage === 'abandoned') {
        return await endFetch(runId, { serial, lastFetch, stage }, tables)
      }
      const begun = stage && { stage, ...(replaces !== undefined && { replaces }) }
      const fetch = { serial, operator, atMs, ...(files.length > 0 && { files }), ...begun }
      const outcome = await noteFetch(runId, fetch, lastFetch, tables)
      if (outcome.ok) await movePayouts(runId, moves, tables)
      return outcome
    },
    reply: changedReply,
  }),

  enterPayout: command('enterPayout', {
    mustApply: true,
    callers: onlyOperator,
    route: 'seller',
    refusals: ['PAYOUT_REFUSED'],
    shape: lostPayout,
    apply: enterPayout,
    reply: payoutReply,
  }),

  unlockPayouts: command('unlockPayouts', {
    callers: onlyOperator,
    route: 'chosen',
    shape: z.object({}),
    async apply(_, tables) {
      tables.remove(counters, { name: lockCounter })
      return succeed({})
    },
    reply: changedReply,
  }),
}

export async function obstacleOf(
  payee: PayeeRow,
  rows: Rows,
  groupTimeMs: number,
): Promise<PayoutObstacle | undefined> {
  const state = await stateOfSeller(payee.seller_id, rows)
  if (state === 'suspended' || payee.is_withheld) return 'suspended'
  if (payee.bank === null) return 'no_bank_account'
  if (payee.has_bounced) return 'bounced'
  return (payee.waits_until_ms ?? 0) > groupTimeMs ? 'bank_changed' : undefined
}

const isLocked = async (tables: TableSession): Promise<boolean> =>
  (await lastNumber(lockCounter, tables)) > 0

/** Every other command waits meanwhile. */
const SELLERS_AT_ONCE = 200

export const balancesAfterSql =
  'SELECT * FROM state.balances WHERE seller_id > $1 ORDER BY seller_id LIMIT $2'

/** A run looks at each seller once, and gets no more payouts when it is complete. */
async function advanceRun(
  { runId: id, groups, minimum }: z.output<typeof newRun>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ readonly isComplete: boolean }>> {
  if (await isLocked(tables)) return refuse('PAYOUTS_LOCKED')
  const series = await lastNumber(seriesCounter, tables)
  const begun = { id, groups, minimum, after_seller_id: HOUSE_SELLER, series }
  const run = await findOrBegin(begun, tables, groupTimeMs)
  const { made_at_ms } = run
  if (run.after_seller_id === null) return succeed({ isComplete: true })
  if (run.series !== series) {
    return refuse('PAYOUT_REFUSED', {
      message: `Run ${id} is from before a restore. Make a new one.`,
    })
  }
  const { rows } = await tables.select(balancesAfterSql, [run.after_seller_id, SELLERS_AT_ONCE])
  const next = rows as BalanceRow[]
  await tables.prefetch(payees, next)
  await tables.prefetch(standings, next)
  await tables.prefetch(balances, next)
  const doubtful = await doubtfulAmong(next, tables)
  for (const { seller_id, totals } of next) {
    if (doubtful.has(seller_id)) continue
    const amount = Math.min(totals.available ?? 0, AMOUNT_MAX)
    const payee = await findPayee(seller_id, tables)
    if (amount < run.minimum || (await obstacleOf(payee, tables, groupTimeMs))) continue
    await open({ run_id: id, seller_id, amount, bank: payee.bank, made_at_ms }, tables)
  }
  const after_seller_id = next[SELLERS_AT_ONCE - 1]?.seller_id ?? null
  tables.put(runs, { ...run, after_seller_id })
  return succeed({ isComplete: after_seller_id === null })
}

/** Those whose real money may be mixed with test money. Before going live, all of it is a test. */
async function doubtfulAmong(some: BalanceRow[], tables: TableSession): Promise<Set<number>> {
  if (!(await isLive(tables))) return new Set()
  const { rows } = await tables.select(doubtfulSellersSql, [some.map((one) => one.seller_id)])
  return new Set((rows as Pick<BalanceRow, 'seller_id'>[]).map((one) => one.seller_id))
}

export const latestRun = 'latest run'

/** Runs are listed by their time, and group time moves in steps. So each gets a later one. */
async function findOrBegin(
  begun: Omit<RunRow, 'made_at_ms' | 'fetches'>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<RunRow> {
  const known = await tables.get(runs, { id: begun.id })
  if (known !== undefined) return known
  const made_at_ms = Math.max(groupTimeMs, (await lastNumber(latestRun, tables)) + 1)
  tables.put(counters, { name: latestRun, value: made_at_ms })
  const run = { ...begun, made_at_ms, fetches: null }
  tables.put(runs, run)
  return run
}

const idOf = ({ run_id, seller_id }: Pick<PayoutRow, 'run_id' | 'seller_id'>): string =>
  payoutIdOf({ runId: run_id, sellerId: seller_id })

/** Where the money of a payout is. */
const placeOf = {
  open: 'inTransit',
  paid: 'paidOut',
  bounced: 'available',
  cancelled: 'available',
} as const satisfies Record<PayoutState, string>

async function open(
  given: Pick<PayoutRow, 'run_id' | 'seller_id' | 'amount' | 'bank' | 'made_at_ms'>,
  tables: TableSession,
): Promise<PayoutRow> {
  const { seller_id, amount } = given
  const payout: PayoutRow = {
    ...given,
    state: 'open',
    reference: '',
    reason: '',
    marked_at_ms: null,
    file: null,
  }
  tables.put(payouts, payout)
  const change = { available: -amount, inTransit: amount }
  await book({ seller_id, kind: 'payout', reference: idOf(payout), change }, tables)
  return payout
}

type Mark = Pick<z.output<typeof marking>, 'state' | 'note'> & { readonly atMs: number }

async function mark(
  before: PayoutRow,
  { state, note, atMs }: Mark,
  tables: TableSession,
): Promise<PayoutRow> {
  const { seller_id, amount } = before
  const words = state === 'paid' ? { reference: note } : { reason: note }
  const payout = { ...before, ...words, state, marked_at_ms: atMs }
  tables.put(payouts, payout)
  const change = addAmounts({ [placeOf[state]]: amount }, { [placeOf[before.state]]: amount }, -1)
  await book({ seller_id, kind: state, reference: idOf(payout), note, change }, tables)
  return payout
}

/** It is marked as paid, but no bank has moved this money. So that goes back into the balance. */
export async function takeBackTestPayout(
  payout: PayoutRow,
  tables: TableSession,
  atMs: number,
): Promise<void> {
  if (payout.state !== 'paid') return
  const note = 'This payout was a test. No money was sent.'
  await mark(payout, { state: 'cancelled', note, atMs }, tables)
}

type Marked = { readonly payout: Omit<PayoutRow, 'bank' | 'file'>; readonly isChanged: boolean }

/**
 * It is a stored result, which must not outlast the bank account of a deleted seller. It lacks the
 * file, so that old log entries give the results of 0.5.0.
 */
const marked = ({ bank: _, file: __, ...payout }: PayoutRow, isChanged: boolean): Outcome<Marked> =>
  succeed({ payout, isChanged })

async function markPayout(
  { runId: run_id, sellerId: seller_id, state, note, lastFetch, file }: z.output<typeof marking>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<Marked>> {
  const id = idOf({ run_id, seller_id })
  const before = await tables.get(payouts, { run_id, seller_id })
  if (!before) return refuse('PAYOUT_NOT_FOUND', { message: `There is no payout ${id}.` })
  if (before.state === state) return marked(before, false)
  if (!payoutTransitions[before.state].includes(state)) {
    return refuse('PAYOUT_REFUSED', { message: `Payout ${id} is marked as ${before.state}.` })
  }
  if (lastFetch !== undefined) {
    const refusal = refuseIfFetched(
      (await tables.get(runs, { id: run_id }))?.fetches ?? [],
      lastFetch,
    )
    if (refusal !== undefined) return refusal
  }
  if (file !== undefined && file !== (before.file ?? '')) {
    const message = `Somebody has just changed which file has payout ${id}.`
    return refuse('PAYOUT_REFUSED', { message, details: { file: before.file ?? '' } })
  }
  const payee = await findPayee(seller_id, tables)
  // Otherwise the next run would pay to the same account again. An entered payout names none.
  const { number, bankCode } = before.bank ?? payee.bank ?? {}
  const isSameAccount = payee.bank?.number === number && payee.bank?.bankCode === bankCode
  if (state === 'bounced' && isSameAccount) tables.put(payees, { ...payee, has_bounced: true })
  if (state !== 'cancelled') {
    const cause = { kind: state === 'paid' ? 'payout' : 'bounce', about: id } as const
    await writeMail({ role: 'seller', id: seller_id }, cause, tables, atMs)
  }
  if (state !== 'paid') await clearEntryOf(before, tables)
  return marked(await mark(before, { state, note, atMs }, tables), true)
}

const unclearEntrySql = `
  SELECT * FROM state.ledger WHERE mode = 'unclear' AND kind = 'payout' AND reference = $1`

/** The money of this payout is back in the balance, so it no longer matters whether it was real. */
async function clearEntryOf(payout: PayoutRow, tables: TableSession): Promise<void> {
  if (!(await isLive(tables))) return
  const { rows } = await tables.select(unclearEntrySql, [idOf(payout)])
  for (const entry of rows as EntryRow[]) tables.put(entries, { ...entry, mode: 'live' })
}

/** Its sales may be lost, too. Then the balance becomes negative. */
async function enterPayout(
  { runId: run_id, sellerId: seller_id, amount, reference }: z.output<typeof lostPayout>,
  tables: TableSession,
  atMs: number,
): Promise<Outcome<Marked>> {
  const known = await tables.get(payouts, { run_id, seller_id })
  const no = (message: string): Outcome<never> => refuse('PAYOUT_REFUSED', { message })
  if (known && known.amount !== amount) return no(`Payout ${idOf(known)} has another amount.`)
  if (known && known.state !== 'open') return marked(known, false)
  if (!(await isLocked(tables))) return no('Payouts can only be entered while they are locked.')
  const lost = { id: run_id, groups: 0, minimum: 1, after_seller_id: null, series: null }
  const { made_at_ms } = await findOrBegin(lost, tables, atMs)
  const payout =
    known ?? (await open({ run_id, seller_id, amount, bank: null, made_at_ms }, tables))
  return marked(await mark(payout, { state: 'paid', note: reference, atMs }, tables), true)
}

export function payoutMessage(payout: PayoutRow): Payout__Output {
  const { amount, state, bank, reference, reason, marked_at_ms: markedAtMs } = payout
  return {
    id: idOf(payout),
    runId: payout.run_id,
    sellerId: payout.seller_id,
    amount,
    state,
    bank,
    reference,
    reason,
    madeAtMs: payout.made_at_ms,
    ...(markedAtMs !== null && { markedAtMs }),
    ...(payout.file !== null && { file: payout.file }),
  }
}

function payoutReply({ payout, isChanged }: Marked, replayed: boolean): PayoutReply__Output {
  return { payout: payoutMessage({ ...payout, bank: null, file: null }), isChanged, replayed }
}
