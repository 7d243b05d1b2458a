/**
 * Serves the operations of a REST API (operation.ts). /openapi.json and /docs come from the same
 * declarations as the checks of requests, so they always match what the server does.
 */
import {
  extendZodWithOpenApi,
  OpenAPIRegistry,
  OpenApiGeneratorV31,
} from '@asteasolutions/zod-to-openapi'
import type { Express } from 'express'
import { type ZodObject, z } from 'zod'
import { registerResponseParts, responsesOf } from './api-responses.ts'
import { serveDocs } from './docs.ts'
import { IDEMPOTENCY_HEADER } from './idempotency.ts'
import { beLenientAt } from './lenient.ts'
import type { Operation, ReplyOf } from './operation.ts'
import { REQUEST_ID_HEADER } from './request-id.ts'
import { type RouteInput, type RouteReply, type RouteSchemas, route } from './route.ts'
import { addShortcut, type Shortcut } from './shortcut.ts'

export type Api = {
  /** Adds an operation to the server and to the documentation. */
  operation<const Op extends Operation>(
    operation: Op,
    work: NoInfer<(input: RouteInput<Op>) => Promise<ReplyOf<Op>>>,
  ): void
  /** For answers of its operations that lie ready. */
  addShortcut(shortcut: Shortcut): void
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
    addShortcut: (shortcut) => addShortcut(app, shortcut),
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

function headersOf({ idempotent, headers }: Operation): ZodObject {
  const shared = { ...requestIdHeader, ...(idempotent === true ? idempotencyHeader : {}) }
  return z.object({ ...headers?.shape, ...shared })
}
