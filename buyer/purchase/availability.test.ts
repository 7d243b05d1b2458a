import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { watchAvailability } from './availability.ts'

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
  return Object.assign(own, { isDown: watchAvailability({ getPayment }, clock) })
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

it('a closed port is down, and the first purchase after its return goes on', async () => {
  const payment = service('closed')
  expect(await after(3_000, payment.isDown())).toBe(true)
  expect(await after(1_100, payment.isDown())).toBe(true)
  payment.state = 'up'
  expect(await after(500, payment.isDown())).toBe(false)
})

it('a purchase waits for a restart', async () => {
  const payment = service('closed')
  const answer = payment.isDown()
  await vi.advanceTimersByTimeAsync(2_000)
  payment.state = 'up'
  expect(await after(1_000, answer)).toBe(false)
})

it('silence counts only once it has lasted', async () => {
  const payment = service('silent')
  expect(await after(10_000, payment.isDown())).toBe(false)
  expect(await after(25_000, payment.isDown())).toBe(false)
  expect(await after(1_000, payment.isDown())).toBe(true)
})
