/** Which processes read which variables, found by running the configuration of each. */
import { buyerConfig } from '../../../buyer/config.ts'
import { SLOTS } from '../../../common/product-groups.ts'
import { consortiumConfig } from '../../../integrations/consortium/config.ts'
import { customersReplicaConfig } from '../../../db-customers/config.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { officeConfig } from '../../../office/config.ts'
import { paymentConfig } from '../../../payment-soap/config.ts'
import { stripeConfig } from '../../../integrations/stripe/config.ts'
import { loadConfig } from '../../../platform/config.ts'
import {
  ConfigError,
  type ConfigReader,
  type Environment,
} from '../../../platform/config-reader.ts'
import { isCommonVariable, variableNames } from '../../../platform/settings/names.ts'
import { portalsConfig } from '../../../portals/config.ts'
import { shopConfig } from '../../../roles/config.ts'
import { sellerConfig } from '../../../seller/config.ts'
import type { Group } from '../plan.ts'

/** `office` is the one that `./agora up` serves in its own process. */
export type Reader = Group | 'office'

const configs: Readonly<Record<Reader, (read: ConfigReader) => object>> = {
  customers: customersReplicaConfig,
  products: productsReplicaConfig,
  payment: paymentConfig,
  sellers: sellerConfig,
  buyers: buyerConfig,
  partners: portalsConfig,
  office: (read) => [officeConfig, shopConfig, consortiumConfig, stripeConfig].map((f) => f(read)),
}

/** Some variables are read only if one of these is set. */
const everythingOn: Environment = {
  PRODUCT_GROUPS: String(SLOTS),
  PAYMENT_PROVIDER: 'stripe',
  SMTP_URL: 'smtp://localhost',
}

/** Only commands read these, or they matter only at the moment of a start. */
const ofNoProcess = ['CHROMIUM', 'PORTAL_KEY', 'CLUSTER_SECRET_CHANGED']

let readers: ReadonlyMap<string, ReadonlySet<string>> | undefined

/** Whether a change of this variable can change what the reader does. */
export function reads(reader: Reader, variable: string): boolean {
  if (ofNoProcess.includes(variable)) return false
  readers ??= new Map(Object.entries(configs).map(([name, config]) => [name, readBy(config)]))
  if (readers.get(reader)?.has(variable)) return true
  if (reader === 'office' || [...readers.values()].some((read) => read.has(variable))) return false
  // What no configuration asks for may be read by Node.js or a library, in every process.
  return variableNames().has(variable) || isCommonVariable(variable) || /_proxy$/i.test(variable)
}

function readBy(config: (read: ConfigReader) => object): Set<string> {
  const read = new Set<string>()
  const get = (_: unknown, name: string): string | undefined => {
    read.add(name)
    return everythingOn[name]
  }
  try {
    loadConfig(config, new Proxy<Environment>({}, { get }))
  } catch (error) {
    // It is thrown after all variables have been read.
    if (!(error instanceof ConfigError)) throw error
  }
  return read
}
