/** All that Stripe knows of one payment, for the operator. Agora stores none of it. */
import type Stripe from 'stripe'
import { addressLines } from '../../common/orders/address.ts'
import { UNKNOWN_COUNTRY } from '../../common/orders/countries.ts'
import { fromStripe } from './amounts.ts'
import { type Api, pageAfter, unavailable } from './api.ts'
import { stateOfDispute } from './disputes.ts'
import { goodsIn, type NamedGoods } from './goods.ts'
import { keys, referenceOf } from './metadata.ts'
import { allRefundsOf, hasFailed, leftOf, withRefunds } from './refunds.ts'
import { type Checkout, expanded, intentOf, readSession, type Session } from './sessions.ts'

export type PaymentDetails = {
  /** Of the PaymentIntent. */
  readonly id: string
  /** What the buyer has not got back, by a refund or by a lost dispute. In minor units. */
  readonly amountLeft: number
  /** A dispute is open. */
  readonly isDisputed: boolean
  /** The ids of the refunds that were made at Stripe, and are not dismissed. */
  readonly foreignRefunds: readonly string[]
  readonly paidAtUnixMs: number
  /** These three may be empty. */
  readonly last4: string
  readonly name: string
  readonly email: string
  /** The lines of the shipping address, if Stripe has one. */
  readonly address: readonly string[]
  readonly goods: NamedGoods | undefined
  /** Only without `goods`: what the buyer saw on the page. */
  readonly description: string
}

/** For a payment that was captured. PAYMENT_UNAVAILABLE if this key does not see it. */
export async function readDetails(api: Api, checkout: Checkout): Promise<PaymentDetails> {
  const session = await readSession(api, checkout, withRefunds)
  const intent = intentOf(session)
  const charge = expanded(intent?.latest_charge ?? null)
  if (session === undefined || intent === undefined || charge === undefined) {
    throw unavailable(`it has no payment in ${checkout.checkoutId}. Check STRIPE_SECRET_KEY`)
  }
  const refunds = await allRefundsOf(api, intent)
  const disputes = charge.disputed ? await disputesOf(api, intent.id) : []
  const left = disputes
    .filter((dispute) => stateOfDispute(dispute) === 'lost')
    .reduce((rest, { amount }) => rest - amount, leftOf(intent, refunds))
  const isForeign = (refund: Stripe.Refund): boolean =>
    referenceOf(refund) === undefined &&
    !hasFailed(refund) &&
    intent.metadata[keys.dismissed(refund.id)] !== refund.status
  const goods = goodsIn(session)
  return {
    id: intent.id,
    amountLeft: fromStripe(Math.max(0, left), intent.currency, api.settings).amount,
    isDisputed: disputes.some((dispute) => stateOfDispute(dispute) === 'open'),
    foreignRefunds: refunds.filter(isForeign).map(({ id }) => id),
    paidAtUnixMs: charge.created * 1000,
    last4: charge.payment_method_details?.card?.last4 ?? '',
    name: session.customer_details?.name ?? '',
    email: session.customer_details?.email ?? '',
    address: addressIn(session),
    goods,
    description: goods === undefined ? await descriptionOf(api, session) : '',
  }
}

async function disputesOf(api: Api, intentId: string): Promise<Stripe.Dispute[]> {
  const wanted = { payment_intent: intentId, ...pageAfter(undefined) }
  return (await api.call('disputes.list', (stripe, to) => stripe.disputes.list(wanted, to))).data
}

function addressIn({ collected_information }: Session): string[] {
  const { name, address } = collected_information?.shipping_details ?? {}
  return addressLines({
    name: name ?? '',
    line1: address?.line1 ?? '',
    line2: address?.line2 ?? '',
    city: address?.city ?? '',
    region: address?.state ?? '',
    postalCode: address?.postal_code ?? '',
    country: address?.country || UNKNOWN_COUNTRY,
  })
}

async function descriptionOf(api: Api, { id }: Session): Promise<string> {
  const { data } = await api.call('checkout.sessions.listLineItems', (stripe, limits) =>
    stripe.checkout.sessions.listLineItems(id, {}, limits),
  )
  return data.flatMap(({ description }) => description ?? []).join(', ')
}
