/** Webhooks are verified, and say only which purchase to look at. */
import { expect, it } from 'vitest'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { readWebhook, type Webhook } from '../../../integrations/stripe/webhook.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import type { SignedWebhook } from '../../stripe/account.ts'
import { openShop } from './shop.ts'

it("needs Stripe's signature, of this body and of the last minutes [Y16]", async () => {
  const { account, options, clock, open } = openShop()
  const checkout = await open()
  account.pay(checkout.checkoutId)
  const signed = account.takeWebhooks().at(-1) as SignedWebhook
  const read = (changes: Partial<Webhook>, settings = options, laterMs = 0) =>
    readWebhook({ ...signed, ...changes }, settings, clock.nowMs + laterMs)

  expect(await read({ body: Buffer.from(signed.body) }, options, 300_000)).toEqual(checkout)
  for (const refused of [
    () => read({ signature: undefined }),
    () => read({ signature: 't=1,v1=00' }),
    () => read({ body: signed.body.replaceAll('"p1"', '"p2"') }),
    () => read({ body: '' }),
    () => read({}, { ...options, webhookSecret: 'whsec_of_somebody_else' }),
    () => read({}, { ...options, webhookSecret: undefined }),
    () => read({}, options, 301_000),
  ]) {
    expect(await errorOf(refused())).toMatchObject({ code: 'INVALID_ARGUMENT', definite: true })
  }
})

it('leads to the present state, however late and in whatever order it comes [Y16]', async () => {
  const { client, account, options, clock, open } = openShop()
  const checkout = await open()
  account.decline(checkout.checkoutId)
  account.pay(checkout.checkoutId)
  await client.voidPayment(checkout)
  const webhooks = account.takeWebhooks()
  expect(webhooks).toHaveLength(4)
  for (const webhook of [...webhooks.toReversed(), ...webhooks]) {
    const hint = await readWebhook(webhook, options, clock.nowMs)
    expect(hint?.reference).toBe(checkout.reference)
    expect((await client.getPayment({ ...checkout, ...hint })).status).toBe('VOIDED')
  }
})

it('means nothing if it is about a payment of others [Y16]', async () => {
  const { account, options, clock, captured } = openShop()
  const theirs = await captured(1000, createStripeClient({ ...options, marketplace: 'other' }))
  account.refundInDashboard(theirs.checkoutId)
  const hints = account.takeWebhooks().map((one) => readWebhook(one, options, clock.nowMs))
  expect(await Promise.all(hints)).toEqual([undefined, undefined, undefined, undefined])
})
