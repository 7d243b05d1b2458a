import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createCheckout } from '../../../purchases/request/checkout.ts'
import type { Ports } from '../../../purchases/ports.ts'
import { purchaseIn } from '../../../purchases/groups/records.ts'
import { CLAIM_SECONDS } from '../../../purchases/timing.ts'
import { AppError } from '../../../common/errors.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { card, openMarket, turnsOf } from './market.ts'

type Call = readonly [method: string, requestId: string | undefined]

/**
 * The payment service answers once `letPay` is called. `calls` are those to all services, in
 * order.
 */
async function openStore({ isUnreadable = false, answerWithinMs = 300 } = {}) {
  const { ports, groups, customers } = await openMarket()
  const { promise: paid, resolve: letPay } = gate()
  const calls: Call[] = []
  const reported: string[] = []
  const { records, payments } = ports
  const watched: Ports = {
    ...ports,
    records: recording(
      isUnreadable
        ? { ...records, get: () => Promise.reject(new AppError('UNAVAILABLE')) }
        : records,
      calls,
    ),
    reservations: recording(ports.reservations, calls),
    payments: recording(
      {
        ...payments,
        processPayment: async (request, deadline) => {
          await paid
          return payments.processPayment(request, deadline)
        },
      },
      calls,
    ),
  }
  const report = (_purchaseId: string, _error: unknown, requestId: string) => {
    reported.push(requestId)
  }
  const checkout = createCheckout({
    ports: watched,
    turns: turnsOf(watched, { atOnce: 2_000 }),
    report,
    answerWithinMs,
  })
  const open = async (claimedBy: string) => {
    const context = { requestId: 'open', fingerprint: '', keepForADay: true }
    const opening = { purchaseId: 'p1', cardLast4: '4242', claimedBy, claimSeconds: CLAIM_SECONDS }
    const reply = await groups.customers.openPurchase(
      { context, tokenHash: tokenHash(TOKEN), ...opening },
      { deadline: { atUnixMs: Date.now() + 5_000 } },
    )
    return { purchase: purchaseIn(reply), replayed: reply.replayed }
  }
  const buy = (claimedBy: string, address = '192.0.2.1') => {
    const deadline = { atUnixMs: Date.now(), requestId: `r-${claimedBy}` }
    const beforeWaiting = async () => ({ tier: 'standard', isOpened: async () => false }) as const
    const request = { beforeWaiting, card, claimedBy, address, deadline }
    return checkout.run({ ...request, open: () => open(claimedBy) })
  }
  const state = () => customers.all(purchases)[0]?.state
  return { checkout, buy, state, letPay, calls, reported }
}

function gate(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined
  const promise = new Promise<void>((finishPurchase) => {
    resolve = finishPurchase
  })
  return { promise, resolve }
}

function recording<Service extends object>(service: Service, calls: Call[]): Service {
  return new Proxy(service, {
    get:
      (target, method) =>
      (...given: unknown[]) => {
        const deadline = given.at(-1) as { readonly requestId?: string }
        calls.push([String(method), deadline.requestId])
        return (Reflect.get(target, method) as (...given: unknown[]) => unknown)(...given)
      },
  })
}

describe('a purchase that takes long', () => {
  it('is returned as it is when the time is up, and continues', async () => {
    const { checkout, buy, state, letPay } = await openStore()
    expect(isOpen((await buy('me')).purchase.state)).toBe(true)
    letPay()
    await checkout.drain(5_000)
    expect(state()).toBe('completed')
  })

  it('delays the end of its server, but only for a limited time', async () => {
    const { checkout, buy, state, letPay } = await openStore({ answerWithinMs: 10 })
    await buy('me')
    const startedAtMs = Date.now()
    await checkout.drain(50)
    expect(Date.now() - startedAtMs).toBeGreaterThanOrEqual(45)
    expect(state()).not.toBe('completed')
    letPay()
    await checkout.drain(5_000)
  })
})

it('an address that repeats a purchase a thousand times leaves room for others [L6]', async () => {
  const { checkout, buy, letPay } = await openStore({ answerWithinMs: 0 })
  const repeats = Array.from({ length: 1_000 }, (_, n) => buy(`thief-${n}`))
  const refused = (await Promise.allSettled(repeats)).filter(({ status }) => status === 'rejected')
  expect(refused).toHaveLength(500)
  await expect(buy('other', '192.0.2.2')).resolves.toMatchObject({ isRepeat: true })
  letPay()
  await checkout.drain(60_000)
  await expect(buy('thief')).resolves.toMatchObject({ isRepeat: true })
})

it('a repeat leaves the line, also if its purchase is recorded late or a read fails [W4]', async () => {
  const { ports } = await openMarket()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const turns = turnsOf(ports)
  vi.spyOn(turns, 'takeFree').mockReturnValue(undefined)
  vi.spyOn(turns, 'waitInLine').mockReturnValue(new Promise(() => undefined))
  const skips = vi.spyOn(turns, 'withoutTurn')
  const isOpened = vi.fn(async () => true)
  isOpened.mockRejectedValueOnce(new AppError('UNAVAILABLE')).mockResolvedValueOnce(false)
  const checkout = createCheckout({ ports, turns, report: () => undefined, answerWithinMs: 0 })
  const answer = checkout.run({
    claimedBy: 'me',
    address: '192.0.2.1',
    deadline: { atUnixMs: Infinity, requestId: 'r-me' },
    beforeWaiting: async () => ({ tier: 'standard', isOpened }),
    open: () => Promise.reject(new Error('it goes on')),
  })
  await Promise.all([
    expect(answer).rejects.toThrow('it goes on'),
    vi.advanceTimersByTimeAsync(120_000),
  ])
  expect(isOpened).toHaveBeenCalledTimes(3)
  expect(skips).toHaveReturnedWith(expect.objectContaining({ queue: { max: 100 } }))
})

describe('the id of the HTTP request', () => {
  it('goes into every call, and into what is reported', async () => {
    const { checkout, buy, letPay, calls, reported } = await openStore({ isUnreadable: true })
    await buy('me')
    letPay()
    await checkout.drain(5_000)
    const steps = ['reserve', 'advance', 'processPayment', 'advance', 'confirm', 'advance']
    // When the time to answer is up, the record is read once. That may happen between any steps.
    const isStep = (method: unknown) => method !== 'get' && method !== 'needsSilentGroup'
    expect(calls.filter(([method]) => isStep(method))).toEqual(steps.map((one) => [one, 'r-me']))
    expect(calls.filter(([method]) => method === 'get')).toEqual([['get', 'r-me']])
    expect(reported).toEqual(['r-me'])
  })

  it('stays that of the waiting request when another request drives the purchase', async () => {
    const { checkout, buy, letPay, calls } = await openStore()
    await buy('first')
    const before = calls.length
    await buy('second')
    const polls = calls.slice(before)
    expect(polls.length).toBeGreaterThan(1)
    expect(polls).toEqual(polls.map(() => ['get', 'r-second']))
    letPay()
    await checkout.drain(5_000)
  })
})
