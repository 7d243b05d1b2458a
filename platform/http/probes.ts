/**
 * /livez, /readyz and /metrics. Load balancers must get an answer whatever limits are reached, so
 * probes have none. Instead, requests of the same moment share one answer.
 */
import type { Express, Request, RequestHandler } from 'express'
import { AppError, errorTable, messageOf } from '../../common/errors.ts'
import type { CertificateExpiry } from '../observability/certificates.ts'
import type { Metrics } from '../observability/metrics.ts'
import type { RequestLog } from '../observability/request-log.ts'
import { equalSecrets } from '../secrets/cluster-key.ts'
import { requestIdOf } from './request-id.ts'

type Check = {
  readonly ready: boolean
  /** Strangers can read it. */
  readonly detail?: string
  /** For the log and for callers with the key, who get it as `detail`. */
  readonly reason?: string
}

export type ReadinessReport = {
  readonly ready: boolean
  /** One entry for each dependency: `customers`. */
  readonly checks: Readonly<Record<string, Check>>
}

export function failedCheck(error: unknown): Check {
  const isOurs = error instanceof AppError && errorTable[error.code].http >= 500
  const { title } = errorTable[isOurs ? error.code : 'UNAVAILABLE']
  return { ready: false, detail: title, reason: messageOf(error) }
}

const KEEP_MS = 1_000
/** Shorter, because somebody may be waiting for the server to start. */
const KEEP_NOT_READY_MS = 100
const LOG_EVERY_MS = 60_000

export type ProbeOptions = {
  readonly requestLog: RequestLog
  readonly metrics: Metrics
  /** Answers /readyz. A rejection counts as not ready. */
  readonly readiness: () => Promise<ReadinessReport>
  /** Answers /readyz?for=browsing. It never rejects. Default: the same as `readiness`. */
  readonly canBrowse?: () => Promise<boolean>
  /** Who sends this as a bearer token gets the reasons of the checks. Default: nobody. */
  readonly reasonsKey?: () => string
  /** For those with the key, or for everybody if there is none. */
  readonly certificates?: () => readonly CertificateExpiry[]
}

/** `limit` applies to /metrics, whose answers are large. */
export function serveProbes(
  app: Express,
  { requestLog, metrics, readiness, canBrowse, reasonsKey, certificates }: ProbeOptions,
  limit: RequestHandler,
): void {
  app.get('/livez', (_request, response) => {
    // A page asks the other servers, too, and could not tell a hidden answer from none.
    response.setHeader('Access-Control-Allow-Origin', '*').json({ alive: true })
  })
  const report = shared(readiness, ({ ready }) => (ready ? KEEP_MS : KEEP_NOT_READY_MS))
  let loggedAtMs = -Infinity
  const browsing = canBrowse && shared(canBrowse, (can) => (can ? KEEP_MS : KEEP_NOT_READY_MS))
  app.get('/readyz', async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    const purpose = request.query.for
    if (purpose !== undefined && purpose !== 'browsing') {
      // Otherwise a balancer with a misspelt check would work until an outage.
      const fields = [{ path: 'for', message: 'must be "browsing"' }]
      throw new AppError('INVALID_ARGUMENT', { message: 'for: must be "browsing"', fields })
    }
    if (browsing !== undefined && purpose !== undefined) {
      const ready = await browsing()
      response.status(ready ? 200 : 503).json({ ready, checks: {} })
      return
    }
    const { ready, checks } = await report().catch((error: unknown): ReadinessReport => {
      const about = { requestId: requestIdOf(request), err: error }
      requestLog.warnings.warn('readiness', about, 'the readiness check failed')
      return { ready: false, checks: {} }
    })
    if (!ready && performance.now() > loggedAtMs + LOG_EVERY_MS) {
      loggedAtMs = performance.now()
      // No warning, because it is usual during a start.
      requestLog.of(requestIdOf(request)).info({ checks }, 'not ready')
    }
    const isOperator = hasKey(request, reasonsKey)
    const loaded = isOperator || reasonsKey === undefined ? (certificates?.() ?? []) : []
    response.status(ready ? 200 : 503).json({
      ready,
      checks: shownChecks(checks, isOperator),
      ...(loaded.length > 0 && { certificates: loaded }),
    })
  })
  const allMetrics = shared(
    () => metrics.metrics(),
    () => KEEP_MS,
  )
  app.get('/metrics', limit, async (_request, response) => {
    response.type(metrics.contentType).send(await allMetrics())
  })
}

function hasKey(request: Request, key: ProbeOptions['reasonsKey']): boolean {
  const given = request.get('Authorization')
  return given !== undefined && key !== undefined && equalSecrets(given, `Bearer ${key()}`)
}

function shownChecks(checks: ReadinessReport['checks'], withReasons: boolean) {
  return Object.fromEntries(
    Object.entries(checks).map(([name, { ready, detail, reason = detail }]) => [
      name,
      { ready, detail: withReasons ? reason : detail },
    ]),
  )
}

/** Calls share a result while it is being found, and for some time after. */
export function shared<Result>(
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
