/** Webhooks are only hints: signed, but lost, repeated and reordered. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { lineageIn } from '../../../purchases/payments/lineage.ts'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { usd } from '../../../operations/demo/people.ts'
import { connectSteps } from '../../../operations/settle/steps.ts'
import { eventually } from '../../../platform/until.ts'
import { credentials, type SignedWebhook, settingsOf } from '../../stripe/account.ts'
import { outcomeOf } from '../checkout/market.ts'
import { bookedAt, type StripeMarket } from './market.ts'
import { unpaidScene } from './purchases.ts'

export function hintRules(market: () => StripeMarket): void {
  beforeAll(() => market().stripe.sendWebhooksTo(undefined))
  afterAll(() => market().stripe.sendWebhooksTo(market().webhookUrl))

  /** As Stripe does, it repeats them if the server has run out of time. */
  const deliver = (webhooks: readonly SignedWebhook[]): Promise<void> =>
    eventually(async () => {
      expect(new Set(await market().stripe.deliver(webhooks))).toEqual(new Set([200]))
    })

  it('a purchase completes without any, and late ones change nothing [Y16]', async () => {
    const { stripe } = market()
    const { shop, buyer, unpaid } = await unpaidScene(market())
    stripe.account.pay(unpaid.checkoutId)
    const bought = await outcomeOf(buyer, unpaid)
    expect(bought.state).toBe('completed')

    const webhooks = stripe.account.takeWebhooks()
    await deliver([...webhooks.toReversed(), ...webhooks])
    expect(await buyer.getPurchase(unpaid.id)).toEqual(bought)
    expect(bookedAt(market(), unpaid)).toMatchObject({ captures: 1, refunded: 0 })
    expect(await shop.orders()).toHaveLength(1)
  })

  it('a signed one cancels the payment of a lost purchase, and others do nothing [Y14, Y16]', async () => {
    const { stripe } = market()
    const settings = settingsOf({ currency: 'USD', currencyDecimals: 2 })
    const steps = connectSteps(existingCluster(market().directory.path))
    onTestFinished(steps.close)
    const readLineage = lineageIn(steps.customers)
    const options = { ...settings, apiUrl: stripe.url, timeoutMs: 60_000, readLineage }
    const client = createStripeClient(options)
    const urls = { successUrl: stripe.url, cancelUrl: stripe.url }
    const lost = { reference: 'pLost', amount: usd(900), description: 'Lamp', limitSeconds: 900 }
    const { checkoutId } = await client.openCheckout({ ...lost, ...urls }).finally(client.close)
    const status = () => stripe.account.books().find((one) => one.checkoutId === checkoutId)?.status
    stripe.account.pay(checkoutId)
    const webhooks = stripe.account.takeWebhooks()

    const changed = webhooks.map(({ body, signature }) => ({ body: `${body} `, signature }))
    const unsigned = webhooks.map(({ body }) => ({ body, signature: '' }))
    expect(new Set(await stripe.deliver([...changed, ...unsigned]))).toEqual(new Set([400]))
    expect(status()).toBe('authorized')
    await deliver(webhooks)
    expect(status()).toBe('canceled')

    const log = (): string => readFileSync(market().directory.logPath('buyer-0'), 'utf8')
    await expect.poll(log).toContain(checkoutId)
    expect(log()).not.toContain(credentials.secretKey)
  })
}
