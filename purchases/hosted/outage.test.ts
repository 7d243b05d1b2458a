import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { noneQueued } from '../../common/fair-queue.ts'
import { seededRandom } from '../../common/random.ts'
import type { Ports, Purchase, Refund, RefundStep, Step } from '../ports.ts'
import { startRecovery } from '../recovery.ts'
import type { Turns } from '../request/turns.ts'

beforeEach(() => vi.useFakeTimers())
afterEach(() => vi.useRealTimers())

const clock = {
  nowMs: () => Date.now(),
  steadyMs: () => Date.now(),
  sleep: (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms)),
}

const many = <One>(make: (id: string) => object): One[] =>
  Array.from({ length: 32 }, (_, n) => make(`hosted-${n}`) as One)

it('while Stripe is down, recovery releases units, and ends what does not need Stripe', async () => {
  const cancelled = { state: 'releasing', failure: { code: 'PURCHASE_CANCELLED' }, transitions: [] }
  const purchases = many<Purchase>((id) => ({ id, ...cancelled, checkout: { id: 'cs' } }))
  const refunds = many<Refund>((id) => ({ id, state: 'pending', checkoutId: 'cs' }))
  const done: string[] = []
  const down = () => Promise.reject(new AppError('PAYMENT_UNAVAILABLE'))
  const advance = async (one: { id: string }, { to: state }: Step | RefundStep) => {
    done.push(`${one.id} ${state}`)
    return { ...one, state }
  }
  const ports = {
    records: {
      listStalled: async () => ({ purchases, refunds, unpaid: [], queued: noneQueued }),
      claim: async (request: { purchaseId: string }) =>
        purchases.find(({ id }) => id === request.purchaseId),
      advance,
      advanceRefund: advance,
    },
    reservations: {
      needsSilentGroup: () => false,
      listDueRefunds: async () => [],
      release: async () => void done.push('released'),
      confirm: async () => undefined,
      countRefund: async () => undefined,
    },
    payments: { refundPayment: async () => 'REFUNDED' },
    hosted: { voidPayment: down, refundPayment: down },
    boughtTogether: () => [],
    clock,
    random: seededRandom(1),
  } as unknown as Ports
  const onError = vi.fn()
  const options = { ports, turns: {} as Turns, claimedBy: 'b', report: vi.fn(), onError }
  const recovery = startRecovery(options)

  await vi.advanceTimersByTimeAsync(3_000)
  expect(new Set(done)).toEqual(new Set(['released']))
  purchases.push({ id: 'card', state: 'paid' } as Purchase)
  refunds.push({ id: 'refund', state: 'pending', checkoutId: '', total: { amount: 1 } } as Refund)
  await vi.advanceTimersByTimeAsync(3_000)
  expect(new Set(done)).toEqual(
    new Set(['released', 'card completed', 'refund repaid', 'refund completed']),
  )
  expect(onError).not.toHaveBeenCalled()
  await Promise.all([recovery.stop(), vi.advanceTimersByTimeAsync(120_000)])
})

it('a refund that must wait for a day costs few calls and log lines, and is then made', async () => {
  const [hourMs, dayMs] = [3_600_000, 24 * 3_600_000]
  const dueAtMs = Date.now() + dayMs
  let refund = { id: 'r1', state: 'pending', checkoutId: 'cs', total: { amount: 1 } } as Refund
  const error = new AppError('PAYMENT_UNAVAILABLE', { details: { isPostponed: true } })
  const refundPayment = vi.fn(async () =>
    Date.now() < dueAtMs ? Promise.reject(error) : 'REFUNDED',
  )
  const ports = {
    records: {
      async listStalled() {
        // Rounds of a minute make the day cheaper to simulate.
        await clock.sleep(60_000)
        const refunds = refund.state === 'pending' ? [refund] : []
        return { purchases: [], refunds, unpaid: [], queued: noneQueued }
      },
      async advanceRefund(_: Refund, { to: state }: RefundStep) {
        refund = { ...refund, state }
        return refund
      },
    },
    reservations: { listDueRefunds: async () => [], countRefund: async () => undefined },
    hosted: { refundPayment },
    clock,
    random: seededRandom(1),
  } as unknown as Ports
  const report = vi.fn()
  const recovery = startRecovery({
    ports,
    turns: {} as Turns,
    claimedBy: 'b',
    report,
    onError: report,
  })

  await vi.advanceTimersByTimeAsync(dayMs + 1.1 * hourMs)
  expect(refund.state).toBe('completed')
  expect(refundPayment.mock.calls.length).toBeLessThan(60)
  expect(report).toHaveBeenCalledTimes(refundPayment.mock.calls.length - 1)
  await Promise.all([recovery.stop(), vi.advanceTimersByTimeAsync(120_000)])
})
