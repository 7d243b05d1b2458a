/** A full-size marketplace on five machines that are network namespaces, and their network. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { basename } from 'node:path'
import { generousLimits } from '../../operations/cluster/generous-limits.ts'
import { isDatabaseGroup, type PlannedProcess, serverUrls } from '../../operations/cluster/plan.ts'
import { assert } from '../../common/assert.ts'
import type { HostPort } from '../../common/host-port.ts'
import { Deployment } from '../torture/cluster/deployment.ts'
import type { Layout } from '../torture/cluster/layout.ts'
import { bootAll } from '../torture/cluster/machines.ts'
import { Network } from '../torture/cluster/network.ts'
import type { Target } from '../bench/marketplace/cluster.ts'
import { namespacesOf } from '../bench/namespaces.ts'
import { readCounts } from './counts.ts'

/**
 * Servers prefer the first replica, which usually leads as well. Its machine has no server, so that
 * the figures do not depend on which servers the clients happen to choose.
 */
export const layout: Layout = [
  ['customers-0', 'products-0', 'payment'],
  ...[1, 2, 3, 4].map((n) => [
    `customers-${n}`,
    `products-${n}`,
    `seller-${n - 1}`,
    `buyer-${n - 1}`,
  ]),
  ['client'],
]

/** What lies between any two machines, that of the clients included. */
export type Link = { readonly roundTripMs: number; readonly lossPercent: number }

export type Hosts = {
  readonly target: Target
  readonly replicas: readonly PlannedProcess[]
  /** Resolves with a function that ends the delay and the loss. */
  connectBy(link: Link): Promise<() => void>
  /** Resolves with one round trip in ms, from the clients to a server's machine. */
  ping(): Promise<number>
}

/** Call it under runInside(), which made `folder` and the namespaces, and removes them. */
export async function startHosts(folder: string, signal: AbortSignal): Promise<Hosts> {
  const namespaces = namespacesOf(basename(folder), layout.length)
  const deployment = new Deployment(namespaces, layout, folder, generousLimits)
  const { machines, config, directory, plans, settings: environment } = deployment
  await Promise.all(machines.map((machine) => machine.replaceDisk()))
  signal.throwIfAborted()
  await Promise.race([bootAll(machines), once(signal, 'abort')])
  signal.throwIfAborted()
  const network = new Network(namespaces)
  const replicas = plans.filter(({ group }) => isDatabaseGroup(group))
  const [server] = config.buyerServers
  assert(server !== undefined, 'the layout has a buyer server')
  return {
    target: {
      cluster: { config, directory, environment },
      ...serverUrls(config),
      portals: [],
      ca: undefined,
      currency: config.currency,
      currencyDecimals: config.currencyDecimals,
      elections: async () => (await readCounts(replicas)).elections,
      processes: async () => [],
    },
    replicas,
    async connectBy({ roundTripMs, lossPercent }) {
      const oneWayMs = roundTripMs / 2
      const ends = [network.start([{ kind: 'loss', of: 'packets', percent: lossPercent }])]
      for (const address of namespaces.addresses) {
        ends.push(await network.delay(address, oneWayMs, oneWayMs))
      }
      return () => {
        for (const end of ends) end()
      }
    },
    ping: () => timeHandshake(server),
  }
}

/** The kernel answers a TCP handshake, however busy the server is. */
async function timeHandshake({ host, port }: HostPort): Promise<number> {
  const startedAtMs = performance.now()
  const socket = connect(port, host)
  await once(socket, 'connect')
  const tookMs = performance.now() - startedAtMs
  socket.destroy()
  return tookMs
}
