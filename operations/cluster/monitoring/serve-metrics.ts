/**
 * `./agora metrics`: lets Prometheus read the metrics of all processes. Replicas answer only a
 * process with a certificate of the cluster, which this one has.
 */
import { AppError } from '../../../common/errors.ts'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import { closing } from '../../../platform/closing.ts'
import { createHttpApp } from '../../../platform/http/app.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { type HttpServer, listenHttp } from '../../../platform/http/listen.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { createMetrics } from '../../../platform/observability/metrics.ts'
import { createRequestLog } from '../../../platform/observability/request-log.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { followGroups } from '../groups/follow.ts'
import { planCluster, type PlannedProcess, serviceOf } from '../plan.ts'
import { trustedBy } from '../processes/readiness.ts'
import { askReplica } from '../status/status.ts'

/** Prometheus waits for 10 s by default. */
const timeoutMs = 8_000

export async function serveMetrics(cluster: Cluster, address: HostPort): Promise<HttpServer> {
  const logger = createLogger({ name: 'metrics', level: 'warn' })
  const own = createMetrics({ process: 'metrics' })
  const options = {
    requestLog: createRequestLog(logger),
    metrics: own,
    readiness: async () => ({ ready: true, checks: {} }),
    isForOperators: true,
  }
  const groups = followGroups(cluster, { logger, withJoining: true })
  const plans = (): PlannedProcess[] => planCluster(groups.config())
  const app = createHttpApp(options, (routes) => {
    routes.get('/targets', ({ headers: { host = formatHostPort(address) } }, response) => {
      response.json(plans().map((plan) => targetOf(plan, host)))
    })
    routes.get('/metrics/:name', async ({ params: { name } }, response) => {
      const plan = plans().find((one) => one.name === name)
      if (plan === undefined) throw new AppError('ROUTE_NOT_FOUND')
      response.type(own.contentType).send(await metricsOf(plan))
    })
  })
  const server = await listenHttp(app, { ...address, logger }).catch((error) => {
    groups.close()
    throw error
  })
  say(`Prometheus finds the metrics of all processes through ${server.url}/targets`)
  return { ...server, close: (graceMs) => server.close(graceMs).finally(groups.close) }
}

/** For the service discovery of Prometheus (http_sd_configs). `host`: where it reaches this one. */
function targetOf(plan: PlannedProcess, host: string) {
  const { name } = plan
  const labels = { process: name, group: serviceOf(plan), instance: formatHostPort(plan) }
  return { targets: [host], labels: { ...labels, __metrics_path__: `/metrics/${name}` } }
}

async function metricsOf(plan: PlannedProcess): Promise<string> {
  const { readyUrl } = plan
  if (readyUrl === undefined) return (await askReplica(plan, { metrics: true, timeoutMs })).metrics
  using client = closing(createHttpClient(trustedBy(plan)))
  try {
    const url = new URL('/metrics', readyUrl).href
    return (await client.http.get<string>(url, { timeout: timeoutMs, responseType: 'text' })).data
  } catch (cause) {
    const message = `${plan.name} does not answer: ${(cause as Error).message}`
    throw new AppError('UNAVAILABLE', { message, cause })
  }
}
