import { describe, expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import type { PayoutKey } from '../../../common/ledger/payouts.ts'
import { silent } from '../../../platform/testing/log.ts'
import { fakeRecord } from '../audit-log.fixture.ts'
import { commandLineCall, type Office } from '../office.ts'
import { fetchBankFile, getRun } from './bank-file.ts'
import type { Move } from './fetches.ts'
import { cancelPayout, markRunPaid } from './marks.ts'
import { finishRun, makeRun } from './runs.ts'

type NewFetch = { serial: number; lastFetch: number; files: string[]; moves: Move[] }

const outage = (): never => {
  throw new AppError('UNAVAILABLE')
}

/** Two groups with two sellers each, who have 1.00 available. A step of a run looks at one. */
function newMarket({ currency = 'KWD', currencyDecimals = 3 } = {}) {
  const config = { currency, currencyDecimals }
  const bank = { holder: 'Ada', number: 'AB12', bankCode: '', setAtMs: 0 }
  const payouts: { id: string; runId: string; sellerId: number; file?: string }[] = []
  const stepsOf = new Map<string, number[]>()
  const market = {
    stepsUntilCrash: Infinity,
    payouts,
    isLocked: false,
    balances: [] as object[],
    beforeNote: async (_group: number): Promise<unknown> => undefined,
    beforeMark: async (): Promise<unknown> => outage(),
  }
  const fetches = [0, 1].map(() => new Map<number, object>())
  function refuseIfFetched(group: number, lastFetch: number, own = 0): void {
    const later = [...(fetches[group]?.keys() ?? [])].find((one) => one > lastFetch && one !== own)
    if (later) throw new AppError('PAYOUT_REFUSED', { details: { lastFetch: later } })
  }
  const productGroups = [0, 1].map((group) => ({
    listUnsortedMoney: async () => ({ items: [] }),
    async noteFetch({ serial, lastFetch, files, moves }: NewFetch) {
      await market.beforeNote(group)
      refuseIfFetched(group, lastFetch, serial)
      fetches[group]?.set(serial, { serial, operator: '', atMs: 0, files })
      for (const { sellerId, to } of moves) {
        const payout = payouts.find((one) => one.sellerId === sellerId)
        if (payout && Number(sellerId > 2) === group) payout.file = to
      }
    },
    async advanceRun({ runId }: { runId: string }) {
      if (market.stepsUntilCrash <= 0) outage()
      market.stepsUntilCrash -= 1
      const steps = stepsOf.get(runId) ?? [0, 0]
      const step = Math.min((steps[group] ?? 0) + 1, 2)
      stepsOf.set(runId, steps.with(group, step))
      const sellerId = 2 * group + step
      if (payouts.every((one) => one.sellerId !== sellerId)) {
        payouts.push({ id: `${runId}-${sellerId}`, runId, sellerId })
      }
      return { isComplete: step === 2 }
    },
  }))
  const of = (runId: string) => payouts.filter((one) => one.runId === runId)
  const runOf = (id: string) => ({
    id,
    fetches: [...(fetches[0]?.values() ?? [])],
    madeAtMs: 0,
    groups: 2,
    minimum: 1,
    isBeforeRestore: false,
    isComplete: stepsOf.get(id)?.every((step) => step === 2),
    counts: [{ state: 'open', payouts: of(id).length, amount: 100 * of(id).length }],
  })
  const products = {
    getLedgerSums: async () => ({ isLocked: market.isLocked }),
    listBalances: async () => ({ balances: market.balances, hasMore: false }),
    listRuns: async ({ runIds }: { runIds: string[] }) => ({
      runs: runIds.filter((id) => stepsOf.has(id)).map(runOf),
    }),
    listPayouts: async ({ runId, sellerId }: Partial<PayoutKey> & { runId: string }) => ({
      payouts: of(runId)
        .filter((one) => one.sellerId === (sellerId ?? one.sellerId))
        .map((one) => ({ ...one, state: 'open', bank, amount: 100, madeAtMs: 0 })),
      nextCursor: '',
    }),
    async markPayout({ sellerId, lastFetch }: PayoutKey & { lastFetch: number }) {
      await market.beforeMark()
      refuseIfFetched(sellerId > 2 ? 1 : 0, lastFetch)
      return outage()
    },
  }
  const office = { customers: fakeRecord(), products, productGroups, config, logger: silent }
  return {
    market,
    bank,
    record: office.customers,
    newCall: () => commandLineCall(office as unknown as Office),
  }
}

describe.each([1, 2, 3])('a run that is interrupted after %i of 4 steps', (steps) => {
  async function interrupted() {
    const { market, newCall } = newMarket()
    const call = newCall()
    market.stepsUntilCrash = steps
    await expect(makeRun.perform(call)).rejects.toMatchObject({ definite: false })
    market.stepsUntilCrash = Infinity
    return { market, newCall, call, id: market.payouts[0]?.runId ?? '' }
  }

  it('has no file and cannot be paid, until somebody finishes it [M11]', async () => {
    const { newCall, id } = await interrupted()
    await expect(fetchBankFile.perform(newCall(), { id })).rejects.toThrow('Finish it first')
    await expect(markRunPaid.perform(newCall(), { id, reference: 'A' })).rejects.toThrow(
      'was interrupted',
    )
    expect((await finishRun.perform(newCall(), { id })).run.isComplete).toBe(true)
    const { text } = await fetchBankFile.perform(newCall(), { id })
    expect(text.split('\r\n').slice(1, -1)).toEqual(
      [1, 2, 3, 4].map((seller) => `${id}-${seller},Ada,AB12,,0.100,KWD`),
    )
  })

  it('is finished by a repeat of its request [M11]', async () => {
    const { call, id } = await interrupted()
    expect((await makeRun.perform(call)).run).toMatchObject({
      id,
      isComplete: true,
      total: { payouts: 4 },
    })
  })
})

it('no group begins a run while any is locked [M13]', async () => {
  const { market, newCall } = newMarket()
  market.isLocked = true
  await expect(makeRun.perform(newCall())).rejects.toMatchObject({ code: 'PAYOUTS_LOCKED' })
  expect(market.payouts).toEqual([])
})

it('no file has a payout whose cancellation may still take effect [M11]', async () => {
  const { newCall } = newMarket()
  const { id } = (await makeRun.perform(newCall())).run
  await expect(cancelPayout.perform(newCall(), { id: `${id}-2`, reason: 'No.' })).rejects.toThrow()
  await expect(fetchBankFile.perform(newCall(), { id })).rejects.toThrow(
    `begun to cancel payout ${id}-2`,
  )
})

it('a fetch counts even if the record has lost it [M11]', async () => {
  const { newCall, record } = newMarket()
  const { id } = (await makeRun.perform(newCall())).run
  await fetchBankFile.perform(newCall(), { id })
  record.lose()
  await expect(fetchBankFile.perform(newCall(), { id })).rejects.toThrow('was fetched')
  await expect(cancelPayout.perform(newCall(), { id: `${id}-4`, reason: 'No.' })).rejects.toThrow(
    'was fetched',
  )
})

it.each([false, true])(
  "a cancellation is refused by a fetch that overtakes it, in the seller's group: unsent %s [M11]",
  async (isUnsent) => {
    const { market, newCall, record } = newMarket()
    const { id } = (await makeRun.perform(newCall())).run
    market.beforeMark = () => {
      record.lose()
      return fetchBankFile.perform(newCall(), { id })
    }
    const cancelling = cancelPayout.perform(newCall(), { id: `${id}-4`, reason: 'No.', isUnsent })
    await expect(cancelling).rejects.toMatchObject({ details: { mayBeSent: true } })
  },
)

it('the file lacks a payout that is cancelled before its group hears of the fetch [M11]', async () => {
  const { market, newCall } = newMarket()
  const { id } = (await makeRun.perform(newCall())).run
  market.beforeNote = async (group) => group === 1 && market.payouts.pop()
  expect(await fetchBankFile.perform(newCall(), { id })).toMatchObject({ payouts: 3 })
})

it('a repeated fetch is refused if somebody else has fetched the file since [M11]', async () => {
  const { newCall } = newMarket()
  const { id } = (await makeRun.perform(newCall())).run
  const first = newCall()
  expect(await fetchBankFile.perform(first, { id })).toEqual(
    await fetchBankFile.perform(first, { id }),
  )
  const [fetched] = (await getRun.perform(newCall(), { id })).fetches
  await fetchBankFile.perform(newCall(), { id, lastFetch: fetched?.serial })
  await expect(fetchBankFile.perform(first, { id })).rejects.toThrow('was fetched')
  expect((await getRun.perform(newCall(), { id })).fetches).toHaveLength(2)
})

describe('a SEPA file', () => {
  const sepa = { holder: 'Riverside', iban: 'DE89 3704 0044 0532 0130 00' }

  it('counts as a fetch, unless it is refused [M11]', async () => {
    const { bank, newCall } = newMarket({ currency: 'EUR', currencyDecimals: 2 })
    const { id } = (await makeRun.perform(newCall())).run
    await expect(fetchBankFile.perform(newCall(), { id, sepa })).rejects.toThrow(
      'SEPA can pay none',
    )
    bank.number = 'NL91ABNA0417164300'
    const mistyped = { sepa: { ...sepa, iban: 'DF89370400440532013000' } }
    await expect(fetchBankFile.perform(newCall(), { id, ...mistyped })).rejects.toThrow(
      'not a valid IBAN',
    )
    const swiss = { sepa: { ...sepa, iban: 'CH9300762011623852957' } }
    await expect(fetchBankFile.perform(newCall(), { id, ...swiss })).rejects.toThrow(
      'outside the EEA',
    )
    const file = await fetchBankFile.perform(newCall(), { id, sepa })
    expect(file).toMatchObject({ name: `payouts-${id}.xml`, payouts: 4, rest: null })
    await expect(fetchBankFile.perform(newCall(), { id })).rejects.toThrow('was fetched')
    await expect(fetchBankFile.perform(newCall(), { id, sepa })).rejects.toThrow('was fetched')
    await expect(cancelPayout.perform(newCall(), { id: `${id}-1`, reason: 'No.' })).rejects.toThrow(
      'twice',
    )
  })

  it('is only for euros', async () => {
    const { newCall } = newMarket()
    const { id } = (await makeRun.perform(newCall())).run
    await expect(fetchBankFile.perform(newCall(), { id, sepa })).rejects.toThrow(
      'only in EUR, not in KWD',
    )
  })
})

it('the file warns of sellers who were suspended, or have bounced, since the run', async () => {
  const { market, bank, newCall } = newMarket()
  const { id } = (await makeRun.perform(newCall())).run
  market.balances = ['', 'suspended', 'bounced'].map((obstacle, place) => {
    return { sellerId: place + 1, bank, obstacle }
  })
  expect((await fetchBankFile.perform(newCall(), { id })).warnings).toMatchObject([
    { payoutId: `${id}-2`, why: 'suspended' },
    { payoutId: `${id}-3`, why: 'bounced' },
    { payoutId: `${id}-1`, why: 'recently_changed' },
  ])
})
