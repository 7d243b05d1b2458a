/**
 * The server of the cluster page. It watches the cluster only while a browser shows the page.
 * `./agora up` runs it with buttons, `./agora cluster-page` without.
 */
import { isIP } from 'node:net'
import type { Express, Request, RequestHandler } from 'express'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { isLoopback } from '../../../common/host-port.ts'
import { readCredentials } from '../../../platform/config.ts'
import { Warnings } from '../../../platform/observability/warnings.ts'
import { deriveKey, signText } from '../../../platform/secrets/cluster-key.ts'
import { type ListenAddress, listenHttp } from '../../../platform/http/listen.ts'
import { hostReached, isOpen } from '../../../platform/http/listen-address.ts'
import { createPageApp, requireKey, servePages } from '../../../platform/http/pages/pages.ts'
import { route } from '../../../platform/http/route.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { originAt } from '../../../roles/server/site/site.ts'
import type { Cluster } from '../cluster.ts'
import { followGroups } from '../groups/follow.ts'
import { type ReplicaGroup, replicaGroups, siteAddresses } from '../plan.ts'
import { demoWrites } from './demo-writes.ts'
import { actions, type ClusterPageSettings } from './events.ts'
import { ClusterWatch } from './watch.ts'

export type ClusterPage = {
  /** With the key for the buttons, if it has them. */
  readonly url: string
  close(): Promise<void>
}

/** A browser asks several times a second, and once a minute if the page has long been hidden. */
const idleTimeoutMs = 90_000

/** In the order in which the page shows them. */
function groupsOf({ config }: Cluster): ReplicaGroup[] {
  const all = replicaGroups(config)
  return [...all.slice(1), ...all.slice(0, 1)]
}

const namesOf = (groups: readonly ReplicaGroup[]) => groups.map(({ name }) => name)

export async function serveClusterPage(
  cluster: Cluster,
  { address, hasControls }: { readonly address: ListenAddress; readonly hasControls: boolean },
): Promise<ClusterPage> {
  const { config } = cluster
  // Otherwise the key would cross the network unencrypted.
  const tls = isOpen(address.alsoAt) ? readCredentials(config.tls) : undefined
  const logger = createLogger({ name: 'cluster-page', level: 'warn' })
  const warnings = new Warnings(logger)
  // The page counts all members that it draws towards a majority.
  const followed = followGroups(cluster, { logger, withJoining: false })
  const onError = (err: unknown) => warnings.warn('watch', { err }, 'cannot watch the cluster')
  const watch = watchOnDemand(() => new ClusterWatch(cluster, followed.config, onError))
  const controls = hasControls ? createControls(cluster, watch.current) : undefined
  const groups = groupsOf(cluster)
  const settingsFor = (request: Request): ClusterPageSettings => ({
    hasControls,
    groups: namesOf(groups),
    groupsWithoutProtocol: namesOf(
      groups.filter(({ kind }) => config.engines[kind] === 'postgres'),
    ),
    shopUrl: config.siteUrls.buyer[0] ?? firstShop(cluster, request),
  })
  const app = createPageApp('cluster-page', logger, (routes) => {
    if (isLoopback(address.host)) routes.use(refuseOtherNames)
    const query = z.object({ id: z.string().default(''), from: z.coerce.number().default(0) })
    routes.get(
      '/v1/events',
      route({ query }, async (input) => ({ body: watch.current().update(input.query) })),
    )
    controls?.serve(routes)
    servePages(routes, 'cluster', (request) => ({
      settings: settingsFor(request),
      otherOrigins: [],
    }))
  })
  const server = await listenHttp(app, { ...address, tls, logger }).catch((error) => {
    followed.close()
    throw error
  })
  return {
    url: controls ? `${server.url}/#key=${controls.key}` : server.url,
    async close() {
      await server.close(0)
      watch.stop()
      followed.close()
      controls?.close()
    },
  }
}

function firstShop({ config }: Cluster, request: Request): string {
  const [first] = config.buyerServers
  if (first === undefined) return ''
  const host = hostReached(config.listenAddress, request.host) ?? first.host
  return originAt(config, { ...first, host })
}

/**
 * On loopback. The marketplace does not need it, so any port will do if its own is taken. With
 * `alsoAt` it listens there, too, and only at its own port, which a container may have published.
 */
export async function serveLocalClusterPage(
  cluster: Cluster,
  { hasControls, alsoAt }: { readonly hasControls: boolean; readonly alsoAt?: string | undefined },
): Promise<ClusterPage> {
  const usual = siteAddresses(cluster.config).page
  const serveAt = (address: ListenAddress): Promise<ClusterPage> =>
    serveClusterPage(cluster, { address, hasControls })
  if (alsoAt !== undefined) return await serveAt({ ...usual, alsoAt })
  return await serveAt(usual).catch(() => serveAt({ ...usual, port: 0 }))
}

function watchOnDemand(begin: () => ClusterWatch) {
  let watch: ClusterWatch | undefined
  let idle: NodeJS.Timeout | undefined
  const stop = (): void => {
    clearTimeout(idle)
    watch?.stop()
    watch = undefined
  }
  const current = (): ClusterWatch => {
    clearTimeout(idle)
    idle = setTimeout(stop, idleTimeoutMs).unref()
    watch ??= begin()
    return watch
  }
  return { current, stop }
}

/** The buttons need a key, or else any user of this machine and any web site could kill processes. */
function createControls(cluster: Cluster, watch: () => ClusterWatch) {
  const secret = (name: string): string =>
    signText(deriveKey(cluster.config.clusterSecret, 'cluster-page'), name).slice(0, 16)
  const key = secret('key')
  const writes = demoWrites(cluster, {
    username: `cluster-page-${secret('username').slice(0, 6)}`,
    password: secret('password'),
  })
  const lacksKey = 'The buttons need the whole address that npm start has printed, with its key'
  const serve = (routes: Express): void => {
    const action = z.object({ process: z.string(), action: z.enum(actions) })
    routes.post(
      '/v1/actions',
      route({ body: action }, async ({ request, body }) => {
        requireKey(request, key, lacksKey)
        await watch().act(body.process, body.action)
        return {}
      }),
    )
    const write = z.object({ group: z.enum(namesOf(groupsOf(cluster))) })
    routes.post(
      '/v1/writes',
      route({ body: write }, async ({ request, body }) => {
        requireKey(request, key, lacksKey)
        const startedAtMs = performance.now()
        const failure = await writes.write(body.group).then(
          () => null,
          (error) => (error instanceof ApiProblem ? error.detail : Promise.reject(error)),
        )
        return { body: { failure, tookMs: performance.now() - startedAtMs } }
      }),
    )
  }
  return { key, serve, close: writes.close }
}

/** Prevents DNS rebinding: any web site can give its own name the address 127.0.0.1. */
const refuseOtherNames: RequestHandler = ({ hostname = '' }, _response, next) => {
  if (hostname === 'localhost' || isIP(hostname.replace(/^\[|\]$/g, '')) !== 0) return next()
  throw new AppError('FORBIDDEN', { message: 'Open this page as 127.0.0.1 or as localhost' })
}
