/** The pace of recovery, in virtual time. purchases.test.ts checks what it does. */
import { expect, it, vi } from 'vitest'
import type { Ports, Refund } from '../../../buyer/purchase/ports.ts'
import { startRecovery } from '../../../buyer/purchase/recovery.ts'
import { RECOVERY_INTERVAL_MS } from '../../../buyer/purchase/timing.ts'
import type { Turns } from '../../../buyer/purchase/turns.ts'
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
