import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import type { Picture } from './make-thumbnail.ts'
import { type ThumbnailRequest, Thumbnails } from './thumbnails.ts'

const original: Picture = { type: 'image/jpeg', bytes: Buffer.alloc(100_000) }
const small: Picture = { type: 'image/webp', bytes: Buffer.alloc(10_000) }
const MAKING_MS = 50

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function open({ maxBytes = 10_000_000, makingMs = MAKING_MS } = {}) {
  const counts = { found: 0, made: 0, running: 0, runningMax: 0 }
  const thumbnails = new Thumbnails(async () => {
    counts.running += 1
    counts.runningMax = Math.max(counts.runningMax, counts.running)
    await new Promise((resolve) => setTimeout(resolve, makingMs))
    counts.running -= 1
    counts.made += 1
    return small
  }, maxBytes)
  const findOriginal = async (): Promise<Picture> => {
    counts.found += 1
    return original
  }
  const finding = { findOriginal, confirm: async () => undefined }
  const ask = async (name: string, others: Partial<ThumbnailRequest> = {}): Promise<string> => {
    const request = { name, side: 200, address: 'a', ...finding, onWait() {}, ...others } as const
    const answer = await thumbnails.get(request).catch((error: AppError) => error.code)
    if (typeof answer === 'string') return answer
    expect(answer.picture.type).toBe((answer.isSubstitute ? original : small).type)
    return answer.isSubstitute ? 'substitute' : 'thumbnail'
  }
  /** Not runAllTimers(): files share a process, so the timers of another one may never end. */
  async function finish<Value>(asking: Promise<Value>): Promise<Value> {
    await vi.advanceTimersByTimeAsync(0)
    while (counts.running > 0) await vi.advanceTimersByTimeAsync(makingMs)
    return await asking
  }
  const get = (...request: Parameters<typeof ask>): Promise<string> => finish(ask(...request))
  return { counts, ask, get, finish }
}

const failing = (code: 'ROUTE_NOT_FOUND' | 'UNAVAILABLE') => ({
  findOriginal: () => Promise.reject(new AppError(code)),
  confirm: () => Promise.reject(new AppError(code)),
})

it('makes each thumbnail once, and one at a time', async () => {
  const { counts, ask, get, finish } = open()
  const answers = Promise.all([ask('x'), ask('x'), ask('x', { side: 400 }), ask('y'), ask('x')])
  expect(new Set(await finish(answers))).toEqual(new Set(['thumbnail']))
  await get('x')
  expect(counts).toMatchObject({ found: 5, made: 3, runningMax: 1 })
})

it('drops the least recently used when its bytes are used up', async () => {
  const { counts, get } = open({ maxBytes: 25_000 })
  for (const name of ['x', 'y', 'x', 'z', 'x']) await get(name)
  expect(counts.made).toBe(3)
  await get('y')
  expect(counts.made).toBe(4)
})

it('looks for the picture again after a second, and keeps no failure', async () => {
  const { counts, get } = open()
  expect(await get('x', failing('UNAVAILABLE'))).toBe('UNAVAILABLE')
  expect(await get('x')).toBe('thumbnail')
  expect(await get('x', failing('ROUTE_NOT_FOUND'))).toBe('thumbnail')
  vi.advanceTimersByTime(1_000)
  expect(await get('x', failing('UNAVAILABLE'))).toBe('thumbnail')
  expect(await get('x', failing('ROUTE_NOT_FOUND'))).toBe('ROUTE_NOT_FOUND')
  expect(await get('x', failing('UNAVAILABLE'))).toBe('UNAVAILABLE')
  expect(await get('x')).toBe('thumbnail')
  vi.advanceTimersByTime(60_000)
  expect(await get('x', failing('UNAVAILABLE'))).toBe('UNAVAILABLE')
  expect(counts).toMatchObject({ found: 1, made: 1 })
})

it('asks once for all requests, and does not wait long for a group that hangs', async () => {
  const { ask, get } = open()
  await get('x')
  vi.advanceTimersByTime(1_000)
  const confirm = vi.fn(() => new Promise(() => {}))
  const answers = Promise.all([ask('x', { confirm }), ask('x', { confirm })])
  await vi.advanceTimersByTimeAsync(200)
  expect(await answers).toEqual(['thumbnail', 'thumbnail'])
  expect(confirm).toHaveBeenCalledTimes(1)
})

it('a crawler that fills the queue gets whole pictures, and others still get their turn', async () => {
  const { ask, finish } = open()
  const crawled = Promise.all(Array.from({ length: 100 }, (_, at) => ask(`x${at}`)))
  const other = ask('y', { address: 'b' })
  await vi.advanceTimersByTimeAsync(3 * MAKING_MS)
  expect(await other).toBe('thumbnail')
  expect((await finish(crawled)).filter((answer) => answer === 'thumbnail')).toHaveLength(64)
})

it('a crawler that asks for one after another has five made in a second', async () => {
  const { counts, get } = open({ makingMs: 10 })
  for (let at = 0; at < 400; at += 1) await get(`x${at}`)
  expect(counts.made).toBeLessThanOrEqual(200 + 5 * 4)
  expect(await get('y', { address: 'b' })).toBe('thumbnail')
})

it('a slow one is replaced by the picture, and is there for the next request', async () => {
  const { counts, get } = open({ makingMs: 5_000 })
  expect([await get('x'), await get('x'), counts.made]).toEqual(['substitute', 'thumbnail', 1])
})
