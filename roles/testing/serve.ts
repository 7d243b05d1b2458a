/** Test support: a server with the operations of a role, on a free port of this machine. */
import axios, { type AxiosInstance } from 'axios'
import type { Api } from '../../platform/http/api.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { createShopApp, type ShopAppConfig } from '../server/process.ts'

export type Served = { readonly http: AxiosInstance; readonly url: string; close(): Promise<void> }

export const TOKEN = 'A'.repeat(43)

/** `http` sends a well-formed bearer token, and does not throw for any status. */
export async function serve(
  role: 'seller' | 'buyer',
  config: Pick<ShopAppConfig, 'rateLimits' | 'requestsMax'> & Partial<ShopAppConfig>,
  addOperations: (api: Api) => void,
): Promise<Served> {
  const logger = createLogger({ name: 'test', level: 'silent' })
  const metrics = createMetrics({ process: 'test', defaults: false })
  const readiness = async () => ({ ready: true, checks: {} })
  const options = {
    role,
    logger,
    metrics,
    readiness,
    config: { trustedProxies: [], corsOrigins: [], ...config },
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

/**
 * Sends the example from the documentation to every operation that has a body, and returns the
 * statuses as `id status`. With groups that do not answer, a valid request ends as 503.
 */
export async function sendExamples({ http }: Served): Promise<string[]> {
  const { data } = await http.get<OpenApi>('/openapi.json')
  const outcomes: string[] = []
  for (const [path, operations] of Object.entries(data.paths)) {
    for (const [method, { operationId, requestBody }] of Object.entries(operations)) {
      if (requestBody === undefined) continue
      const { schema } = requestBody.content['application/json']
      const body = exampleOf(schema, data.components.schemas)
      const { status } = await http.request({
        method,
        url: path.replace('{id}', /^\/v1\/(sales|stores|store-orders)\//.test(path) ? '7' : '3-1'),
        data: body,
      })
      outcomes.push(`${operationId} ${status}`)
    }
  }
  return outcomes.sort()
}

type OpenApi = {
  readonly paths: Record<string, Record<string, OpenApiOperation>>
  readonly components: { readonly schemas: Schemas }
}

type OpenApiOperation = {
  readonly operationId: string
  readonly requestBody?: { readonly content: { 'application/json': { readonly schema: Schema } } }
}

/** The paths of the invalid fields in a problem. */
export function badFields(body: unknown): string[] {
  const { errors = [] } = body as { errors?: { path: string }[] }
  return errors.map(({ path }) => path)
}

export type Schema = {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly items?: Schema
  readonly allOf?: readonly Schema[]
  readonly enum?: readonly unknown[]
  readonly minimum?: number
  readonly default?: unknown
  readonly examples?: readonly unknown[]
}

export type Schemas = Readonly<Record<string, Schema>>

/** A value that matches the schema, made from the examples of its fields. */
export function exampleOf(schema: Schema, schemas: Schemas): unknown {
  const { $ref, allOf, examples, properties, items, enum: values } = schema
  if (examples !== undefined) return examples[0]
  if (values !== undefined) return values[0]
  if (schema.default !== undefined) return schema.default
  if ($ref !== undefined) return exampleOf(schemas[$ref.split('/').at(-1) ?? ''] ?? {}, schemas)
  if (allOf !== undefined) {
    return Object.assign({}, ...allOf.map((part) => exampleOf(part, schemas)))
  }
  if (properties !== undefined) {
    const fields = Object.entries(properties)
    return Object.fromEntries(fields.map(([name, field]) => [name, exampleOf(field, schemas)]))
  }
  if (items !== undefined) return [exampleOf(items, schemas)]
  if (schema.type === 'integer') return schema.minimum ?? 1
  return schema.type === 'boolean' ? false : '…'
}
