/** Checks whether this machine reaches Stripe, and what its settings lack. It sends no request. */
import { paymentAddress } from '../../payment-soap/config.ts'
import { isTestKey } from '../../payment-stripe/config.ts'
import { connectionProblem } from '../../platform/connection.ts'
import type { ClusterConfig } from '../config.ts'
import { error, type Finding, ok, warning } from './finding.ts'

const subject = 'Stripe'
const page = 'see docs/operating/stripe.md'

/** Only for a machine with a buyer server. Without a key there is nothing to say. */
export async function checkStripe(config: ClusterConfig): Promise<Finding[]> {
  const { stripe, paymentProvider, siteUrls, hasBookstoreDoor } = config
  if (stripe === undefined) return []
  const { apiUrl, secretKey, webhookSecret } = stripe
  const problem = await connectionProblem(paymentAddress(apiUrl))
  const mode = isTestKey(secretKey) ? 'test mode' : 'real money'
  const reached =
    problem === ''
      ? ok(subject, `${apiUrl} takes connections; the key is for ${mode}`)
      : error(
          subject,
          `${apiUrl} does not answer: ${problem}`,
          `let this machine reach it; ${page}`,
        )
  if (paymentProvider === 'mock') {
    return [reached, ok(subject, 'PAYMENT_PROVIDER is mock, so only earlier purchases use Stripe')]
  }
  const lacks = [
    webhookSecret === undefined &&
      'STRIPE_WEBHOOK_SECRET is not set, so payments are noticed later',
    siteUrls.buyer.length === 0 &&
      'SHOP_URLS is not set, so buyers come back to an address in BUYER_SERVERS',
    hasBookstoreDoor && 'BOOKSTORE_CHECKOUT is yes, but POST /checkout needs card numbers',
  ]
  return [reached, ...lacks.flatMap((text) => (text ? [warning(subject, text, page)] : []))]
}
