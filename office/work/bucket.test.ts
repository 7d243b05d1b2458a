import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { BUCKET_TIMEOUT_MS, bucketError, bucketTimeout } from '../../platform/s3/bucket.ts'
import { bucketKeepsOldVersions, checkPictures } from './bucket.ts'
import type { OfficeCall } from './office.ts'
import { cleanPictures } from './pictures.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const callTo = (office: object) => ({ office, withDeadline: () => ({}) }) as unknown as OfficeCall

async function finish<Result>(job: Promise<Result>): Promise<Result | string> {
  const ending = job.catch(({ message }: Error) => message)
  await vi.advanceTimersByTimeAsync(600_000)
  return await ending
}

/** `number` counts the calls from 1. */
type Fails = (step: { readonly limit: number; readonly number: number }) => boolean

/** After a step that is too slow, the line is busy with its calls. */
async function check(pictures: number, fails: Fails, error = bucketTimeout('It is slow')) {
  const limits: number[] = []
  let busyUntilMs = 0
  const group = {
    async checkPictures({ cursor, limit }: { cursor: string; limit: number }) {
      const number = limits.push(limit)
      if (Date.now() < busyUntilMs) throw bucketError('It is busy')
      if (fails({ limit, number })) {
        busyUntilMs = Date.now() + BUCKET_TIMEOUT_MS
        throw error
      }
      const end = Math.min(pictures, Number(cursor) + limit)
      const nextCursor = end < pictures ? `${end}` : ''
      return { pictures: end - Number(cursor), lost: [], nextCursor }
    },
  }
  const result = await finish(checkPictures(callTo({ productGroups: [group] }), { isQuick: false }))
  return { result, limits }
}

it('finds the steps that a slow line can take', async () => {
  expect(await check(30, ({ limit }) => limit > 5)).toEqual({
    result: { pictures: 30, lost: [] },
    limits: [16, 1, 2, 4, 8, 1, 2, 4, 4, 4, 4, 4],
  })
})

it.each([2, 7, 50])('goes on if one answer in %i is slow', async (every) => {
  const { result } = await check(30 * every + 50, ({ number }) => number % every === 0)
  expect(result).toEqual({ pictures: 30 * every + 50, lost: [] })
})

it('outlasts a store that restarts, and speeds up again', async () => {
  const isDown: Fails = ({ number }) => number > 1 && number < 12
  const { result, limits } = await check(1_000, isDown, bucketError('It is down'))
  expect([result, limits.at(-1)]).toEqual([{ pictures: 1_000, lost: [] }, 16])
})

it('gives up if no object gets through for half a minute', async () => {
  const { result, limits } = await check(30, () => true)
  expect([result, limits.length]).toEqual(['It is slow', 1 + 30_000 / BUCKET_TIMEOUT_MS])
})

it('gives up soon if the store refuses from the beginning', async () => {
  const refused = await check(30, () => true, bucketError('It is wrong'))
  expect(refused).toEqual({ result: 'It is wrong', limits: [16, 1] })
})

it('cleaning pictures goes on after slow answers, too', async () => {
  const items = [{ id: '1', soldBy: '', pictures: [...'abcdefgh'] }]
  let reads = 0
  const products = {
    listManagedItems: async () => ({ items, nextCursor: '' }),
    async getPicture() {
      reads += 1
      if (reads % 2 === 1) throw bucketTimeout('It is slow')
      return { picture: { type: 'image/svg+xml', bytes: Buffer.from('<svg/>') } }
    },
  }
  expect(await finish(cleanPictures(callTo({ products }), { isDryRun: true }))).toEqual([])
  expect(reads).toBe(16)
})

it.each([
  [[false, true], true],
  [[false, false], false],
  [[false, undefined], null],
])('groups that tell %j of old versions make %s', async (answers, keeps) => {
  const productGroups = answers.map((keepsOldVersions) => ({
    getStatus: async () => ({ json: JSON.stringify({ bucket: { keepsOldVersions } }) }),
  }))
  expect(await bucketKeepsOldVersions(callTo({ productGroups }))).toBe(keeps)
})
