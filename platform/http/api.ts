/**
 * The operations of a REST API. Each is declared once, together with the schemas that check its
 * input. /openapi.json and /docs come from the same declarations, so they always match what the
 * server does.
 *
 * How to add one: "Adding a command" in CONTRIBUTING.md.
 */
import {
  extendZodWithOpenApi,
  OpenAPIRegistry,
  OpenApiGeneratorV31,
} from '@asteasolutions/zod-to-openapi'
import type { Express } from 'express'
import { type ZodObject, z } from 'zod'
import type { ErrorCode } from '../../common/errors.ts'
import {
  type ApiReply,
  registerResponseParts,
  responsesOf,
  type SessionNeed,
} from './api-responses.ts'
import { serveDocs } from './docs.ts'
import { IDEMPOTENCY_HEADER } from './idempotency.ts'
import { beLenientAt } from './lenient.ts'
import { REQUEST_ID_HEADER } from './request-id.ts'
import { type RouteInput, type RouteReply, type RouteSchemas, route } from './route.ts'
import { type Shortcut, setShortcut } from './shortcut.ts'

export type Operation<Schemas extends OperationSchemas> = Schemas & {
  readonly method: 'get' | 'post' | 'patch' | 'put' | 'delete'
  /** As in OpenAPI: `/v1/items/{id}`. */
  readonly path: `/${string}`
  /** Unique: `createItem`. */
  readonly id: string
  /** The documentation groups operations by tag. */
  readonly tag: string
  readonly summary: string
  readonly description?: string
  /** By HTTP status. */
  readonly replies: Readonly<Record<number, ApiReply>>
  /** The errors that this operation can return besides those of any request (api-responses.ts). */
  readonly problems?: readonly ErrorCode[]
  /**
   * Whether it needs a session token. `alsoExpired`: even that of an expired session will do.
   * `optional`: it needs none, but one that is sent must be valid.
   */
  readonly session?: SessionNeed
  /** Accepts an Idempotency-Key. */
  readonly idempotent?: boolean
  /** The other request headers that it uses. */
  readonly headers?: ZodObject
}

export type OperationSchemas = RouteSchemas & {
  readonly params?: ZodObject
  readonly query?: ZodObject
}

export type Api = {
  /** Adds an operation to the server and to the documentation. */
  operation<const Schemas extends OperationSchemas>(
    operation: Operation<Schemas>,
    work: (input: RouteInput<Schemas>) => Promise<RouteReply>,
  ): void
  /** For answers of its operations that lie ready. An API has one. */
  setShortcut(shortcut: Shortcut): void
  /** Serves /openapi.json and /docs. Call it after the last operation. */
  serveDocs(): void
}

export type ApiTitle = {
  readonly title: string
  readonly version: string
  readonly description: string
}

extendZodWithOpenApi(z)

export function createApi(app: Express, info: ApiTitle): Api {
  const registry = new OpenAPIRegistry()
  registerResponseParts(registry)
  registry.registerComponent('securitySchemes', 'session', {
    type: 'http',
    scheme: 'bearer',
    description: 'The token that POST /v1/sessions returns.',
  })

  return {
    operation(operation, work) {
      const { method, path, params, query, body, lenient = false } = operation
      const expressPath = path.replace(/\{(\w+)\}/g, ':$1')
      const parameters = {
        ...(params === undefined ? {} : { params }),
        ...(query === undefined ? {} : { query }),
      }
      const schemas: RouteSchemas = { ...parameters, ...(body && { body }), lenient }
      if (lenient) beLenientAt(app, path)
      // `schemas` come from `operation`, so the input has the type that `work` expects.
      const untyped = work as unknown as (input: RouteInput<RouteSchemas>) => Promise<RouteReply>
      app[method](expressPath, route(schemas, untyped))
      const required = body?.safeParse({}).success === false
      const isOpen = operation.session === 'optional'
      registry.registerPath({
        method,
        path,
        operationId: operation.id,
        tags: [operation.tag],
        summary: operation.summary,
        ...(operation.description === undefined ? {} : { description: operation.description }),
        ...(operation.session ? { security: [{ session: [] }, ...(isOpen ? [{}] : [])] } : {}),
        request: {
          ...parameters,
          headers: headersOf(operation),
          ...(body === undefined
            ? {}
            : { body: { required, content: { 'application/json': { schema: body } } } }),
        },
        responses: responsesOf(operation, operation.idempotent === true),
      })
    },
    setShortcut: (shortcut) => setShortcut(app, shortcut),
    serveDocs() {
      let json: string | undefined
      app.get('/openapi.json', (_request, response) => {
        // Only now, because it would delay the start.
        json ??= JSON.stringify(
          new OpenApiGeneratorV31(registry.definitions).generateDocument({
            openapi: '3.1.0',
            info,
          }),
        )
        response.type('application/json').send(json)
      })
      serveDocs(app)
    },
  }
}

const requestIdHeader = {
  [REQUEST_ID_HEADER]: z
    .string()
    .regex(/^[A-Za-z0-9_.~-]{1,64}$/)
    .meta({ description: 'An id for this request in all logs. Default: a new one.' })
    .optional(),
}

const idempotencyHeader = {
  [IDEMPOTENCY_HEADER]: z
    .string()
    .regex(/^[\x21-\x7e]{1,128}$/)
    .meta({
      description: 'A new random key for each change. Use the same key when you repeat a request.',
    })
    .optional(),
}

function headersOf({ idempotent, headers }: Operation<OperationSchemas>): ZodObject {
  const shared = { ...requestIdHeader, ...(idempotent === true ? idempotencyHeader : {}) }
  return z.object({ ...headers?.shape, ...shared })
}
