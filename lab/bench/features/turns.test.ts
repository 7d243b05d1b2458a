import { expect, it } from 'vitest'
import { measured, once, type Row, type Side, timed } from './row.ts'
import { stage } from './turns.ts'

type Sizes = readonly ('large' | 'small')[]

async function measure(rows: (side: Side) => Row[], sizes: Sizes = ['large', 'small']) {
  const problems: string[] = []
  const sizeOf = (items: number) => ({ items, orders: 1, photos: 1 })
  const { signal } = new AbortController()
  const plan = { large: sizeOf(30), small: sizeOf(10), repeat: 2, loadMs: 1, basePort: 1 }
  const own = stage(sizes, async (side) => side, { own: { about: '', rows } })
  return { lines: await own.measure(['own'], { ...plan, signal, problems }), problems }
}

it('reports each figure for both sizes, with their ratio', async () => {
  const { lines, problems } = await measure(({ size }) => [
    { title: 'a call', measure: async () => size.items },
    measured('a load', async () => ({ 'calls/s': 3_000 / size.items })),
  ])
  expect(problems).toEqual([])
  expect(lines).toEqual([
    ['own', 'a call, ms', '30', '10', '3.00 (3.00 to 3.00)'],
    ['own', 'a load: calls/s', '100', '300', '0.33'],
  ])
})

it('gives the range of the runs after the warm-up, if there is only one size', async () => {
  const rates = [1, 300, 100]
  const load = { title: 'a load', measure: async () => ({ 'calls/s': rates.shift() ?? 0 }) }
  const { lines } = await measure(() => [load], ['large'])
  expect(lines).toEqual([['own', 'a load: calls/s', '200 (100 to 300)', '', '']])
})

it('gives no time for a call that has not done its work, and goes on', async () => {
  const { lines, problems } = await measure(() => [
    timed(
      'a search',
      async () => [],
      ({ length }) => length > 0,
    ),
    once({ title: 'a backup', measure: async () => 5 }),
  ])
  expect(lines).toEqual([['own', 'a backup, ms', '5', '5', '1.00']])
  expect(problems).toEqual(Array(2).fill('Failed: own, a search. The work was not done: []'))
})
