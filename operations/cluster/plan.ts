/**
 * Plans the processes of a cluster: their addresses, their programs, and how to check whether they
 * are ready.
 */
import { formatHostPort, type HostPort, type Member } from '../../common/host-port.ts'
import {
  groupNumbers,
  type ProductGroupName,
  productDbsVariable,
  productGroupName,
  productGroupOf,
  productPortOffset,
} from '../../common/product-groups.ts'
import { type PortalKind, portalName, portsOf } from '../../portals/config.ts'
import { paymentAddress } from '../../payment-soap/config.ts'
import { assetPath } from '../../platform/assets.ts'
import type { TlsFiles } from '../../platform/config.ts'
import { readText } from '../../platform/text-file.ts'
import type { ServerAddresses } from '../../roles/cli/context.ts'
import type { ClusterConfig } from './config.ts'

/**
 * Each group of processes and its program. The portals are `partners` in records, certificates and
 * the names of systemd units. People see groupName().
 */
export const programs = {
  customers: 'db-customers/main.js',
  products: 'db-products/main.js',
  payment: 'payment-soap/server.js',
  sellers: 'seller/server.js',
  buyers: 'buyer/server.js',
  partners: 'partners/server.js',
} as const

export type Group = keyof typeof programs
/** In the order of an upgrade: servers may call what only the new version of a service knows. */
export const groups = Object.keys(programs) as readonly Group[]
export type DatabaseGroup = 'customers' | 'products'

/** For messages. */
export function groupName(group: Group): string {
  return group === 'partners' ? 'portals' : group
}

/** The group that somebody has typed. `seller` and `sellers` mean the same. */
export function groupCalled(text: string): Group | undefined {
  return groups.find((group) =>
    [group, groupName(group)].some((name) => name === text || name === `${text}s`),
  )
}

export function isDatabaseGroup(group: Group): group is DatabaseGroup {
  return group === 'customers' || group === 'products'
}

export type PlannedProcess = {
  /** As users type it: `customers-0`, `seller-2`, `payment`. */
  readonly name: string
  readonly group: Group
  readonly host: string
  readonly port: number
  /** It listens at this address, too: LISTEN_ADDRESS. */
  readonly alsoAt?: string | undefined
  readonly udpPort?: number
  /** Further TCP ports. */
  readonly morePorts?: readonly number[]
  /** Program and arguments for `node`. */
  readonly argv: readonly string[]
  /** Answers 200 when the process is ready. Replicas have none: they answer gRPC health checks. */
  readonly readyUrl?: string
  /** These two are for the check whether it is ready. */
  readonly tls: TlsFiles | undefined
  /** CLUSTER_SECRET. */
  readonly secret: string
}

/** All processes of a configuration, databases first. */
export function planCluster(config: ClusterConfig): PlannedProcess[] {
  const { tls } = config
  return [
    ...replicaGroups(config).flatMap((group) =>
      group.members.map((member) => planReplica(config, group, member)),
    ),
    {
      name: 'payment',
      group: 'payment',
      ...paymentAddress(config.paymentUrl),
      argv: [programPath('payment')],
      readyUrl: new URL('/readyz', config.paymentUrl).href,
      tls,
      secret: config.payment.clusterSecret,
    },
    ...planServers(config, 'sellers'),
    ...planServers(config, 'buyers'),
    ...planPortals(config, 'admin'),
    ...planPortals(config, 'order'),
  ]
}

/** One group of replicas. There can be several of the kind `products`. */
export type ReplicaGroup = {
  readonly kind: DatabaseGroup
  readonly name: 'customers' | ProductGroupName
  readonly members: readonly Member[]
}

/** The variable that lists the members of a group. */
export function membersVariable(name: ReplicaGroup['name']): string {
  return name === 'customers' ? 'CUSTOMER_DBS' : productDbsVariable(productGroupOf(name))
}

/** Customers first. */
export function replicaGroups({ customerDbs, productGroups }: ClusterConfig): ReplicaGroup[] {
  return [
    { kind: 'customers', name: 'customers', members: customerDbs },
    ...productGroups.map((members, place) => {
      return { kind: 'products' as const, name: productGroupName(place + 1), members }
    }),
  ]
}

/** The same for all processes that do the same work: `products2` for `products2-0`. */
export function serviceOf({ name, group }: Pick<PlannedProcess, 'name' | 'group'>): string {
  return group === 'products' ? productGroupName(productGroupOf(name)) : group
}

export function planReplica(
  config: ClusterConfig,
  { kind: group, name }: ReplicaGroup,
  { id, host, port }: Member,
): PlannedProcess {
  const which = name === group ? [] : ['--group', String(productGroupOf(name))]
  return {
    name: `${name}-${id}`,
    group,
    host,
    port,
    // The members of the customers group exchange datagrams.
    ...(group === 'customers' ? { udpPort: port + 1 } : {}),
    argv: [programPath(group), ...which, '--id', String(id)],
    tls: config.tls,
    secret: config.clusterSecret,
  }
}

function planServers(config: ClusterConfig, group: 'sellers' | 'buyers'): PlannedProcess[] {
  const servers = group === 'sellers' ? config.sellerServers : config.buyerServers
  const urls = serverUrls(config)[group]
  return servers.map((address, index) => ({
    name: `${group === 'sellers' ? 'seller' : 'buyer'}-${index}`,
    group,
    ...address,
    argv: [programPath(group), '--index', String(index)],
    readyUrl: `${urls[index]}/readyz`,
    tls: config.tls,
    secret: config.clusterSecret,
  }))
}

function planPortals(config: ClusterConfig, kind: PortalKind): PlannedProcess[] {
  const { tls, clusterSecret: secret } = config
  return config.portals[kind].map((address, index) => {
    const { http, mqtt } = portsOf(address)
    const probes = formatHostPort({ ...address, port: http })
    return {
      name: portalName(kind, index),
      group: 'partners',
      ...address,
      morePorts: kind === 'admin' ? [http, mqtt] : [http],
      argv: [programPath('partners'), '--kind', kind, '--index', String(index)],
      readyUrl: `${tls === undefined ? 'http' : 'https'}://${probes}/readyz`,
      tls,
      secret,
    }
  })
}

function programPath(group: Group): string {
  return assetPath(`dist/${programs[group]}`)
}

/** Base URLs of the REST servers. */
export function serverUrls({ sellerServers, buyerServers, tls }: ClusterConfig): {
  sellers: string[]
  buyers: string[]
} {
  const scheme = tls === undefined ? 'http' : 'https'
  const url = (address: HostPort): string => `${scheme}://${formatHostPort(address)}`
  return { sellers: sellerServers.map(url), buyers: buyerServers.map(url) }
}

/** Where `./agora up` serves the cluster page and, unless OFFICE_SERVERS is set, the office. */
export function siteAddresses({ paymentUrl }: ClusterConfig): Record<'page' | 'office', HostPort> {
  const { port } = paymentAddress(paymentUrl)
  const host = '127.0.0.1'
  return { page: { host, port: port + 1 }, office: { host, port: port + 2 } }
}

/** What a client of the REST servers needs. */
export function serversOf(config: ClusterConfig, group: 'sellers' | 'buyers'): ServerAddresses {
  return { servers: serverUrls(config)[group], ca: config.tls && readText(config.tls.caPath) }
}

/** As `host:port`. */
export function portalAddresses({ portals: { admin, order } }: ClusterConfig) {
  return {
    adminPortals: admin.map(formatHostPort),
    orderPortals: order.map(formatHostPort),
    brokers: admin.map((address) => formatHostPort({ ...address, port: portsOf(address).mqtt })),
  }
}

/** How many processes of each group run on this machine, and from which port on. */
export type ClusterShape = {
  readonly sellers: number
  readonly buyers: number
  /** Portals of each kind. Default: none. */
  readonly portals?: number
  /** For the database groups: how many, or their ids. */
  readonly customers: number | readonly number[]
  readonly products: number | readonly number[]
  /** Default: 1. */
  readonly productGroups?: number
  /** The ids of the members of further products groups, by number. Default: as in the first. */
  readonly otherProducts?: Readonly<Record<number, readonly number[]>>
  /** The default shape uses the ports from here to 1,200 above. */
  readonly basePort: number
}

export const defaultShape: ClusterShape = {
  sellers: 4,
  buyers: 4,
  customers: 5,
  products: 5,
  basePort: 5000,
}

/** Each group survives the end of one process, and all of it fits a small machine. */
export const shapeOfInit = { customers: 3, products: 3, sellers: 2, buyers: 2 } as const

/**
 * Browsers and fetch() refuse to connect to these ports, which once belonged to other protocols
 * (https://fetch.spec.whatwg.org/#port-blocking). Those below 1024 are left out.
 */
const blockedPorts: ReadonlySet<number> = new Set([
  1719, 1720, 1723, 2049, 3659, 4045, 4190, 5060, 5061, 6000, 6566, 6665, 6666, 6667, 6668, 6669,
  6679, 6697, 10080,
])

type WebPorts = { readonly ports: readonly number[]; readonly next: number }

/** Every fifth port from `first` on, without those that browsers refuse. */
function webPorts(first: number, count: number): WebPorts {
  const ports: number[] = []
  let next = first
  for (; ports.length < count; next += 5) if (!blockedPorts.has(next)) ports.push(next)
  return { ports, next }
}

/** The address lists of a cluster on this machine, as environment variables. */
export function localAddresses({ basePort, ...shape }: ClusterShape): Record<string, string> {
  const members = (group: number | readonly number[], firstPort: number): string => {
    const ids = typeof group === 'number' ? Array.from({ length: group }, (_, id) => id) : group
    return ids.map((id) => `${id}-127.0.0.1:${basePort + firstPort + id * 5}`).join(',')
  }
  const { productGroups = 1, otherProducts = {} } = shape
  const productDbs = (number: number) => [
    productDbsVariable(number),
    members(otherProducts[number] ?? shape.products, productPortOffset(number)),
  ]
  // The default ports, or higher ones if there are more servers than by default.
  const sellers = webPorts(basePort, shape.sellers)
  const buyers = webPorts(Math.max(basePort + 20, sellers.next), shape.buyers)
  const payment = webPorts(Math.max(basePort + 90, buyers.next), 1)
  const admin = webPorts(Math.max(basePort + 100, payment.next), shape.portals ?? 0)
  const order = webPorts(admin.next, shape.portals ?? 0)
  const servers = ({ ports }: WebPorts) => ports.map((port) => `127.0.0.1:${port}`).join(',')
  return {
    SELLER_SERVERS: servers(sellers),
    BUYER_SERVERS: servers(buyers),
    PAYMENT_URL: `https://${servers(payment)}/payment`,
    ADMIN_PORTALS: servers(admin),
    ORDER_PORTALS: servers(order),
    CUSTOMER_DBS: members(shape.customers, 1080),
    PRODUCT_GROUPS: String(productGroups),
    ...Object.fromEntries(groupNumbers(productGroups).map(productDbs)),
  }
}
