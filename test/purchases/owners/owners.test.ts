/** Purchases that span products groups and marketplaces, over the real code: see world.ts. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { alive } from '../scenario.ts'
import { bugs } from './bugs.ts'
import { run } from './run.ts'
import { type Cart, calm, names, type Outage, type Scenario, scenarios } from './scenario.ts'

const cartOf = (items: readonly number[], more: Partial<Cart> = {}): Cart => ({
  market: 'sud',
  lines: items.map((item) => ({ item, quantity: 1 })),
  atMs: 100,
  isCardGood: true,
  diesAfter: [alive],
  ...more,
})
const twoGroups = [0, 1]
const allOwners = [0, 1, 2, 3, 4]

/** Runs each, expects no problem, and resolves with the endings that have occurred. */
async function endingsOf(all: readonly Partial<Scenario>[]): Promise<string[]> {
  const seen = new Set<string>()
  for (const [seed, one] of all.entries()) {
    const { problems, endings } = await run({ ...calm, seed, ...one })
    expect(problems, JSON.stringify(one)).toEqual([])
    for (const ending of endings) seen.add(ending)
  }
  return [...seen].sort()
}

const steps = (count: number, stepMs = 1) =>
  Array.from({ length: count }, (_, n) => (n + 1) * stepMs)

describe('purchases with several owners', () => {
  it('keep the rules, whatever dies, lies or arrives late [H4, H5, U3, U4, U5, U6, U8, U9, U10, U11]', async () => {
    await fc.assert(
      fc.asyncProperty(scenarios, async (scenario) => {
        expect((await run(scenario)).problems).toEqual([])
      }),
      { numRuns: Number(process.env.PURCHASE_RUNS ?? 80), endOnFailure: true },
    )
  })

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

  it.each([
    ['price', 'PARTNER_UNAVAILABLE'],
    ['units', 'PARTNER_UNAVAILABLE'],
    ['signature', 'PARTNER_UNAVAILABLE'],
    ['delivery', 'refunded'],
    ['stock', 'OUT_OF_STOCK'],
  ] as const)(
    'cost the buyer nothing if a partner lies about its %s [U7, U8, U10]',
    async (lie, ending) => {
      const carts = [cartOf([0], { lines: [{ item: 2, quantity: lie === 'stock' ? 6 : 1 }] })]
      expect(await endingsOf([{ lie, carts }])).toEqual([ending])
    },
  )

  it('are refunded if their hold was revoked while they were charged [U10]', async () => {
    const all = steps(14, 30).map((atMs) => ({
      carts: [cartOf(allOwners)],
      revokeAtMs: 100 + atMs,
    }))
    expect(await endingsOf(all)).toEqual(expect.arrayContaining(['completed', 'refunded']))
  })
})

describe('the property test finds each planted bug, and replays it', () => {
  it.each(Object.entries(bugs))('%s', async (_, bug) => {
    const property = fc.asyncProperty(
      scenarios.map((one) => ({ ...one, ...bug.given })),
      async (one) => (await run(one, bug)).problems.length === 0,
    )
    const found = await fc.check(property, { seed: 1, numRuns: 300, endOnFailure: true })
    const [scenario] = found.counterexample ?? []
    if (scenario === undefined) throw new Error('It was not found within 300 runs')
    expect((await run(scenario, bug)).problems).not.toEqual([])
    // Without the bug the same scenario passes, so it was the bug that was found.
    expect((await run(scenario)).problems).toEqual([])
  })
})
