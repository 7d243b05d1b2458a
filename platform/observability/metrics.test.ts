import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { createMetrics, type Metrics } from './metrics.ts'

/** By what stands between `lag_` and `seconds`. */
async function readLag(metrics: Metrics): Promise<Record<string, number>> {
  const lines = (await metrics.metrics()).matchAll(
    /^agora_nodejs_eventloop_lag_(\w*?)_?seconds\{process="test"\} (.+)$/gm,
  )
  return Object.fromEntries([...lines].map(([, name, value]) => [name || 'now', Number(value)]))
}

const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

it('the lag of the event loop is not sampled before somebody reads the metrics', async () => {
  const metrics = createMetrics({ process: 'test' })
  await sleep(250)
  expect(Object.keys(await readLag(metrics))).toEqual(['now'])
})

it.each([
  ['an idle', () => sleep(1_000)],
  ['a busy', async () => block(200)],
])('the eight metrics of the lag show that %s process was blocked', async (_, before) => {
  const metrics = createMetrics({ process: 'test' })
  await before()
  await readLag(metrics)
  await sleep(450)
  block(500)
  await sleep(450)
  const lag = await readLag(metrics)
  const names = ['max', 'mean', 'min', 'now', 'p50', 'p90', 'p99', 'stddev']
  expect(Object.keys(lag).sort()).toEqual(names)
  const { min = NaN, p50, p90, p99, max = NaN, mean, stddev } = lag
  // The slow timer may miss the first 90 ms of the block.
  expect(max).toBeGreaterThan(0.4)
  // The values are those of a 10 ms timer, however fast the real one is.
  expect(min).toBeLessThan(0.09)
  expect([min, p50, p90, p99, max]).toEqual([min, p50, p90, p99, max].sort((a = 0, b = 0) => a - b))
  expect(mean).toBeGreaterThan(min)
  expect(stddev).toBeGreaterThan(0)
})
