import { beforeEach, expect, it } from 'vitest'
import type { CommandNamed } from '../calls.ts'
import { putUp, reset, rowOf, run, seller, tables } from '../calls.fixture.ts'
import { isLive, noteLive } from '../ledger/live.ts'
import { entries } from '../ledger/tables.ts'

beforeEach(reset)

const credit = (more: Partial<CommandNamed<'creditLostPayment'>> = {}) =>
  run({
    type: 'creditLostPayment',
    ...{ paymentId: 'p1', purchaseId: 'p1', sellerId: seller, goods: 1_005, postage: 450 },
    ...{ lines: [], mode: 'live', commissionPpm: 100_000 },
    ...more,
  })

it('credits a payment once, and takes no commission from its shipping', async () => {
  const item = await putUp({ quantity: 5 })
  for (const _ of [1, 2]) await credit({ lines: [{ item, quantity: 2 }] })
  const change = { adjusted: 1_455, commission: 101, available: 1_354 }
  expect(tables.all(entries)).toMatchObject([{ change, reference: 'p1', mode: 'live' }])
  expect(await rowOf(item)).toMatchObject({ quantity: 3, put_up: 3 })
  expect(await isLive(tables)).toBe(true)
})

it('takes only the units that are left, and skips an item that is lost', async () => {
  const item = await putUp({ quantity: 1 })
  const lines = [item, { category: 3, serial: 99 }].map((one) => ({ item: one, quantity: 2 }))
  expect(await credit({ lines })).toMatchObject({ value: { taken: [{ quantity: 1 }] } })
  expect(await rowOf(item)).toMatchObject({ quantity: 0 })
})

it('books test money only while no balance is real', async () => {
  const item = await putUp({ quantity: 5 })
  await credit({ mode: 'test' })
  await noteLive(1, tables)
  await credit({ mode: 'test', paymentId: 'p2', lines: [{ item, quantity: 1 }] })
  expect(tables.all(entries)).toMatchObject([{ mode: null }])
  expect(await rowOf(item)).toMatchObject({ quantity: 5 })
})
