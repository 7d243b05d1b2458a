/** Dates and deadlines of a products group whose clock was a year ahead for a moment. */
import { expect, it } from 'vitest'
import { DAY_MS } from '../../../common/time.ts'
import { datesAfter } from '../postgres/future-dates.ts'
import { bank, type Group, HOLD_MS } from './group.ts'

const YEAR_MS = 365 * DAY_MS
const otherBank = { ...bank, number: 'DE02120300000000202051' }

/** Begins a holding time, and the wait after a change of the bank account. */
async function beginWaits(group: Group, sellerId: number): Promise<void> {
  await (await group.sell({ sellerId })).ship()
  await group.calls.setBankAccount({ sellerId, bank })
  await group.calls.setBankAccount({ sellerId, bank: otherBank })
}

const mistakes = {
  'is set': (group: Group) => group.setClock(YEAR_MS),
  'is wrong at a start': (group: Group) => group.pass(YEAR_MS, YEAR_MS),
}

export function clockTests(open: (options?: object) => Promise<Group>): void {
  it.each(Object.entries(mistakes))(
    'that %s, all dates are real, and lists keep their order',
    async (_, goWrong) => {
      const group = await open()
      const { calls, sell, pass, nowMs } = group
      const first = await sell()
      await goWrong(group)
      const second = await sell()
      await second.ship()
      const orderReturn = { orderId: second.own.orderId, buyerId: 4, lines: second.units(1) }
      await group.apply({ type: 'requestReturn', ...orderReturn, reason: 'Cracked' })
      await second.refund(1)
      await group.owe(7, 900)
      await calls.advanceRun({ runId: 'RUN0000001', groups: 1, minimum: 1 })
      await pass(20_000)
      const groupTimeMs = group.groupTimeMs()
      expect(await datesAfter(group.client, nowMs() - YEAR_MS + 4 * DAY_MS)).not.toEqual([])

      await group.setClock(-YEAR_MS)
      await pass(5_000)
      const third = await sell()
      await group.owe(8, 100)
      await calls.advanceRun({ runId: 'RUN0000002', groups: 1, minimum: 1 })
      expect(group.groupTimeMs()).toBe(groupTimeMs + 5_000)
      expect(await datesAfter(group.client, nowMs() + 4 * DAY_MS)).toEqual([])
      expect(JSON.stringify(await third.receipt())).toContain(`"issuedAtMs":${nowMs()}`)
      const entries = await group.entries()
      expect(entries.map(({ id }) => id)).toEqual(entries.map(({ id }) => id).sort((a, b) => a - b))
      expect(entries.at(-1)).toMatchObject({ atMs: nowMs(), totals: await group.totals() })
      const { rows } = await group.client.query(
        'SELECT id FROM state.seller_orders ORDER BY placed_at_ms, id',
      )
      expect(rows.map(({ id }) => id)).toEqual([first, second, third].map(({ own }) => own.orderId))
    },
  )

  it.each(Object.entries(mistakes))(
    'that %s, money waits as long as it should',
    async (_, goWrong) => {
      const group = await open()
      const { calls, pass, nowMs } = group
      const beganAtMs = nowMs()
      await beginWaits(group, 7)
      await goWrong(group)
      await beginWaits(group, 8)
      await group.setClock(-YEAR_MS)
      await beginWaits(group, 9)
      for (const sellerId of [7, 8, 9]) {
        expect((await calls.getBalance({ sellerId })).waitsUntilMs).toBe(beganAtMs + 3 * DAY_MS)
      }
      const pending = async () => [
        (await group.totals(8))?.pending,
        (await group.totals(9))?.pending,
      ]
      await pass(HOLD_MS - 1)
      expect(await pending()).toEqual([899, 899])
      await pass(1)
      expect(await pending()).toEqual([0, 0])
      expect([nowMs(), (await group.totals(7))?.pending]).toEqual([beganAtMs + HOLD_MS, 0])
    },
  )

  it('no seller is reminded of an order that only looked late', async () => {
    const { sell, setClock, pass, client } = await open()
    await sell()
    const reminded = async () =>
      (await client.query('SELECT FROM state.seller_orders WHERE reminded_at_ms > 0')).rowCount
    await setClock(YEAR_MS)
    await pass(20_000)
    await setClock(-YEAR_MS)
    await pass(20_000)
    expect(await reminded()).toBe(0)
    await pass(30 * DAY_MS, DAY_MS)
    expect(await reminded()).toBe(1)
  })

  it('a group of the latest release keeps its rows until its upgrade, and is right then', async () => {
    const group = await open({ version: 24 })
    await group.setClock(YEAR_MS)
    await group.setClock(-YEAR_MS)
    await (await group.sell()).ship()
    expect((await group.entries()).at(-1)?.atMs).toBe(group.nowMs() + YEAR_MS)
    expect((await group.client.query('SELECT FROM state.group_date')).rowCount).toBe(0)
    await group.upgrade()
    expect(await datesAfter(group.client, group.nowMs() + DAY_MS)).toEqual([])
    await group.pass(HOLD_MS)
    expect(await group.totals()).toMatchObject({ pending: 0, available: 899 })
  })
}
