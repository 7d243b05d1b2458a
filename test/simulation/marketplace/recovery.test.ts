/** The pace of recovery, in virtual time. purchases.test.ts checks what it does. */
import { expect, it, vi } from 'vitest'
import type { Ports, Refund } from '../../../purchases/ports.ts'
import { startRecovery } from '../../../purchases/recovery.ts'
import { RECOVERY_INTERVAL_MS, RECOVERY_WORK_MS } from '../../../purchases/timing.ts'
import type { Turns } from '../../../purchases/request/turns.ts'
import { AppError } from '../../../common/errors.ts'
import { noneQueued } from '../../../common/fair-queue.ts'
import { seededRandom } from '../../../common/random.ts'
import { ModelServer } from './network.ts'
import { VirtualTime } from './virtual-time.ts'

it('works off a backlog of refunds without pausing between its pages', async () => {
  const random = seededRandom(1)
  const time = new VirtualTime(random)
  const clock = new ModelServer('buyer-0', time)
  const open = new Set(Array.from({ length: 600 }, (_, n) => `r${n}`))
  const refundOf = (id: string) => ({ id, purchaseId: 'p', state: 'repaid' }) as Refund
  const records = {
    async listStalled({ limit }: { limit: number }) {
      await clock.sleep(10)
      return { purchases: [], refunds: [...open].slice(0, limit).map(refundOf), queued: noneQueued }
    },
    async advanceRefund(refund: Refund) {
      open.delete(refund.id)
      return { ...refund, state: 'completed' }
    },
  }
  const reservations = { countRefund: async () => undefined, listDueRefunds: async () => [] }
  const ports = { clock, random, records, reservations } as unknown as Ports
  const report = (_: string, error: unknown) => expect.fail(String(error))
  startRecovery({
    ports,
    turns: {} as Turns,
    claimedBy: 'me',
    report,
    onError: (error) => expect.fail(String(error)),
  })
  await time.run(RECOVERY_INTERVAL_MS + 1_000)
  expect(open.size).toBe(0)
})

it.each([
  [false, 13_000],
  [true, 18_000],
])('in a rush: %s, it takes purchases that have stood for %i ms', async (isRush, idleMs) => {
  const random = seededRandom(1)
  const time = new VirtualTime(random)
  const listStalled = vi.fn(async (_: object) => ({
    purchases: [],
    refunds: [],
    queued: noneQueued,
  }))
  const services = { records: { listStalled }, reservations: { listDueRefunds: async () => [] } }
  startRecovery({
    ports: { clock: new ModelServer('buyer-0', time), random, ...services } as unknown as Ports,
    turns: { isRush } as Turns,
    claimedBy: 'me',
    report: () => undefined,
    onError: (error) => expect.fail(String(error)),
  })
  await time.run(RECOVERY_INTERVAL_MS + 1)
  expect(listStalled.mock.lastCall?.[0]).toMatchObject({ idleMs })
})

/** Three refunds each are due at the orders 1 and 2. `trouble` may throw when one is opened. */
async function payDueRefunds(seed: number, trouble: (id: string) => void = () => undefined) {
  const random = seededRandom(seed)
  const time = new VirtualTime(random)
  const clock = new ModelServer('buyer-0', time)
  const due = new Set(['1a', '1b', '1c', '2a', '2b', '2c'])
  const steps: string[] = []
  const step = async (text: string) => {
    await clock.sleep(random.integer(1, 50))
    steps.push(text)
  }
  const records = {
    listStalled: async () => ({ purchases: [], refunds: [], queued: noneQueued }),
    get: async () => ({ state: 'completed', lines: [], postage: [], refunds: [] }),
    async openRefund({ id }: Refund) {
      trouble(id)
      await step(`${id} opened`)
      return { id, state: 'repaid' }
    },
    async advanceRefund({ id }: Refund) {
      await step(`${id} completed`)
      return { id, state: 'completed' }
    },
  }
  const reservations = {
    listDueRefunds: async () =>
      [...due].map((id) => ({ id, lines: [], decision: { orderId: Number(id[0]) } })),
    countRefund: async () => undefined,
    closeDueRefund: async ({ id }: Refund) => void due.delete(id),
  }
  startRecovery({
    ports: { clock, random, records, reservations } as unknown as Ports,
    turns: {} as Turns,
    claimedBy: 'me',
    report: () => undefined,
    onError: (error) => expect.fail(String(error)),
  })
  await time.run(3 * (RECOVERY_INTERVAL_MS + RECOVERY_WORK_MS))
  return { steps, due: [...due] }
}

it.each([1, 2, 3, 4, 5])(
  'pays the refunds of an order as they were decided, seed %i',
  async (seed) => {
    const { steps } = await payDueRefunds(seed)
    for (const order of '12') {
      expect(steps.filter((step) => step.startsWith(order))).toEqual(
        [...'abc'].flatMap((one) => [`${order}${one} opened`, `${order}${one} completed`]),
      )
    }
  },
)

it.each([
  ['is broken', new TypeError('a bug')],
  ['the provider has put off', new AppError('UNAVAILABLE', { details: { isPostponed: true } })],
])('a refund that %s does not hold up the later ones of its order', async (_, error) => {
  const { due } = await payDueRefunds(1, (id) => {
    if (id === '1a') throw error
  })
  expect(due).toEqual(['1a'])
})

it('a refund that waits for a service is not overtaken, and holds up no other order', async () => {
  const { due } = await payDueRefunds(1, (id) => {
    if (id === '1a') throw new AppError('UNAVAILABLE')
  })
  expect(due).toEqual(['1a', '1b', '1c'])
})
