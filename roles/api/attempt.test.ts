import { expect, it } from 'vitest'
import { probeTimeoutMs } from './attempt.ts'

it('gives a probe from a line five seconds, and those of pages and command lines one', () => {
  expect([15_000, 1_000, 1_500].map(probeTimeoutMs)).toEqual([5_000, 1_000, 1_000])
})
