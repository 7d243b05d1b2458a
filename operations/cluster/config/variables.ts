/** The variables that a start records, for other commands and later starts. */
import { groupNumbers, productDbsVariable, SLOTS } from '../../../common/product-groups.ts'
import { shellEnvironment } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'

export const addressVariables: readonly string[] = [
  'SELLER_SERVERS',
  'BUYER_SERVERS',
  'PAYMENT_URL',
  'ADMIN_PORTALS',
  'ORDER_PORTALS',
  'CUSTOMER_DBS',
  'PRODUCT_GROUPS',
  ...groupNumbers(SLOTS).map(productDbsVariable),
]

export const engineVariables = ['CUSTOMERS_ENGINE', 'PRODUCTS_ENGINE'] as const

/** Other terminals must use the same as the processes. */
export const sharedVariables = [...engineVariables, 'CURRENCY', 'MARKETPLACE_NAME', 'CONSORTIUM']

/**
 * `./agora settings` changes the categories that the servers have, and `status` must know whether
 * they are open to the network. A new start may drop both.
 */
export const runningVariables = [...sharedVariables, 'CATEGORY_NAMES', 'LISTEN_ADDRESS']

/** A marketplace can give these up, so the record of an earlier start must not bring them back. */
export const optionalVariables = [
  'MARKETPLACE_NAME',
  'CONSORTIUM',
  'ADMIN_PORTALS',
  'ORDER_PORTALS',
]

/** In the record of a start, it lists those of them that were set in `.env`. */
export const fromFileKey = 'FROM_ENV_FILE'

/** For the record of a start. `given` is its environment, completed by `.env`. */
export function noteOfFile(given: Environment): Record<string, string> {
  const shell = shellEnvironment()
  const names = optionalVariables.filter((name) => given[name] && !shell[name])
  return names.length === 0 ? {} : { [fromFileKey]: names.join(',') }
}
