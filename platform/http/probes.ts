/**
 * /livez, /readyz and /metrics. Load balancers must get an answer whatever limits are reached, so
 * probes have none. Instead, requests of the same moment share one answer.
 */
import type { Express, RequestHandler } from 'express'
import type { Metrics } from '../observability/metrics.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { requestIdOf } from './request-id.ts'

export type ReadinessReport = {
  readonly ready: boolean
  /** One entry for each dependency: `customers`. Strangers can read the details. */
  readonly checks: Readonly<Record<string, { readonly ready: boolean; readonly detail?: string }>>
}

const KEEP_MS = 1_000
/** Shorter, because somebody may be waiting for the server to start. */
const KEEP_NOT_READY_MS = 100

export type ProbeOptions = {
  readonly requestLog: RequestLog
  readonly metrics: Metrics
  /** Answers /readyz. A rejection counts as not ready. */
  readonly readiness: () => Promise<ReadinessReport>
}

/** `limit` applies to /metrics, whose answers are large. */
export function serveProbes(
  app: Express,
  { requestLog, metrics, readiness }: ProbeOptions,
  limit: RequestHandler,
): void {
  app.get('/livez', (_request, response) => {
    response.json({ alive: true })
  })
  const report = shared(readiness, ({ ready }) => (ready ? KEEP_MS : KEEP_NOT_READY_MS))
  app.get('/readyz', async (request, response) => {
    const { ready, checks } = await report().catch((error: unknown): ReadinessReport => {
      const about = { requestId: requestIdOf(request), err: error }
      requestLog.warnings.warn('readiness', about, 'the readiness check failed')
      return { ready: false, checks: {} }
    })
    response.setHeader('Cache-Control', 'no-store')
    response.status(ready ? 200 : 503).json({ ready, checks })
  })
  const allMetrics = shared(
    () => metrics.metrics(),
    () => KEEP_MS,
  )
  app.get('/metrics', limit, async (_request, response) => {
    response.type(metrics.contentType).send(await allMetrics())
  })
}

/** Calls share a result while it is being found, and for some time after. */
function shared<Result>(
  find: () => Promise<Result>,
  keepMsOf: (result: Result) => number,
): () => Promise<Result> {
  let current: { readonly result: Promise<Result>; keepUntilMs: number } | undefined
  return () => {
    if (current !== undefined && performance.now() < current.keepUntilMs) return current.result
    const found = { result: find(), keepUntilMs: Infinity }
    current = found
    found.result.then(
      (result) => {
        found.keepUntilMs = performance.now() + keepMsOf(result)
      },
      () => {
        found.keepUntilMs = 0
      },
    )
    return found.result
  }
}
