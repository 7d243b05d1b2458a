import { afterEach, describe, expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { until } from '../../../platform/until.ts'
import { keyOf } from '../group/command.ts'
import { writeGapMs, Writers, writesPerSecond } from './writers.ts'

const at = (...times: number[]) => times.map((atMs) => ({ atMs }))

describe('writeGapMs', () => {
  it('begins with the last acknowledgement before the span', () => {
    expect(writeGapMs(at(10, 90, 400, 410), { fromMs: 100, toMs: 500 })).toBe(310)
  })

  it('may begin within the span, after an answer that was already on its way', () => {
    expect(writeGapMs(at(90, 101, 900, 905), { fromMs: 100, toMs: 905 })).toBe(799)
  })

  it('may end after the span', () => {
    expect(writeGapMs(at(90, 110, 700), { fromMs: 100, toMs: 200 })).toBe(590)
  })

  it('ignores gaps that do not touch the span', () => {
    expect(writeGapMs(at(0, 99, 101, 102, 5_000), { fromMs: 100, toMs: 101 })).toBe(2)
  })

  it('ends with the span when nothing more is acknowledged', () => {
    expect(writeGapMs(at(90), { fromMs: 100, toMs: 600 })).toBe(500)
    expect(writeGapMs([], { fromMs: 100, toMs: 600 })).toBe(500)
  })
})

it('writesPerSecond counts acknowledgements within the span', () => {
  expect(writesPerSecond(at(0, 100, 150, 199, 200), { fromMs: 100, toMs: 200 })).toBe(30)
})

describe('Writers', () => {
  let writers: Writers
  afterEach(() => writers.stop())

  /** A group in memory whose member 0 may be down. */
  function startWriters() {
    const group = { isDown: false, attempts: [] as { member: number; key: string }[] }
    const members = [0, 1, 2].map((id) => ({
      client: {
        submit: async (command: Uint8Array): Promise<number> => {
          await new Promise(setImmediate)
          group.attempts.push({ member: id, key: keyOf(command) })
          if (id === 0 && group.isDown) throw new AppError('UNAVAILABLE')
          return 1
        },
      },
    }))
    const { signal } = new AbortController()
    writers = new Writers({ members, clients: 3, sizeBytes: 64, signal })
    return { group, members }
  }

  it('repeat a failed write at another member, with the same command', async () => {
    const { group } = startWriters()
    await writers.acknowledgeAgain(performance.now())
    group.isDown = true
    await until(() => writers.failedAttempts > 0)
    await writers.acknowledgeAgain(performance.now())
    await writers.stop()
    const keys = writers.acknowledged.map(({ key }) => key)
    expect(new Set(keys).size).toBe(keys.length)
    const failed = group.attempts.filter(({ key, member }) => {
      return member === 0 && group.attempts.some((other) => other.key === key && other.member !== 0)
    })
    expect(failed).toHaveLength(writers.failedAttempts)
  })

  it('begin no more writes than their pace allows', async () => {
    startWriters()
    const [startedMs, before] = [performance.now(), writers.acknowledged.length]
    writers.pace(200)
    await until(() => writers.acknowledged.length > before + 20)
    await writers.stop()
    const allowed = (performance.now() - startedMs) / 5
    // Three writes were under way, and the first one begins at once.
    expect(writers.acknowledged.length - before).toBeLessThanOrEqual(allowed + 4)
  })

  it('leave out a member that is to be avoided', async () => {
    const { group, members } = startWriters()
    for (const member of members.slice(0, 1)) writers.avoid(member)
    await writers.acknowledgeAgain(performance.now())
    group.attempts.length = 0
    await until(() => group.attempts.length > 20)
    expect(group.attempts.filter(({ member }) => member === 0)).toEqual([])
  })
})
