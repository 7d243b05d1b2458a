import { setImmediate as settled } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { pick, seededRandom } from '../../../common/random.ts'
import { type Answer, AnswerCache, type Load } from './cache.ts'

/** A group and a cache in front of it. An answer is the number of writes to its key that it has. */
function world({ maxBytes = 1_000_000, travel = async () => {} } = {}) {
  const state = {
    trueMs: 0,
    /** How far each clock is behind the true time. */
    behindMs: { steady: 0, wall: 0 },
    /** Since when the group has no majority. */
    downAtMs: undefined as number | undefined,
    hasReplicas: true,
    loads: 0,
    renewals: 0,
  }
  const writes: { readonly key: string; readonly atMs: number }[] = []
  const versionAt = (key: string, atMs: number): number =>
    writes.filter((write) => write.key === key && write.atMs <= atMs).length
  const position = () => ({ epoch: 1, number: writes.length })
  /** Runs `answer` between the way there and the way back. */
  const call = async <T>(answer: () => T): Promise<T> => {
    await travel()
    if (!state.hasReplicas) throw new AppError('UNAVAILABLE')
    const reply = answer()
    await travel()
    return reply
  }
  const cache = new AnswerCache({
    maxBytes,
    clocks: {
      nowMs: () => state.trueMs - state.behindMs.steady,
      nowUnixMs: () => state.trueMs - state.behindMs.wall,
    },
    products: {
      listChangedSubjects: ({ after }) =>
        call(() => {
          state.renewals += 1
          if (state.downAtMs !== undefined) throw new AppError('UNAVAILABLE')
          return {
            upTo: position(),
            subjects: writes.slice(Number(after?.number)).map(({ key }) => key),
          }
        }),
    },
  })
  const loadOf =
    (key: string): Load =>
    (older) =>
      call(() => {
        state.loads += 1
        const lagMs = state.downAtMs === undefined ? 0 : state.trueMs - state.downAtMs + 3_000
        if (lagMs > older.maxAgeMs) throw new AppError('UNAVAILABLE')
        older.onAge(lagMs)
        const basis = { group: 1, position: position(), subjects: [key] }
        const json = String(versionAt(key, state.trueMs - lagMs))
        return { json, basis: key.startsWith('item') ? basis : undefined }
      })
  return Object.assign(state, {
    cache,
    versionAt,
    write: (key: string) => writes.push({ key, atMs: state.trueMs }),
    get: (key: string, maxAgeMs = 60_000, load = loadOf(key)) => cache.get(key, maxAgeMs, load),
  })
}

const versionOf = (answer: Answer): number => ('json' in answer ? Number(answer.json) : Number.NaN)

it.each([1, 2, 3, 4, 5, 6])(
  'no answer is older than it says, or than was accepted (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const onTheWay: (() => void)[] = []
    const group = world({
      maxBytes: 2_500,
      travel: () => new Promise<void>((resolve) => onTheWay.push(resolve)),
    })
    // With an odd seed the machine is suspended at times, and otherwise its clock is set back.
    const wrongClock = seed % 2 === 1 ? 'steady' : 'wall'
    const keys = ['item1', 'item2', 'item3', 'item4', 'search1', 'search2']
    const tooOld: unknown[] = []
    const ask = async (key: string, maxAgeMs: number): Promise<void> => {
      const askedAtMs = group.trueMs
      const answer = await group.get(key, maxAgeMs).catch(() => undefined)
      if (answer === undefined) return
      const dueAtMs = Math.max(group.trueMs - answer.ageMs, askedAtMs - maxAgeMs)
      if (versionOf(answer) < group.versionAt(key, dueAtMs)) tooOld.push({ key, askedAtMs, answer })
    }
    for (let step = 0; step < 4_000; step += 1) {
      const passedMs = random.next() < 0.01 ? 2_000 : random.integer(1, 60)
      group.trueMs += passedMs
      if (passedMs === 2_000) group.behindMs[wrongClock] += passedMs
      const dice = random.next()
      if (dice < 0.004) group.downAtMs ??= group.trueMs
      else if (dice < 0.008) group.hasReplicas = false
      else if (dice < 0.03) Object.assign(group, { downAtMs: undefined, hasReplicas: true })
      else if (dice < 0.15 && group.downAtMs === undefined) group.write(pick(keys, random))
      else if (dice < 0.5) void ask(pick(keys, random), pick([1_000, 4_000, 60_000], random))
      else onTheWay.splice(random.integer(0, Math.max(0, onTheWay.length - 1)), 1)[0]?.()
      await settled()
    }
    expect(tooOld).toEqual([])
    expect(Math.min(group.renewals, ...Object.values(group.cache.counts))).toBeGreaterThan(0)
    expect(group.cache.sizeBytes).toBeLessThanOrEqual(2_500)
  },
)

it('asks again if the clock is set ahead while an answer is on its way', async () => {
  const group = world()
  const answering = group.get('search', 2_000)
  await Promise.resolve()
  group.behindMs.wall -= 3_600_000
  expect((await answering).ageMs).toBe(0)
  expect(group.loads).toBe(2)
})

it('one call renews all items but those that have changed, and searches expire', async () => {
  const group = world()
  const keys = ['item1', 'item2', 'item3', 'search']
  await Promise.all(keys.map((key) => group.get(key)))
  group.write('item2')
  group.trueMs += 30_000
  const answers = await Promise.all(keys.map((key) => group.get(key)))
  expect(answers.map((one) => [versionOf(one), one.ageMs])).toEqual(
    [0, 1, 0, 0].map((version) => [version, 0]),
  )
  expect(group).toMatchObject({ renewals: 1, loads: 4 + 2 })
})

it('a hit on an item that is about to expire renews it in the background', async () => {
  const group = world()
  await group.get('item1')
  group.trueMs += 600
  expect(group.cache.peek('item1', 1_000)?.ageMs).toBe(600)
  await settled()
  expect(group.cache.peek('item1', 1_000)?.ageMs).toBe(0)
})

it('misses at the same time share a load', async () => {
  const group = world()
  await Promise.all([1, 2, 3].map(() => group.get('search')))
  expect(group.loads).toBe(1)
})

it('a shared load does not pass the limit of one address on to another', async () => {
  const group = world()
  const limited = group.get('search', 60_000, () => Promise.reject(new AppError('RATE_LIMITED')))
  expect(await Promise.allSettled([limited, group.get('search')])).toMatchObject([
    { reason: { code: 'RATE_LIMITED' } },
    { value: { json: '0' } },
  ])
})

it('an item is read again after five minutes, even if the feed names no change', async () => {
  const group = world()
  const loads: number[] = []
  for (group.trueMs of [0, 150_000, 300_000, 302_000, 304_000]) {
    await group.get('item1')
    loads.push(group.loads)
  }
  expect(loads).toEqual([1, 1, 1, 2, 2])
})

it('a request that accepts too little does not give others the kept answer', async () => {
  const group = world()
  await group.get('search')
  group.write('search')
  group.trueMs = group.downAtMs = 30_000
  await expect(group.get('search', 2_000)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  expect(await group.get('search')).toMatchObject({ json: '1', ageMs: 3_000 })
})

it('without a majority, a replica’s newer answer replaces the kept one', async () => {
  const group = world()
  await group.get('item1')
  group.write('item1')
  group.trueMs = group.downAtMs = 30_000
  expect(await group.get('item1')).toMatchObject({ json: '1', ageMs: 3_000 })
  await expect(group.get('item1', 2_000)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
})

it('without any replica, the kept answer comes, and the next time without waiting', async () => {
  const group = world()
  await group.get('search')
  Object.assign(group, { hasReplicas: false, trueMs: 30_000 })
  expect(await group.get('search')).toMatchObject({ json: '0', ageMs: 30_000 })
  const hangs = () => new Promise<never>(() => {})
  expect(await group.get('search', 60_000, hangs)).toMatchObject({ json: '0' })
  await expect(group.get('search', 20_000)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
})

it('keeps no incomplete answer and no refusal, and forgets what is gone', async () => {
  const group = world()
  const incomplete: Load = async (older) => {
    older.onMissing()
    return { json: '0' }
  }
  expect(await group.get('search', 60_000, incomplete)).toMatchObject({ isIncomplete: true })
  await group.get('page')
  group.trueMs += 2_000
  const refusal = new AppError('PAGE_NOT_FOUND')
  expect(await group.get('page', 60_000, () => Promise.reject(refusal))).toMatchObject({ refusal })
  expect(group.cache.sizeBytes).toBe(0)
})
