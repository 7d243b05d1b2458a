import { describe, expect, it } from 'vitest'
import { stillGrowing, walNotTrimmed } from './levels.ts'
import type { Kept, Sample } from './sample.ts'

const using = (...memory: number[]): Sample[] =>
  memory.map((MiB, atMs) => ({ atMs, used: { server: { 'memory MiB': MiB } }, kept: {} }))

/** 150 MiB are written from one sample to the next. */
const keeping = (...wal: number[]): Sample[] =>
  wal.map((walMiB, atMs) => {
    const replica = { walMiB, walMaxMiB: 256, walWrittenMiB: 20 + 150 * atMs } as Kept
    return { atMs, used: {}, kept: { replica } }
  })

describe('a soak', () => {
  it('lets memory grow at first, but not in the end', () => {
    expect(stillGrowing(using(50, 100, 105), 'memory MiB')).toEqual([])
    expect(stillGrowing(using(80, 100, 120), 'memory MiB')).toEqual([
      'server, memory MiB: 80 → 100 → 120',
    ])
  })

  it('lets the write-ahead log grow up to its limit, if its files are used again', () => {
    expect(walNotTrimmed(keeping(16, 110, 170))).toEqual([])
    expect(walNotTrimmed(keeping(16, 166))).toEqual([expect.stringContaining('still has all')])
    expect(walNotTrimmed(keeping(16, 110, 280))).toEqual([expect.stringContaining('its limit')])
  })
})
