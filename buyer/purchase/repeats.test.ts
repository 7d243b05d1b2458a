import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { createRepeatCheck } from './repeats.ts'

function checkWith(failure?: AppError) {
  const listOpenedPurchases = vi.fn(async ({ ids }: { ids: string[] }) => ({
    ids: ids.filter((id) => id === 'p7'),
  }))
  if (failure) listOpenedPurchases.mockRejectedValueOnce(failure)
  const isOnRecord = createRepeatCheck({ listOpenedPurchases } as never)
  return { isOnRecord, listOpenedPurchases }
}

it('asks once for all who wait', async () => {
  const { isOnRecord, listOpenedPurchases } = checkWith()
  const answers = await Promise.all(Array.from({ length: 500 }, (_, n) => isOnRecord(`p${n}`)))
  expect(answers.flatMap((isRepeat, n) => (isRepeat ? [n] : []))).toEqual([7])
  expect(listOpenedPurchases).toHaveBeenCalledTimes(1)
})

it('passes a failure on, and answers the next question', async () => {
  const { isOnRecord } = checkWith(new AppError('UNAVAILABLE'))
  await expect(isOnRecord('p7')).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  expect(await isOnRecord('p7')).toBe(true)
})
