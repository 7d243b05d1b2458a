import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { createRepeatCheck } from './repeats.ts'

function checkWith(failure?: AppError) {
  const listOpenedPurchases = vi.fn(async ({ ids }: { ids: string[] }) => ({
    ids: ids.filter((id) => id === 'p7'),
  }))
  if (failure) listOpenedPurchases.mockRejectedValueOnce(failure)
  const getPurchase = async ({ purchaseId }: { purchaseId: string }) =>
    purchaseId === 'p7'
      ? {}
      : Promise.reject(
          new AppError(purchaseId === 'slow' ? 'DEADLINE_EXCEEDED' : 'PURCHASE_NOT_FOUND'),
        )
  const isOnRecord = createRepeatCheck({ listOpenedPurchases, getPurchase } as never)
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

it('asks replicas of 0.3.0 for each purchase', async () => {
  const { isOnRecord } = checkWith(
    new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } }),
  )
  expect(await Promise.all(['p6', 'p7'].map(isOnRecord))).toEqual([false, true])
})

it('does not take their silence for a no', async () => {
  const { isOnRecord } = checkWith(
    new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } }),
  )
  await expect(isOnRecord('slow')).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' })
})
