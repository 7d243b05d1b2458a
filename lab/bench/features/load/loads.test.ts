import { expect, it } from 'vitest'
import { HELD_BACK } from './connections.ts'
import { type Outcome, successesPerSecond, usualAfterMs } from './loads.ts'

/** Ten calls a second for six seconds. They take 10 ms and succeed, unless `change` says otherwise. */
function callsWith(change: (dueMs: number) => Partial<Outcome>): Outcome[] {
  const usual = { lateMs: 0, tookMs: 10, status: 200 }
  return Array.from({ length: 60 }, (_, n) => ({ ...usual, dueMs: 100 * n, ...change(100 * n) }))
}

it('counts neither refusals nor answers that come after the phase', () => {
  const calls = callsWith((dueMs) => (dueMs < 3_000 ? { status: 503 } : { tookMs: 1_250 }))
  expect(successesPerSecond(calls, 6_000)).toBe(3)
})

it.each<[string, (dueMs: number) => Partial<Outcome>, number]>([
  ['nothing', () => ({}), 0],
  ['slow calls', (dueMs) => (dueMs < 1_500 ? { tookMs: 21 } : {}), 1_500],
  ['one refusal', (dueMs) => (dueMs === 1_700 ? { status: 503 } : {}), 2_000],
  ['a call that is held back', (dueMs) => (dueMs === 700 ? { status: HELD_BACK } : {}), 1_000],
  ['calls without an answer', () => ({ status: 0 }), Infinity],
])('tells when the latency is usual again after %s', (_name, change, afterMs) => {
  expect(usualAfterMs(callsWith(change), 10)).toBe(afterMs)
})
