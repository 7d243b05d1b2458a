/** A small cluster that pays at the stand-in for Stripe, and the steps that its tests share. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type BuyerClient, createBuyerClient, type PurchaseBody } from '../../../buyer/api.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { environmentOf } from '../../../operations/cluster/processes/environment.ts'
import { planCluster } from '../../../operations/cluster/plan.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import type { BookedPayment } from '../../stripe/account.ts'
import { checkoutIdOf, type StandIn, startStandIn } from '../../stripe/stand-in.ts'
import { type Market, openMarket, outcomeOf } from '../checkout/market.ts'
import { kill, startAgain, untilReady } from '../outages.ts'
import { patientWith } from '../patience.ts'
import { uniqueName } from '../people.ts'

/**
 * The stand-in runs in the test's process, so a command that calls it needs `agoraMeanwhile`.
 * Webhooks go to `webhookUrl` as they arise.
 */
export type StripeMarket = Market & { readonly stripe: StandIn; readonly webhookUrl: string }

const smallest = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']

/** The settings of a cluster that pays there. */
export const payingAt = ({ variables }: StandIn): Readonly<Record<string, string>> => ({
  ...variables,
  ...patientWith('paymentPage'),
})

export async function openStripeMarket(
  settings: Readonly<Record<string, string>> = {},
  flags: readonly string[] = smallest,
): Promise<StripeMarket> {
  const stripe = await startStandIn()
  const market = await openMarket(flags, { ...payingAt(stripe), ...settings }).catch(
    async (error: unknown) => {
      await stripe.close()
      throw error
    },
  )
  const webhookUrl = `${market.report.buyers[0]}/webhooks/stripe`
  stripe.sendWebhooksTo(webhookUrl)
  return { ...market, stripe, webhookUrl, remove: () => market.remove().finally(stripe.close) }
}

export type Unpaid = PurchaseBody & { readonly checkoutId: string }

/** Buys the cart, and resolves once the purchase waits for its payment. */
export async function beginUnpaid(buyer: BuyerClient): Promise<Unpaid> {
  return await untilPayable(buyer, await buyer.startPurchase(await buyer.cart(), undefined))
}

/** If the purchase fails instead, it throws once the cart is free again. */
export async function untilPayable(buyer: BuyerClient, started: PurchaseBody): Promise<Unpaid> {
  let purchase = started
  await until(async () => {
    if (purchase.payment === undefined) purchase = await buyer.getPurchase(purchase.id)
    if (purchase.state === 'failed') throw new Error(purchase.failure?.message)
    return purchase.payment !== undefined
  }, `${purchase.id} can be paid`)
  return { ...purchase, checkoutId: checkoutIdOf(purchase.payment?.url ?? '') }
}

/** Buys the cart and pays for it. Resolves once the purchase has ended. */
export async function buyAndPay({ stripe }: StripeMarket, buyer: BuyerClient): Promise<Unpaid> {
  const unpaid = await beginUnpaid(buyer)
  stripe.account.pay(unpaid.checkoutId)
  return { ...(await outcomeOf(buyer, unpaid)), checkoutId: unpaid.checkoutId }
}

export function bookedAt({ stripe }: StripeMarket, { checkoutId }: Unpaid): BookedPayment {
  const booked = stripe.account.books().find((one) => one.checkoutId === checkoutId)
  if (booked === undefined) throw new Error(`The stand-in has no checkout ${checkoutId}`)
  return booked
}

/** While `work` runs, buyer-1 has these settings. `work` gets a new buyer who calls only it. */
export async function withOtherSettings<Result>(
  market: StripeMarket,
  settings: Readonly<Record<string, string>>,
  work: (buyer: BuyerClient) => Promise<Result>,
): Promise<Result> {
  const cluster = existingCluster(market.directory.path)
  const { argv = [] } = planCluster(cluster.config).find(({ name }) => name === 'buyer-1') ?? {}
  const env = {
    ...process.env,
    ...environmentOf(cluster, 'buyers'),
    ...payingAt(market.stripe),
    ARGON2_MEMORY_KIB: '1024',
    ...settings,
  }
  kill(market, 'buyer-1')
  await until(() => market.process('buyer-1').pid === undefined, 'buyer-1 has ended')
  const server = spawn(process.execPath, argv, { env, stdio: 'ignore' })
  const ended = once(server, 'exit')
  try {
    await untilReady(market, 'buyer-1')
    const servers = market.report.buyers.slice(1, 2)
    const buyer = createBuyerClient({ servers, giveUpAfterMs: 60_000 })
    await signUp(buyer, uniqueName('b'))
    return await work(buyer)
  } finally {
    server.kill('SIGKILL')
    await ended
    await startAgain(market, 'buyer-1')
  }
}
