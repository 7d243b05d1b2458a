/** Which of Stripe's errors a buyer server shows to the operator, and for how long. */
import { expect, it } from 'vitest'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { Failures } from '../../../integrations/stripe/failures.ts'
import { ApiError, forbidden, invalid } from '../../stripe/objects.ts'
import { DAY_MS, openShop } from './shop.ts'

const opening = 'POST /v1/checkout/sessions$'

function openWatched() {
  const shop = openShop()
  const failures = new Failures(() => shop.clock.nowMs)
  const client = createStripeClient({ ...shop.options, onOutcome: failures.note })
  return {
    ...shop,
    client,
    tryToOpen: (amount = 1000) => shop.open(amount, client).catch(() => undefined),
    failing: () => failures.repeated().map(({ request, times }) => `${request} ${times}`),
  }
}

it.each([
  invalid('Your account cannot currently make live charges.'),
  forbidden(),
  new ApiError(429, { type: 'rate_limit_error', code: 'rate_limit', message: 'Too many.' }),
])('a repeated $status shows until that kind of request succeeds', async (error) => {
  const { account, client, clock, open, tryToOpen, failing } = openWatched()
  const checkout = await open()
  const allow = account.refuse(opening, error)
  await tryToOpen()
  expect(failing()).toEqual([])
  clock.nowMs += DAY_MS
  await tryToOpen()
  clock.nowMs += 3_600_000
  await client.getPayment(checkout)
  expect(failing()).toEqual(['checkout.sessions.create 2'])
  allow()
  await tryToOpen()
  expect(failing()).toEqual([])
})

it('a key that may not read events is no failure', async () => {
  const { account, client, failing } = openWatched()
  account.refuse('/v1/events', forbidden())
  for (const _ of [1, 2]) await client.listDisputes()
  expect(failing()).toEqual([])
})

it('an outage shows only while requests meet it', async () => {
  const { account, clock, tryToOpen, failing } = openWatched()
  for (const fault of ['lost-request', 'error-before'] as const) {
    account.failNext(fault)
    await tryToOpen()
  }
  expect(failing()).toEqual(['checkout.sessions.create 2'])
  clock.nowMs += 100_000
  expect(failing()).toEqual([])
})

it('a buyer cannot raise the alarm with small totals', async () => {
  const { tryToOpen, failing } = openWatched()
  for (const amount of [1, 2, 3]) expect(await tryToOpen(amount)).toBeUndefined()
  expect(failing()).toEqual([])
})
