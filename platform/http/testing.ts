/** Test support: an HTTP server on a free port. */
import type { Express } from 'express'
import type { DestinationStream } from 'pino'
import { createLogger } from '../observability/log.ts'
import { createMetrics } from '../observability/metrics.ts'
import { createRequestLog } from '../observability/request-log.ts'
import { createHttpApp, type HttpAppOptions } from './app.ts'
import { type HttpServer, listenHttp } from './listen.ts'

export async function serveApp(
  addRoutes: (app: Express) => void,
  options: Partial<HttpAppOptions> & { readonly logTo?: DestinationStream } = {},
): Promise<HttpServer> {
  const { logTo, ...rest } = options
  const level = logTo === undefined ? 'silent' : 'info'
  const logger = createLogger({ name: 'test', level, ...(logTo ? { stream: logTo } : {}) })
  const defaults: HttpAppOptions = {
    requestLog: createRequestLog(logger),
    metrics: createMetrics({ process: 'test', defaults: false }),
    readiness: async () => ({ ready: true, checks: {} }),
  }
  const app = createHttpApp({ ...defaults, ...rest }, addRoutes)
  return await listenHttp(app, { host: '127.0.0.1', port: 0 })
}
