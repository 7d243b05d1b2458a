import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { createRepeatCheck, hasDied } from './repeats.ts'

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

it('takes a claim for orphaned only if its own server refuses connections', async () => {
  const [alive, dead] = [createServer(), createServer()]
  const listeners = [alive, dead].map((one) => one.listen(0, '127.0.0.1'))
  await Promise.all(listeners.map((one) => once(one, 'listening')))
  onTestFinished(() => void alive.close())
  const servers = listeners.map((one) => ({
    host: '127.0.0.1',
    port: (one.address() as AddressInfo).port,
  }))
  await once(dead.close(), 'close')
  const claims = ['buyer-0/a', 'buyer-1/a', 'buyer-10/a', '']
  const died = await Promise.all(claims.map((claim) => hasDied(claim, servers)))
  expect(died).toEqual([false, true, false, false])
})
