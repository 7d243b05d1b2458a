/** Which answers with an Age are too old. */
import { expect, it } from 'vitest'
import { checkAges, type Look } from './ages.ts'

/** Made at 1 s. Its price is 2 since 10 s, and 3 is under way since 20 s. */
const item = {
  id: '4-1',
  writes: [
    { invokedAtMs: 900, returnedAtMs: 1_000 },
    { invokedAtMs: 9_900, returnedAtMs: 10_000 },
    { invokedAtMs: 20_000, returnedAtMs: Infinity },
  ],
}
const look = (invokedAtMs: number, price: number, ageSeconds: number, tookMs = 10): Look => ({
  item,
  price,
  ageSeconds,
  maxStaleSeconds: 30,
  invokedAtMs,
  returnedAtMs: invokedAtMs + tookMs,
})
const found = (one: Look, slowClocks: Parameters<typeof checkAges>[1] = []) =>
  checkAges([one], slowClocks).findings.map(({ text }) => text)

it.each([
  ['a current answer', look(15_000, 2, 0)],
  ['an outdated one that says so', look(12_900, 1, 3)],
  ['one that was long on its way', look(12_900, 1, 3, 5_000)],
  ['one that passed the limit while it was made', look(39_900, 1, 32, 1_500)],
  ['one from before the item was made', look(2_500, 0, 2)],
  ['a write that is under way', look(21_000, 3, 0)],
  ['its absence', look(29_000, 2, 0)],
])('accepts %s', (_, one) => {
  expect(found(one)).toEqual([])
})

it.each([
  ['is older than its Age says', look(13_100, 1, 3)],
  ['is older than its Age says', look(10_100, 1, 0)],
  ['is older than its Age says', look(3_100, 0, 2)],
  ['is older than was asked for', look(35_000, 1, 32)],
  ['is older than was asked for', look(40_100, 1, 32, 1_500)],
  ['is older than was asked for', look(15_000, 2, Number.NaN)],
  ['has a price that nobody had set', look(15_000, 3, 0)],
])('finds an answer that %s', (text, one) => {
  expect(found(one)).toEqual([`An answer about item 4-1 ${text}.`])
})

it('shows the write that an answer lacks', () => {
  expect(checkAges([look(13_100, 1, 3)], []).findings[0]?.history).toEqual([
    { fromMs: 9_900, untilMs: 10_000, text: 'set the price 2 → done' },
    { fromMs: 13_100, untilMs: 13_110, text: 'look, max-stale=30 → 1, Age 3' },
  ])
})

it('does not count the time in which a clock ran slowly, and excuses nothing else', () => {
  const slow = [{ fromMs: 11_000, recoveredMs: 14_500 }]
  expect(found(look(16_000, 1, 3), slow)).toEqual([])
  expect(found(look(17_500, 1, 3), slow)).toHaveLength(1)
  expect(found(look(19_000, 1, 3), slow)).toHaveLength(1)
  expect(found(look(10_500, 1, 0), slow)).toHaveLength(1)
})

it('lets a fast clock count the time of the request twice', () => {
  const [slowly, fast] = [look(39_900, 2, 34, 2_000), [{ fromMs: 39_000, recoveredMs: 45_000 }]]
  const unchanged = { ...slowly, item: { ...item, writes: item.writes.slice(0, 2) } }
  expect(checkAges([unchanged], [], fast).findings).toEqual([])
  expect(checkAges([unchanged], []).findings).toHaveLength(1)
  expect(checkAges([{ ...unchanged, ageSeconds: 35 }], [], fast).findings).toHaveLength(1)
})
