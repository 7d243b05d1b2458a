/** Runs purchases with several owners at chosen moments. */
import { expect } from 'vitest'
import { alive } from '../scenario.ts'
import { run } from './run.ts'
import { type Cart, calm, type Scenario } from './scenario.ts'

export const cartOf = (items: readonly number[], more: Partial<Cart> = {}): Cart => ({
  market: 'sud',
  lines: items.map((item) => ({ item, quantity: 1 })),
  atMs: 100,
  isCardGood: true,
  diesAfter: [alive],
  ...more,
})

/** Runs each, expects no problem, and resolves with the endings that have occurred. */
export async function endingsOf(all: readonly Partial<Scenario>[]): Promise<string[]> {
  const seen = new Set<string>()
  for (const [seed, one] of all.entries()) {
    const { problems, endings } = await run({ ...calm, seed, ...one })
    expect(problems, JSON.stringify(one)).toEqual([])
    for (const ending of endings) seen.add(ending)
  }
  return [...seen].sort()
}
