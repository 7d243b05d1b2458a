/**
 * Reads a hosts file, which says what runs on each machine of a cluster (see hosts.example), and
 * makes the settings from it that all machines share.
 */
import { parseHostPort } from '../../common/host-port.ts'
import { type Group, localAddresses } from '../../cluster/plan.ts'
import { type PortalKind, portalVariables } from '../../portals/config.ts'
import { UsageError } from '../../roles/cli/failures.ts'

export type Host = {
  /** As in the address lists: IPv6 has brackets. */
  readonly address: string
  /** `client`: people use and look after the cluster from here. */
  readonly group: Group | 'client'
  /** The id of a replica, or the number of a server. */
  readonly number: number
  /** Of a portal. */
  readonly kind?: PortalKind
}

export type HostsFile = {
  readonly hosts: readonly Host[]
  /** Further variables of .env.example. */
  readonly settings: Readonly<Record<string, string>>
}

/** By the names of their processes. */
const groups: ReadonlyMap<string, Host['group']> = new Map([
  ['customers', 'customers'],
  ['products', 'products'],
  ['seller', 'sellers'],
  ['buyer', 'buyers'],
  ['payment', 'payment'],
  ['client', 'client'],
])

/** Throws UsageError, which names the line. */
export function parseHosts(text: string): HostsFile {
  const hosts: Host[] = []
  const settings: Record<string, string> = {}
  for (const [index, full] of text.split('\n').entries()) {
    const line = full.replace(/(^|\s)#.*/, '').trim()
    const [, variable, value = ''] = /^([A-Z][A-Z0-9_]*)=(.*)$/.exec(line) ?? []
    if (variable !== undefined) settings[variable] = value
    else if (line !== '') hosts.push(parseHost(line, `Line ${index + 1} of the hosts file`))
  }
  return { hosts, settings }
}

function parseHost(line: string, where: string): Host {
  const [address = '', name = ''] = line.split(/\s+/)
  if (parseHostPort(`${address}:1`) === undefined) {
    throw new UsageError(`${where}: "${address}" is not the address of a machine.`)
  }
  const [, kind, place] = /^(admin|order)-portal-(\d)$/.exec(name) ?? []
  if (kind === 'admin' || kind === 'order') {
    return { address, group: 'partners', number: Number(place), kind }
  }
  const [, word = '', number] = /^([a-z]+)(?:-(\d{1,2}))?$/.exec(name) ?? []
  const group = groups.get(word)
  const isNumbered = group !== 'payment' && group !== 'client'
  if (group !== undefined && isNumbered === (number !== undefined)) {
    return { address, group, number: Number(number ?? 0) }
  }
  throw new UsageError(
    `${where}: "${name}" is no process. Expected customers-0, products-0, seller-0, buyer-0, ` +
      'admin-portal-0, order-portal-0, payment or client.',
  )
}

/** The variables for .env, with the ports that `./agora up` uses. Throws UsageError. */
export function clusterSettings({ hosts, settings }: HostsFile): Record<string, string> {
  const members = (group: Group): Host[] => {
    const found = hosts.filter((host) => host.group === group)
    if (found.length > 0) return found.sort((a, b) => a.number - b.number)
    throw new UsageError(`The hosts file has no line for ${group}.`)
  }
  const numbers = (group: Group): number[] => members(group).map(({ number }) => number)
  const count = (group: Group): number => requireNumbered(members(group), group)
  const onLoopback = localAddresses({
    customers: numbers('customers'),
    products: numbers('products'),
    sellers: count('sellers'),
    buyers: count('buyers'),
    basePort: 5000,
  })
  const placed = (variable: string, group: Group): string => {
    const addresses = (onLoopback[variable] ?? '').split(',')
    return members(group)
      .map(({ address }, index) => addresses[index]?.replace('127.0.0.1', address))
      .join(',')
  }
  return {
    ...settings,
    ...portalSettings(hosts),
    CUSTOMER_DBS: placed('CUSTOMER_DBS', 'customers'),
    PRODUCT_DBS: placed('PRODUCT_DBS', 'products'),
    SELLER_SERVERS: placed('SELLER_SERVERS', 'sellers'),
    BUYER_SERVERS: placed('BUYER_SERVERS', 'buyers'),
    PAYMENT_URL: placed('PAYMENT_URL', 'payment'),
  }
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
