import { expect, it } from 'vitest'
import { awaitingLateCharges } from './late-charges.ts'
import type { Ports } from './ports.ts'

it('waits once for all unknown payments, also across claims, and never for a known one', async () => {
  let nowMs = 0
  const payments = awaitingLateCharges({
    payments: {
      getPayment: async (id: string) => ({ status: id === 'paid' ? 'APPROVED' : 'UNKNOWN' }),
    },
    clock: { steadyMs: () => nowMs },
  } as unknown as Ports)
  const ask = (id: string) => payments.getPayment(id, { atUnixMs: Infinity })

  await expect(ask('first')).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  expect(await ask('paid')).toEqual({ status: 'APPROVED' })
  nowMs += 13_000
  expect(await ask('first')).toEqual({ status: 'UNKNOWN' })
  expect(await ask('second')).toEqual({ status: 'UNKNOWN' })
  nowMs += 60_000
  await expect(ask('third')).rejects.toMatchObject({ code: 'UNAVAILABLE' })
})
