import { resolve } from 'node:path'
import { consortiumConfig } from '../integrations/consortium/config.ts'
import { mailConfig } from '../integrations/mail/config.ts'
import { paymentConfig } from '../payment-soap/config.ts'
import { stripeConfig } from '../integrations/stripe/config.ts'
import { assetPath } from '../platform/assets.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import { buyerServers, sellerServers, shopConfig } from '../roles/config.ts'

export const usualRules = assetPath('buyer/screening/usual-rules.yaml')
/** What /readyz tells `./agora status`. */
export const invalidRulesNote = 'its screening file is not valid, so the earlier rules stay'

export type BuyerConfig = ReturnType<typeof buyerConfig>

export function buyerConfig(read: ConfigReader) {
  return {
    buyerServers: buyerServers(read),
    /** For the front page's link to the desk. */
    sellerServers: sellerServers(read),
    /** How many purchases one server drives at once, and how many may wait for all of them. */
    purchasesAtOnce: read.integer('PURCHASES_AT_ONCE', 32, [1, 10_000]),
    queueMax: read.integer('PURCHASE_QUEUE_MAX', 10_000, [1, 1_000_000]),
    /** With a payment page: how long a buyer has, and how many units a new one may hold. */
    unpaid: {
      // Stripe keeps a page open for less than a day.
      limitSeconds: read.integer('PAYMENT_LIMIT_SECONDS', 900, [1, 23 * 3_600]),
      unitsMax: read.integer('UNPAID_UNITS_MAX', 250, [0, 1_000_000_000]),
    },
    screeningRules: resolve(read.optional('SCREENING_RULES') ?? usualRules),
    hasBookstoreDoor: read.oneOf('BOOKSTORE_CHECKOUT', ['yes', 'no'], 'no') === 'yes',
    trustsClientCard: read.oneOf('BOOKSTORE_CLIENT_CARD', ['yes', 'no'], 'no') === 'yes',
    ...consortiumConfig(read),
    ...mailConfig(read),
    ...paymentConfig(read),
    ...stripeConfig(read),
    ...shopConfig(read),
  }
}
