import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { download } from './download.ts'
import { sourceOrder } from './fetcher.ts'
import { RateLimiter } from './rate-limiter.ts'
import { Spool } from './spool.ts'
import { index, sampleExport } from './transfer.fixture.ts'

type Answer = (number: number, right: Buffer, attempt: number) => Buffer | undefined

/** Starts a download from a source that may fail or lie. */
async function start(
  chunks: number,
  answer: Answer,
  {
    patienceMs = 60_000,
    present = [] as readonly number[],
    limiter = new RateLimiter({ bytesPerSecond: 1e9 }),
  } = {},
) {
  const { manifest, contents } = sampleExport(chunks)
  const spool = await Spool.open(temporaryFolder())
  await spool.begin(manifest)
  const contentOf = (number: number) => contents[number] ?? Buffer.alloc(0)
  for (const number of present) await spool.store(number, contentOf(number))
  const abort = new AbortController()
  const asked: number[] = []
  let inFlight = 0
  let inFlightMax = 0
  const source = {
    fetchChunk: async (_id: string, number: number) => {
      asked.push(number)
      inFlight += 1
      inFlightMax = Math.max(inFlightMax, inFlight)
      await new Promise(setImmediate)
      inFlight -= 1
      const attempt = asked.filter((other) => other === number).length
      return answer(number, contentOf(number), attempt)
    },
  }
  const { signal } = abort
  const end = download({ source, manifest, spool, limiter, patienceMs, signal })
  return { end, spool, contents, asked, abort, inFlightMax: () => inFlightMax }
}

function fail(message: string): never {
  throw new Error(message)
}

describe('a download', () => {
  it('fetches the missing chunks, two at a time', async () => {
    const present = [3, 4]
    const { end, spool, contents, asked, inFlightMax } = await start(20, (_n, right) => right, {
      present,
    })
    await end
    expect(asked).toHaveLength(18)
    expect(inFlightMax()).toBe(2)
    expect(spool.isComplete()).toBe(true)
    for (const [number, content] of contents.entries()) {
      expect(await spool.read(number)).toEqual(content)
    }
  })

  it('asks again for a chunk that failed or arrived damaged', async () => {
    const { end, spool } = await start(6, (number, right, attempt) => {
      if (number === 2 && attempt === 1) return fail('the connection broke')
      return number === 4 && attempt === 1 ? Buffer.from('something else') : right
    })
    await end
    expect(spool.isComplete()).toBe(true)
  })

  it('gives up a source that sends nothing usable', async () => {
    const broken = await start(4, () => fail('the connection broke'), { patienceMs: 50 })
    await expect(broken.end).rejects.toThrow('the connection broke')
    const lying = await start(4, () => Buffer.from('something else'), { patienceMs: 50 })
    await expect(lying.end).rejects.toThrow(/chunk \d has 14 bytes instead of/)
    expect(lying.spool.missing()).toHaveLength(4)
  })

  it('does not mistake its own rate limit for a silent source', async () => {
    let clockMs = 0
    const wait = async (durationMs: number) => {
      clockMs += durationMs
      await new Promise((resolve) => setTimeout(resolve, 300))
    }
    const limiter = new RateLimiter({ bytesPerSecond: 1, nowMs: () => clockMs, wait })
    const { end, spool } = await start(
      6,
      (_number, right, attempt) => (attempt === 1 ? fail('the connection broke') : right),
      { patienceMs: 250, limiter },
    )
    await end
    expect(spool.isComplete()).toBe(true)
  })

  it('ends when the source has deleted the export, and keeps the chunks that it has', async () => {
    const { end, spool, asked } = await start(50, (number, right) =>
      number < 10 ? right : undefined,
    )
    await expect(end).rejects.toThrow('it has deleted its export')
    expect(spool.missing()).toHaveLength(40)
    expect(asked.length).toBeLessThanOrEqual(12)
  })

  it('does not repeat what fails because of the disk', async () => {
    const { end, asked } = await start(4, () => {
      throw Object.assign(new Error('no space'), { syscall: 'write', code: 'ENOSPC' })
    })
    await expect(end).rejects.toThrow('no space')
    expect(asked.length).toBeLessThanOrEqual(2)
  })

  it('ends when it is aborted', async () => {
    const { end, abort } = await start(4, () => fail('down'))
    const ended = expect(end).rejects.toThrow('aborted')
    setImmediate(() => abort.abort(new Error('aborted')))
    await ended
  })
})

describe('sources', () => {
  const ids = (...numbers: number[]) => numbers.map(memberId)
  const wanted = { from: ids(1, 2, 3), atLeast: index(40) }
  const begunAt = (source: number, at: number) => sampleExport(1, { source, at }).manifest

  it('are asked in the order given, without this member', () => {
    expect(sourceOrder(wanted, memberId(2), undefined)).toEqual(ids(1, 3))
  })

  it('start with the one whose export is fetched in part, if it is recent enough', () => {
    const self = memberId(0)
    expect(sourceOrder(wanted, self, begunAt(3, 40))).toEqual(ids(3, 1, 2))
    expect(sourceOrder(wanted, self, begunAt(3, 39))).toEqual(ids(1, 2, 3))
    expect(sourceOrder(wanted, self, begunAt(4, 40))).toEqual(ids(1, 2, 3))
  })
})
