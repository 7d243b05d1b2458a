/** Test support: a server with the operations of a role, on a free port of this machine. */
import axios, { type AxiosInstance } from 'axios'
import type { Api } from '../../platform/http/api.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { silent as logger } from '../../platform/testing/log.ts'
import { createShopApp, type ShopAppConfig } from '../server/process.ts'

export type Served = { readonly http: AxiosInstance; readonly url: string; close(): Promise<void> }

export const TOKEN = 'A'.repeat(43)

/** `http` sends a well-formed bearer token, and does not throw for any status. */
export async function serve(
  role: 'seller' | 'buyer',
  config: Pick<ShopAppConfig, 'rateLimits' | 'requestsMax'> & Partial<ShopAppConfig>,
  addOperations: (api: Api) => void,
): Promise<Served> {
  const metrics = createMetrics({ process: 'test', defaults: false })
  const readiness = async () => ({ ready: true, checks: {} })
  const options = {
    role,
    logger,
    metrics,
    readiness,
    config: { trustedProxies: [], corsOrigins: [], currencyDecimals: 2, ...config },
  }
  const app = createShopApp(options, addOperations)
  const server = await listenHttp(app, { host: '127.0.0.1', port: 0 })
  const http = axios.create({
    baseURL: server.url,
    validateStatus: () => true,
    headers: { authorization: `Bearer ${TOKEN}` },
  })
  return { http, url: server.url, close: () => server.close(0) }
}

/** The paths of the invalid fields in a problem. */
export function badFields(body: unknown): string[] {
  const { errors = [] } = body as { errors?: { path: string }[] }
  return errors.map(({ path }) => path)
}
