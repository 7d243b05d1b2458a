/** Makes the settings that all machines of a hosts file share. */
import { type Group, isDatabaseGroup, localAddresses } from '../../operations/cluster/plan.ts'
import { groupNumbers, productDbsVariable, productGroupName } from '../../common/product-groups.ts'
import { type PortalKind, portalVariables } from '../../portals/config.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { Host, HostsFile } from './hosts-file.ts'

/** The variables for .env, with the ports that `./agora up` uses. Throws UsageError. */
export function clusterSettings({ hosts, settings }: HostsFile): Record<string, string> {
  const members = (group: Group, number = 1): Host[] => {
    const found = hosts.filter(
      (host) => host.group === group && (host.productGroup ?? 1) === number,
    )
    if (found.length > 0) return found.sort((a, b) => a.number - b.number)
    const name = group === 'products' ? productGroupName(number) : group
    throw new UsageError(`The hosts file has no line for ${name}.`)
  }
  const numbers = (group: Group, number = 1) => members(group, number).map((host) => host.number)
  const count = (group: Group): number => requireNumbered(members(group), group)
  const productGroups = Math.max(1, ...hosts.map(({ productGroup = 1 }) => productGroup))
  const further = groupNumbers(productGroups).slice(1)
  const onLoopback = localAddresses({
    customers: numbers('customers'),
    products: numbers('products'),
    productGroups,
    otherProducts: Object.fromEntries(further.map((one) => [one, numbers('products', one)])),
    sellers: count('sellers'),
    buyers: count('buyers'),
    basePort: 5000,
  })
  const placed = (variable: string, group: Group, number = 1): string => {
    const addresses = (onLoopback[variable] ?? '').split(',')
    return members(group, number)
      .map(({ address }, index) => addresses[index]?.replace('127.0.0.1', address))
      .join(',')
  }
  const ofFurther = further.map((number) => {
    const variable = productDbsVariable(number)
    return [variable, placed(variable, 'products', number)]
  })
  return {
    ...settings,
    ...portalSettings(hosts),
    CUSTOMER_DBS: placed('CUSTOMER_DBS', 'customers'),
    PRODUCT_DBS: placed('PRODUCT_DBS', 'products'),
    ...(productGroups > 1 && { PRODUCT_GROUPS: String(productGroups) }),
    ...Object.fromEntries(ofFurther),
    SELLER_SERVERS: placed('SELLER_SERVERS', 'sellers'),
    BUYER_SERVERS: placed('BUYER_SERVERS', 'buyers'),
    PAYMENT_URL: placed('PAYMENT_URL', 'payment'),
  }
}

const addressVariable =
  /^((CUSTOMER|PRODUCT)_DBS(_\d)?|(SELLER|BUYER)_SERVERS|PAYMENT_URL|\w+_PORTALS)$/
/** A machine has these only while it has buyer servers. See hosts_for in deploy.sh. */
const buyersVariable = /^(SMTP_URL|MAIL_FROM|PAYMENT_PROVIDER|STRIPE_\w+)$/
/** And these only while it has products replicas. */
const productsVariable = /^PICTURES_S3_\w+_KEY$/

/**
 * The lists of addresses that the processes of a group must be restarted for. They learn the members
 * of a group of replicas, unless its engine is `postgres`.
 */
export function addressesReadBy(
  group: Group,
  settings: Readonly<Record<string, string>>,
): string[] {
  if (isDatabaseGroup(group) || group === 'payment') return []
  const isFixed = (name: string): boolean =>
    (name === 'CUSTOMER_DBS' && settings.CUSTOMERS_ENGINE === 'postgres') ||
    (name.startsWith('PRODUCT_DBS') && settings.PRODUCTS_ENGINE === 'postgres')
  // A server tells its pages where the other servers are.
  const own = {
    sellers: ['SELLER_SERVERS'],
    buyers: ['BUYER_SERVERS', 'PAYMENT_URL'],
    partners: [],
  }
  return [...own[group], ...Object.keys(settings).filter(isFixed)]
}

/** The settings that the processes of a group must be restarted for. */
export function settingsReadBy(
  group: Group,
  settings: Readonly<Record<string, string>>,
): [string, string][] {
  const read = addressesReadBy(group, settings)
  const isForOthers = (name: string): boolean =>
    (group !== 'buyers' && buyersVariable.test(name)) ||
    (group !== 'products' && productsVariable.test(name))
  return Object.entries(settings).filter(([name]) =>
    addressVariable.test(name) ? read.includes(name) : !isForOthers(name),
  )
}

const firstPortalPorts: Readonly<Record<PortalKind, number>> = { admin: 5100, order: 5150 }

/** Only for the kinds that the hosts file has. */
function portalSettings(hosts: readonly Host[]): Record<string, string> {
  const settings: Record<string, string> = {}
  for (const kind of ['admin', 'order'] as const) {
    const portals = hosts.filter((host) => host.kind === kind).sort((a, b) => a.number - b.number)
    if (portals.length === 0) continue
    requireNumbered(portals, `${kind} portals`)
    settings[portalVariables[kind]] = portals
      .map(({ address, number }) => `${address}:${firstPortalPorts[kind] + 5 * number}`)
      .join(',')
  }
  return settings
}

/** Servers are known by their place in the list. Returns how many there are. */
function requireNumbered(servers: readonly Host[], name: string): number {
  const found = servers.map(({ number }) => number)
  if (found.every((number, index) => number === index)) return found.length
  throw new UsageError(
    `The hosts file numbers the ${name} ${found.join(', ')}. Expected 0, 1, 2 and so on.`,
  )
}
