/** Which waiting of clients counts as a pause. */
import { expect, it } from 'vitest'
import { longestPauses, outagesOf, tooLong } from './pauses.ts'

const processes = ['products-0', 'products-1', 'products-2', 'buyer-0', 'buyer-1']
const fault = (disturbs: string[], fromMs: number, recoveredMs: number, among = processes) => ({
  disturbs,
  among,
  fromMs,
  recoveredMs,
})

it('an outage lasts while a group lacks its majority, or has no server', () => {
  expect(
    outagesOf([
      fault(['products-0'], 0, 100),
      fault(['products-0', 'buyer-0'], 10, 20),
      fault(['products-2'], 50, 70),
      fault(['buyer-0', 'buyer-1'], 200, 210),
    ]),
  ).toEqual([
    { fromMs: 50, untilMs: 70 },
    { fromMs: 200, untilMs: 210 },
  ])
})

it('each products group needs a majority of its own', () => {
  const all = [...processes, 'products2-0', 'products2-1', 'products2-2']
  const faults = [
    fault(['products-0', 'products2-0'], 0, 100, all),
    fault(['products2-1'], 50, 70, all),
  ]
  expect(outagesOf(faults)).toEqual([{ fromMs: 50, untilMs: 70 }])
})

it('the majority is that of the members of the time', () => {
  const two = ['products-0', 'products-1']
  const grown = [...processes, 'products-3', 'products-4']
  const faults = [fault(two, 0, 10), fault(two, 20, 30, grown)]
  expect(outagesOf(faults)).toEqual([{ fromMs: 0, untilMs: 10 }])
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
