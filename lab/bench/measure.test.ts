import { describe, expect, it } from 'vitest'
import { Recorder, runClosedLoop, summarise, summariseRecordings } from './measure.ts'

describe('summarise', () => {
  it('takes percentiles by nearest rank', () => {
    const latencies = Array.from({ length: 100 }, (_, index) => 100 - index)
    expect(summarise('x', latencies)).toMatchObject({
      calls: 100,
      meanMs: 50.5,
      p50Ms: 50,
      p95Ms: 95,
      p99Ms: 99,
      worstMs: 100,
    })
  })

  it('gives zeros for no calls', () => {
    expect(summarise('x', [])).toMatchObject({ calls: 0, meanMs: 0, p99Ms: 0 })
  })
})

describe('Recorder', () => {
  it('counts errors apart from latencies and finds the longest gap', async () => {
    let now = 0
    const recorder = new Recorder(() => now)
    const call = async (tookMs: number): Promise<void> => {
      now += tookMs
    }
    await recorder.measure('search', () => call(10), String)
    await recorder.measure('search', () => call(40), String)
    await recorder.measure('search', () => Promise.reject('BUSY'), String)
    expect(recorder.summary().longestGapMs).toBe(40)
    now = 1_000
    const summary = recorder.summary()
    expect(summary.calls).toBe(2)
    expect(summary.callsPerSecond).toBe(2)
    expect(summary.errors).toEqual({ 'search BUSY': 1 })
    expect(summary.longestGapMs).toBe(950)
  })

  it('lets only the chosen operations end a gap', async () => {
    let now = 0
    const recorder = new Recorder(
      () => now,
      (operation) => operation === 'buy',
    )
    for (const operation of ['buy', 'search', 'search', 'buy']) {
      await recorder.measure(operation, async () => (now += 10), String)
    }
    expect(recorder.summary()).toMatchObject({ calls: 4, longestGapMs: 30 })
  })
})

describe('summariseRecordings', () => {
  it('adds up rates, counts and errors, and takes percentiles over all', () => {
    const one = { elapsedMs: 1_000, latenciesMs: { write: [1, 2] }, errors: { BUSY: 1 } }
    const other = { elapsedMs: 500, latenciesMs: { write: [30], read: [4] }, errors: { BUSY: 2 } }
    const summary = summariseRecordings([
      { ...one, longestGapMs: 7 },
      { ...other, longestGapMs: 3 },
    ])
    expect(summary).toMatchObject({ callsPerSecond: 6, calls: 4, errorCount: 3, longestGapMs: 7 })
    expect(summary.errors).toEqual({ BUSY: 3 })
    expect(summary.all).toMatchObject({ p50Ms: 2, worstMs: 30 })
    expect(summary.operations.map(({ operation, calls }) => [operation, calls])).toEqual([
      ['read', 1],
      ['write', 3],
    ])
  })
})

describe('runClosedLoop', () => {
  const loop = {
    name: 'call',
    outstanding: 3,
    warmUpMs: 5,
    measuredMs: 60_000,
    codeOf: (error: unknown) => String(error),
  }

  it('keeps that many calls outstanding until it is aborted, and leaves none under way', async () => {
    const abort = new AbortController()
    const outstanding = { now: 0, most: 0, calls: 0 }
    const call = async (): Promise<void> => {
      outstanding.now += 1
      outstanding.calls += 1
      outstanding.most = Math.max(outstanding.most, outstanding.now)
      if (outstanding.calls > 50) abort.abort()
      await new Promise(setImmediate)
      outstanding.now -= 1
    }
    const running = runClosedLoop({ ...loop, call, signal: abort.signal })
    await expect(running).rejects.toThrow('aborted')
    expect(outstanding).toMatchObject({ now: 0, most: 3 })
  })

  it('counts refusals as errors, not as calls', async () => {
    const call = (): Promise<void> => Promise.reject('BUSY')
    const measured = await runClosedLoop({ ...loop, measuredMs: 50, call })
    const { calls, errors } = summariseRecordings([measured])
    expect(calls).toBe(0)
    expect(errors['call BUSY']).toBeGreaterThan(0)
  })
})
