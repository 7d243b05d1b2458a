import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { watchAvailability } from './availability.ts'
import { watchPayments } from './trouble.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const sleep = (durationMs: number) => new Promise<void>((wake) => setTimeout(wake, durationMs))

function service(state: 'up' | 'closed' | 'silent') {
  const own = { state, calls: 0 }
  const getPayment = async () => {
    own.calls += 1
    if (own.state === 'up') return { status: 'UNKNOWN' } as const
    if (own.state === 'silent') await sleep(4_000)
    throw new AppError('PAYMENT_UNAVAILABLE')
  }
  const clock = { nowMs: Date.now, steadyMs: Date.now, sleep }
  const watched = watchPayments(
    { getPayment, processPayment: getPayment } as never,
    () => undefined,
  )
  const charge = () => watched.payments.processPayment({} as never)
  return Object.assign(own, { charge, isDown: watchAvailability(watched, clock) })
}

async function after(durationMs: number, answer: Promise<boolean>): Promise<boolean> {
  await vi.advanceTimersByTimeAsync(durationMs)
  return await answer
}

it('purchases share one question, and do not wait if it is answered', async () => {
  const payment = service('up')
  expect(await Promise.all([payment.isDown(), payment.isDown()])).toEqual([false, false])
  expect([await payment.isDown(), payment.calls]).toEqual([false, 1])
})

it('a charge that has just been answered saves the question', async () => {
  const payment = service('up')
  await vi.advanceTimersByTimeAsync(60_000)
  await payment.charge()
  expect([await payment.isDown(), payment.calls]).toEqual([false, 2])
  await vi.advanceTimersByTimeAsync(500)
  expect([await payment.isDown(), payment.calls]).toEqual([false, 3])
})

it('a service that has never started is down, and the first purchase after its start goes on', async () => {
  const payment = service('closed')
  expect(await after(3_000, payment.isDown())).toBe(true)
  const answer = payment.isDown()
  await vi.advanceTimersByTimeAsync(2_000)
  payment.state = 'up'
  expect(await after(1_000, answer)).toBe(false)
})

it.each(['closed', 'silent'] as const)(
  'a service that has become %s is down only once a reboot would be over',
  async (state) => {
    const payment = service('up')
    await vi.advanceTimersByTimeAsync(60_000)
    payment.state = state
    expect(await after(100_000, payment.isDown())).toBe(false)
    expect(await after(25_000, payment.isDown())).toBe(false)
    expect(await after(1_000, payment.isDown())).toBe(true)
  },
)

it('a first answer may be slow', async () => {
  expect(await after(10_000, service('silent').isDown())).toBe(false)
})
