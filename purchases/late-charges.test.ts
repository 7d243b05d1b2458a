import { expect, it, vi } from 'vitest'
import { awaitingLateCharges } from './recovery.ts'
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

it('waits again after a second outage, but not after one failed call', async () => {
  let nowMs = 0
  const getPayment = vi.fn(async () => ({ status: 'UNKNOWN' }))
  const ports = { payments: { getPayment }, clock: { steadyMs: () => nowMs } }
  const payments = awaitingLateCharges(ports as unknown as Ports)
  const askAfter = async (failures: number): Promise<string> => {
    const ask = () => payments.getPayment('p', { atUnixMs: Infinity })
    for (let left = failures; left > 0; left -= 1) {
      getPayment.mockRejectedValueOnce(new Error('down'))
      await expect(ask()).rejects.toThrow('down')
      nowMs += 6_000
    }
    return await ask().then(
      ({ status }) => status,
      ({ code }) => code,
    )
  }
  expect(await askAfter(0)).toBe('UNAVAILABLE')
  expect(await askAfter(1)).toBe('UNKNOWN')
  expect(await askAfter(2)).toBe('UNAVAILABLE')
})
