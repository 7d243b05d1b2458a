import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Ports, Unpaid } from '../ports.ts'
import { createPaymentWatch } from './watch.ts'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

const clock = {
  nowMs: () => Date.now(),
  steadyMs: () => Date.now(),
  sleep: (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms)),
}

/** Some of four servers. They have no records, so any call of the group would be reported. */
function watching(indexes: readonly number[], count: number) {
  const asks: { readonly id: string; readonly atMs: number }[] = []
  const startMs = Date.now()
  const getPayment = async ({ reference: id }: { reference: string }) => {
    asks.push({ id, atMs: Date.now() - startMs })
    return { status: 'UNPAID' }
  }
  const ports = { clock, hosted: { getPayment } } as unknown as Ports
  const report = vi.fn()
  const unpaid = Array.from({ length: count }, (_, n): Unpaid => {
    return { purchaseId: `p${n}`, checkoutId: `cs_${n}`, waitedMs: 0 }
  })
  const watches = indexes.map((index) =>
    createPaymentWatch({ ports, report, claimedBy: 'b', turn: { index, count: 4 } }),
  )
  for (const watch of watches) watch.notice(unpaid)
  const longestGapMs = (): number => {
    const times = unpaid.map(({ purchaseId }) => [
      0,
      ...asks.filter(({ id }) => id === purchaseId).map(({ atMs }) => atMs),
      Date.now() - startMs,
    ])
    return Math.max(...times.flatMap((all) => all.slice(1).map((at, n) => at - (all[n] ?? 0))))
  }
  return { asks, report, watches, longestGapMs }
}

it('four servers find each of 500 payments within a minute, with ten calls a second', async () => {
  const { asks, report, longestGapMs } = watching([0, 1, 2, 3], 500)
  await vi.advanceTimersByTimeAsync(240_000)
  expect(longestGapMs()).toBeLessThan(60_000)
  expect(asks.length).toBeLessThanOrEqual(2_400 + 10)
  const perSecond = new Map<number, number>()
  for (const { atMs } of asks) {
    const second = Math.floor(atMs / 1_000)
    perSecond.set(second, (perSecond.get(second) ?? 0) + 1)
  }
  expect(Math.max(...perSecond.values())).toBeLessThan(25)
  expect(report).not.toHaveBeenCalled()
})

it.each([
  [[0, 1, 2, 3], 4_500],
  [[2], 16_500],
])('servers %j find one payment within %i ms', async (indexes, withinMs) => {
  const { longestGapMs } = watching(indexes, 1)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(longestGapMs()).toBeLessThanOrEqual(withinMs)
})

it('does nothing once no purchase is unpaid', async () => {
  const { asks, watches } = watching([0], 3)
  for (const watch of watches) watch.notice([])
  await vi.advanceTimersByTimeAsync(60_000)
  expect([asks, vi.getTimerCount()]).toEqual([[], 0])
})
