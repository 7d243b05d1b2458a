import { afterEach, expect, it, vi } from 'vitest'
import { STORE_TIMEOUT_MS, storeError, storeTimeout } from '../../platform/object-store/bucket.ts'
import { checkPictures } from './bucket.ts'
import type { OfficeCall } from './office.ts'

afterEach(() => void vi.useRealTimers())

/** Checks 30 pictures. After a step that does not fit, the line is busy with its calls. */
async function checkOverLineFor(objectsMax: number) {
  vi.useFakeTimers()
  const limits: number[] = []
  let busyUntilMs = 0
  const group = {
    async checkPictures({ cursor, limit }: { cursor: string; limit: number }) {
      limits.push(limit)
      if (Date.now() < busyUntilMs) throw storeError('It is busy')
      if (limit > objectsMax) {
        busyUntilMs = Date.now() + STORE_TIMEOUT_MS
        throw storeTimeout('It is slow')
      }
      const end = Math.min(30, Number(cursor) + limit)
      return { pictures: end - Number(cursor), lost: [], nextCursor: end < 30 ? `${end}` : '' }
    },
  }
  const call = { office: { productGroups: [group] }, withDeadline: () => ({}) }
  const checking = checkPictures(call as unknown as OfficeCall, { isQuick: false }).catch(
    ({ message }: Error) => message,
  )
  await vi.advanceTimersByTimeAsync(600_000)
  return { result: await checking, limits }
}

it('finds the steps that a slow line can take', async () => {
  expect(await checkOverLineFor(5)).toEqual({
    result: { pictures: 30, lost: [] },
    limits: [16, 1, 2, 4, 8, 1, 2, 4, 4, 4, 4, 4],
  })
})

it('gives up if not even one object gets through', async () => {
  expect(await checkOverLineFor(0)).toEqual({ result: 'It is slow', limits: [16, 1] })
})
