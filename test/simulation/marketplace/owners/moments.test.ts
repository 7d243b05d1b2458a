/** Purchases with several owners: one timing of a fault or a race after another. */
import { describe, expect, it } from 'vitest'
import { alive } from '../scenario.ts'
import { stalls } from '../takeover.ts'
import { cartOf, endingsOf } from './moments.ts'
import { run } from './run.ts'
import { calm, names, type Outage } from './scenario.ts'

const twoGroups = [0, 1]
const allOwners = [0, 1, 2, 3, 4]

const steps = (count: number, stepMs = 1) =>
  Array.from({ length: count }, (_, n) => (n + 1) * stepMs)

describe('purchases with several owners', () => {
  it('end everywhere when the server of the buyer dies, at whatever point [U5]', async () => {
    const all = steps(34).flatMap((point) =>
      [true, false].map((isCardGood) => ({
        carts: [cartOf(allOwners, { isCardGood, diesAfter: [point] })],
      })),
    )
    expect(await endingsOf(all)).toEqual([
      'PAYMENT_DECLINED',
      'PURCHASE_ABANDONED',
      'completed',
      'never opened',
    ])
  })

  it('are bought once if a repeat takes over from a slow server, at whatever call [P4, U5]', async () => {
    for (const stall of stalls(14, [1_700, 3_000])) {
      const carts = [cartOf(allOwners, { diesAfter: [alive, alive], stall })]
      const { problems, endings, tookMs } = await run({ ...calm, seed: stall.atCall, carts })
      expect([problems, endings], JSON.stringify(stall)).toEqual([[], ['completed']])
      expect(tookMs[0]).toBeLessThan(2_800)
    }
  })

  it('buy all lines or none when a group is without a leader, from whatever moment [H4]', async () => {
    const all = steps(12, 25).flatMap((atMs) =>
      (['products', 'products2'] as const).map((part) => ({
        carts: [cartOf(twoGroups)],
        outages: [{ market: 'sud' as const, part, fromMs: 75 + atMs, forMs: 1_000 }],
      })),
    )
    expect(await endingsOf(all)).toEqual(['completed'])
  })

  it('are refused or completed when a partner goes down, and never wait for its return [U5]', async () => {
    const seen = new Set<string>()
    for (const atMs of steps(16, 25)) {
      const outages: Outage[] = [{ market: 'nord', part: 'all', fromMs: 75 + atMs, forMs: 19_000 }]
      const { problems, endings, tookMs } = await run({
        ...calm,
        seed: atMs,
        carts: [cartOf(allOwners)],
        outages,
      })
      expect(problems).toEqual([])
      expect(tookMs[0]).toBeLessThan(endings[0] === 'completed' ? 1_000 : 6_000)
      seen.add(endings.join())
    }
    expect([...seen].sort()).toEqual(['PARTNER_UNAVAILABLE', 'completed'])
  })

  it('are refunded if their hold was revoked while they were charged [U10]', async () => {
    const all = steps(14, 30).map((atMs) => ({
      carts: [cartOf(allOwners)],
      revokeAtMs: 100 + atMs,
    }))
    expect(await endingsOf(all)).toEqual(expect.arrayContaining(['completed', 'refunded']))
  })

  it('sell the last two units to two of ten buyers at three marketplaces [U3]', async () => {
    const carts = steps(10).map((n) => cartOf([2], { market: names[n % 3] ?? 'sud' }))
    const items = calm.items.map((item) => ({ ...item, quantity: 2 }))
    for (const seed of steps(5)) {
      const { problems, endings } = await run({ ...calm, seed, carts, items })
      expect(problems).toEqual([])
      expect(endings.toSorted()).toEqual([
        ...Array(8).fill('OUT_OF_STOCK'),
        'completed',
        'completed',
      ])
    }
  })
})
