/** The office's bank files, on two products groups. Each call is that of another request. */
import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { routeProducts } from '../../../db-products/groups/router.ts'
import { fakeRecord } from '../../../office/work/audit-log.fixture.ts'
import { withAuditLog } from '../../../office/work/audit-log.ts'
import { fetchBankFile, getRun } from '../../../office/work/money/bank-file.ts'
import { fetching } from '../../../office/work/money/fetches.ts'
import {
  cancelPayout,
  markPayoutBounced,
  markPayoutPaid,
  markRunPaid,
} from '../../../office/work/money/marks.ts'
import { listPayouts } from '../../../office/work/money/payouts.ts'
import { commandLineCall, type Office } from '../../../office/work/office.ts'
import { silent } from '../../../platform/testing/log.ts'
import { bank, type Group } from './group.ts'

const id = 'RUN0000001'
const [xml, csv, rest] = [`payouts-${id}.xml`, `payouts-${id}.csv`, `payouts-${id}-rest.csv`]
const second = (extension: string): string => `payouts-${id}-file2.${extension}`
const sepa = { holder: 'Riverside', iban: 'DE89370400440532013000' }
const reference = 'Transfer 1'
const outage = () => Promise.reject(new AppError('UNAVAILABLE'))
const swiss = { ...bank, number: 'CH9300762011623852957' }

/** What a gRPC message has for the fields that a caller leaves out. */
const unset = {
  isUnclear: false,
  referenceStart: '',
  runId: '',
  runIds: [],
  state: '',
  cursor: '',
  limit: 0,
}

const sellersIn = (text = ''): number[] => [
  ...new Set([...text.matchAll(/RUN0000001-(\d+)/g)].map(([, seller]) => Number(seller))),
]

export function fileTests(open: (options?: object) => Promise<Group>): void {
  /** Odd sellers are in the first group. SEPA cannot pay seller 4. */
  async function newRun(options = {}) {
    const groups = [await open(options), await open({ ...options, number: 2 })] as const
    const homeOf = (sellerId: number): Group => groups[sellerId % 2 ? 0 : 1]
    for (const sellerId of [1, 2, 3, 4]) {
      const { calls } = homeOf(sellerId)
      await calls.setBankAccount({ sellerId, bank: sellerId === 4 ? swiss : bank })
      await calls.adjustBalance({ sellerId, amount: sellerId * 1_001, note: 'The fair' })
    }
    for (const { calls } of groups) await calls.advanceRun({ runId: id, groups: 2, minimum: 1 })
    const hooks = { before: async (_call: string, _group: number): Promise<unknown> => undefined }
    const productGroups = groups.map(({ calls }, at) =>
      Object.fromEntries(
        Object.entries(calls).map(([name, one]) => [
          name,
          async (request: object) => {
            await hooks.before(name, at)
            return await inTurn(() => one({ ...unset, ...request } as never))
          },
        ]),
      ),
    )
    const products = {
      ...routeProducts(productGroups as never, async () => 1),
      markPayout: (request: { sellerId: number }) =>
        productGroups[request.sellerId % 2 ? 0 : 1]?.markPayout?.(request),
    }
    const config = { currency: 'EUR', currencyDecimals: 2, paymentProvider: 'mock' }
    const office = { config, logger: silent, customers: fakeRecord(), products, productGroups }
    const call = () => commandLineCall(office as unknown as Office)
    const listed = async () =>
      (await listPayouts.perform(call(), { runId: id })).items.sort(
        (a, b) => a.sellerId - b.sellerId,
      )
    return {
      groups,
      hooks,
      call,
      /** Runs `event` once, before the `step`th NoteFetch from now on. */
      atStep(step: number, event: () => Promise<unknown>): void {
        let steps = 0
        hooks.before = async (name) => name === 'noteFetch' && ++steps === step && event()
      },
      files: async () => (await listed()).map(({ file }) => file),
      lastFetch: async () => (await getRun.perform(call(), { id })).fetches[0]?.serial,
      async mailed(): Promise<number[]> {
        const text = "SELECT account_id FROM state.mails WHERE cause ->> 'kind' = 'payout'"
        const found = await Promise.all(groups.map(({ client }) => client.query(text)))
        return found.flatMap(({ rows }) => rows.map((row) => Number(row.account_id))).sort()
      },
    }
  }

  it('what SEPA leaves out stays open, and the next file has only that [M11]', async () => {
    const { call, files, mailed } = await newRun()
    const first = await fetchBankFile.perform(call(), { id, sepa, withoutRest: true })
    expect([first.name, sellersIn(first.text), first.rest]).toEqual([xml, [1, 2, 3], null])
    expect(await files()).toEqual([xml, xml, xml, null])
    expect(await getRun.perform(call(), { id })).toMatchObject({
      files: [{ name: xml, open: { payouts: 3, amount: { amount: 6_006 } } }],
      unfiled: {
        amount: { amount: 4_004 },
        reasons: [{ payoutId: `${id}-4`, why: 'outside_eea' }],
      },
    })
    const paid = await markRunPaid.perform(call(), { id, reference, withoutFile: true })
    expect([paid.marked, await mailed()]).toEqual([3, [1, 2, 3]])
    await expect(markPayoutPaid.perform(call(), { id: `${id}-4`, reference })).rejects.toThrow(
      'in no bank file',
    )

    const next = await fetchBankFile.perform(call(), { id })
    expect([next.name, sellersIn(next.text), next.amount.amount]).toEqual([
      second('csv'),
      [4],
      4_004,
    ])
    await expect(markRunPaid.perform(call(), { id, reference })).rejects.toThrow('Say which')
    const { run } = await markRunPaid.perform(call(), { id, reference, files: [next.name] })
    expect([run.counts.paid.amount.amount, await mailed()]).toEqual([10_010, [1, 2, 3, 4]])
  })

  it('the rest of a SEPA file is a file of its own, also when it is fetched again [M11]', async () => {
    const { call, files, lastFetch, mailed } = await newRun()
    const first = await fetchBankFile.perform(call(), { id, sepa })
    expect(await files()).toEqual([xml, xml, xml, rest])
    await expect(markRunPaid.perform(call(), { id, reference })).rejects.toThrow('Say which')
    await expect(fetchBankFile.perform(call(), { id })).rejects.toThrow(
      'Confirm that you need it again',
    )
    const copy = await fetchBankFile.perform(call(), { id, lastFetch: await lastFetch() })
    expect([copy.name, copy.text]).toEqual([rest, first.rest?.text])
    expect(await fetchBankFile.perform(call(), { id, sepa, lastFetch: await lastFetch() })).toEqual(
      first,
    )
    await markRunPaid.perform(call(), { id, reference, files: [xml] })
    expect(await mailed()).toEqual([1, 2, 3])
  })

  it('a payout gets into another format only if its file is replaced [M11]', async () => {
    const { call, files, lastFetch, mailed } = await newRun()
    await fetchBankFile.perform(call(), { id })
    for (const more of [{}, { file: csv }]) {
      const asSepa = fetchBankFile.perform(call(), {
        id,
        sepa,
        lastFetch: await lastFetch(),
        ...more,
      })
      await expect(asSepa).rejects.toThrow('could pay them twice')
    }
    await markPayoutBounced.perform(call(), { id: `${id}-1`, reason: 'The account is closed.' })
    const replacing = [call(), { id, sepa, withoutRest: true, replaces: csv }] as const
    const file = await fetchBankFile.perform(...replacing)
    expect([file.name, sellersIn(file.text)]).toEqual([second('xml'), [2, 3]])
    expect(file.text).toContain(`<MsgId>${id}-file2</MsgId>`)
    expect(await fetchBankFile.perform(...replacing)).toEqual(file)
    await expect(fetchBankFile.perform(call(), { id, replaces: csv })).rejects.toThrow(
      'No open payout',
    )
    expect(await files()).toEqual([csv, file.name, file.name, null])
    await markRunPaid.perform(call(), { id, reference, files: [csv] })
    expect(await mailed()).toEqual([])

    const cancel = (seller: number) =>
      cancelPayout.perform(call(), { id: `${id}-${seller}`, reason: 'No.' })
    await expect(cancel(2)).rejects.toThrow(`is in ${file.name}`)
    expect((await cancel(4)).isChanged).toBe(true)
  })

  it('a fetch that has reached only one group is finished by its repeat [M11]', async () => {
    const { call, files, hooks } = await newRun()
    hooks.before = async (name, group) => {
      if (name === 'noteFetch' && group === 1) throw new AppError('UNAVAILABLE')
    }
    const first = call()
    await expect(fetchBankFile.perform(first, { id })).rejects.toMatchObject({
      code: 'UNAVAILABLE',
    })
    hooks.before = async () => undefined
    expect(await files()).toEqual([null, null, null, null])
    expect(sellersIn((await fetchBankFile.perform(first, { id })).text)).toEqual([1, 2, 3, 4])
    expect(await files()).toEqual([csv, csv, csv, csv])
    await expect(fetchBankFile.perform(call(), { id })).rejects.toThrow('was fetched')
  })

  // The first two store the moves, and the third finishes the fetch.
  it.each([2, 3])('a fetch that fails at step %i has handed out no file [M11]', async (step) => {
    const { call, files, atStep, lastFetch, mailed } = await newRun()
    atStep(step, outage)
    const first = call()
    await expect(fetchBankFile.perform(first, { id })).rejects.toMatchObject({
      code: 'UNAVAILABLE',
    })
    expect(await getRun.perform(call(), { id })).toMatchObject({
      files: [],
      unfiled: { payouts: 4 },
      fetches: [{ files: [] }],
    })
    const paying = (more = {}) => markRunPaid.perform(call(), { id, reference, ...more })
    await expect(paying()).rejects.toThrow('is in a bank file')
    await expect(paying({ files: [csv] })).rejects.toThrow(`is in ${csv}`)
    await expect(markPayoutPaid.perform(call(), { id: `${id}-1`, reference })).rejects.toThrow(
      'in no bank',
    )

    await expect(fetchBankFile.perform(call(), { id })).rejects.toThrow('has not finished')
    const again = { sepa, withoutRest: true, lastFetch: await lastFetch() }
    const next = await fetchBankFile.perform(call(), { id, ...again })
    expect([next.name, sellersIn(next.text)]).toEqual([second('xml'), [1, 2, 3]])
    await expect(fetchBankFile.perform(first, { id })).rejects.toThrow('was fetched')
    expect(await files()).toEqual([next.name, next.name, next.name, null])
    expect([(await paying()).marked, await mailed()]).toEqual([3, [1, 2, 3]])
  })

  it.each([2, 3])('a fetch that is overtaken at step %i gets no file [M11]', async (step) => {
    const { call, atStep, lastFetch } = await newRun()
    let text = ''
    atStep(step, async () => {
      text = (await fetchBankFile.perform(call(), { id, lastFetch: await lastFetch() })).text
    })
    await expect(fetchBankFile.perform(call(), { id })).rejects.toMatchObject({
      code: 'PAYOUT_REFUSED',
    })
    expect(sellersIn(text)).toEqual([1, 2, 3, 4])
  })

  it('a fetch that finishes just before it is abandoned keeps its payouts [M11]', async () => {
    const { call, files, atStep, lastFetch } = await newRun()
    const [paused, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    atStep(3, () => {
      paused.resolve()
      return resumed.promise
    })
    const slow = fetchBankFile.perform(call(), { id })
    await paused.promise
    atStep(1, () => {
      resumed.resolve()
      return slow
    })
    const late = fetchBankFile.perform(call(), { id, lastFetch: await lastFetch() })
    await expect(late).rejects.toMatchObject({ code: 'PAYOUT_REFUSED' })
    expect([sellersIn((await slow).text), await files()]).toEqual([
      [1, 2, 3, 4],
      [csv, csv, csv, csv],
    ])
  })

  it('a fetch gets no file if a payout is cancelled before it finishes [M11]', async () => {
    const { call, atStep } = await newRun()
    atStep(3, () => cancelPayout.perform(call(), { id: `${id}-2`, reason: 'No.' }))
    await expect(fetchBankFile.perform(call(), { id })).rejects.toMatchObject({
      code: 'PAYOUT_REFUSED',
    })
    expect(sellersIn((await fetchBankFile.perform(call(), { id })).text)).toEqual([1, 3, 4])
  })

  it('a replacement that fails halfway leaves the payouts in the old file [M11]', async () => {
    const { call, files, atStep, lastFetch } = await newRun()
    const old = await fetchBankFile.perform(call(), { id })
    const replacing = () =>
      fetchBankFile.perform(call(), { id, sepa, withoutRest: true, replaces: csv })
    atStep(2, outage)
    await expect(replacing()).rejects.toMatchObject({ code: 'UNAVAILABLE' })
    expect(await files()).toEqual([csv, csv, csv, csv])
    await expect(fetchBankFile.perform(call(), { id })).rejects.toThrow(
      'Confirm that you need it again',
    )
    expect(await fetchBankFile.perform(call(), { id, lastFetch: await lastFetch() })).toEqual(old)
    const { name, text } = await replacing()
    expect([sellersIn(text), await files()]).toEqual([
      [1, 2, 3],
      [name, name, name, null],
    ])
  })

  it('a payout whose file is replaced meanwhile is not marked with the old one [M11]', async () => {
    const { call, hooks, mailed } = await newRun()
    await fetchBankFile.perform(call(), { id })
    let replacing: Promise<unknown> | undefined
    hooks.before = async (name) => {
      if (name !== 'markPayout') return
      replacing ??= fetchBankFile.perform(call(), { id, replaces: csv })
      await replacing
    }
    expect((await markRunPaid.perform(call(), { id, reference })).marked).toBe(0)
    expect(await mailed()).toEqual([])
  })

  it('after a restore, only the payouts of a known file are marked together [M11, M13]', async () => {
    const { call, groups, mailed } = await newRun()
    await fetchBankFile.perform(call(), { id, sepa, withoutRest: true })
    for (const group of groups) await group.restore()
    await markRunPaid.perform(call(), { id, reference })
    expect(await mailed()).toEqual([1, 2, 3])
  })

  it('a fetch of 0.5.0 counts as two files if SEPA would have left some out [M11]', async () => {
    const { call, files, groups, mailed } = await newRun({ version: 24 })
    await withAuditLog(call(), { action: fetching, subject: `run ${id}` }, async () => undefined)
    for (const group of groups) {
      await group.apply({ type: 'noteFetch', runId: id, serial: 1, operator: '', lastFetch: 0 })
      await group.upgrade()
    }
    const [main, left] = [`payouts-${id}`, `payouts-${id}-rest`]
    expect(await files()).toEqual([main, main, main, left])
    await expect(markRunPaid.perform(call(), { id, reference })).rejects.toThrow('Say which')
    await expect(fetchBankFile.perform(call(), { id, lastFetch: 1 })).rejects.toThrow(
      'pay them twice',
    )
    await markRunPaid.perform(call(), { id, reference, files: [main] })
    const file = await fetchBankFile.perform(call(), { id, replaces: left })
    expect([file.name, sellersIn(file.text), await mailed()]).toEqual([
      second('csv'),
      [4],
      [1, 2, 3],
    ])
  })
}

let turn: Promise<unknown> = Promise.resolve()

/** These groups have no log, so they take one call at a time. */
function inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
  const result = turn.then(work)
  turn = result.catch(() => undefined)
  return result
}
