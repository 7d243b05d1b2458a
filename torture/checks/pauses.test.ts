/** Which waiting of clients counts as a pause. */
import { expect, it } from 'vitest'
import { longestPauses, outagesOf, tooLong } from './pauses.ts'

const processes = [
  ...['products-0', 'products-1', 'products-2'].map((name) => ({
    name,
    group: 'products' as const,
  })),
  ...['buyer-0', 'buyer-1'].map((name) => ({ name, group: 'buyers' as const })),
]
const fault = (disturbs: readonly string[], fromMs: number, recoveredMs: number) => ({
  disturbs,
  fromMs,
  recoveredMs,
})

it('an outage lasts while a group lacks its majority, or has no server', () => {
  expect(
    outagesOf(
      [
        fault(['products-0'], 0, 100),
        fault(['products-0', 'buyer-0'], 10, 20),
        fault(['products-2'], 50, 70),
        fault(['buyer-0', 'buyer-1'], 200, 210),
      ],
      processes,
    ),
  ).toEqual([
    { fromMs: 50, untilMs: 70 },
    { fromMs: 200, untilMs: 210 },
  ])
})

it('each products group needs a majority of its own', () => {
  const second = processes.slice(0, 3).map(({ name, group }) => ({
    name: name.replace('-', '2-'),
    group,
  }))
  const faults = [fault(['products-0', 'products2-0'], 0, 100), fault(['products2-1'], 50, 70)]
  expect(outagesOf(faults, [...processes, ...second])).toEqual([{ fromMs: 50, untilMs: 70 }])
})

it('the time of outages does not count as a pause', () => {
  const call = (what: string, invokedAtMs: number, returnedAtMs: number) => ({
    what,
    invokedAtMs,
    returnedAtMs,
  })
  const calls = [call('buy', 0, 40), call('buy', 40, 100), call('search', 55, 65)]
  const longest = longestPauses(calls, [{ fromMs: 50, untilMs: 90 }])
  expect(longest).toEqual({ buy: 40, search: 0 })
  expect(tooLong(longest, 40)).toEqual([])
  expect(tooLong(longest, 39)).toHaveLength(1)
})
