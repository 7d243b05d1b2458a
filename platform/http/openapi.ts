/**
 * Writes the OpenAPI document of a REST API from the declarations of its operations.
 * test/rest/agreement.test.ts checks that it says what the server accepts.
 */
import {
  extendZodWithOpenApi,
  OpenAPIRegistry,
  OpenApiGeneratorV31,
  type RouteConfig,
} from '@asteasolutions/zod-to-openapi'
import { type ZodObject, type ZodType, z } from 'zod'
import { registerResponseParts, responsesOf } from './api-responses.ts'
import { IDEMPOTENCY_HEADER } from './idempotency.ts'
import type { Operation } from './operation.ts'
import { REQUEST_ID_HEADER } from './request-id.ts'

export type ApiTitle = {
  readonly title: string
  readonly version: string
  readonly description: string
}

extendZodWithOpenApi(z)

export function documentOf(operations: readonly Operation[], info: ApiTitle): object {
  const registry = new OpenAPIRegistry()
  registerResponseParts(registry)
  registry.registerComponent('securitySchemes', 'session', {
    type: 'http',
    scheme: 'bearer',
    description: 'The token that POST /v1/sessions returns.',
  })
  for (const operation of operations) registry.registerPath(pathOf(operation))
  return generatorFor(registry).generateDocument({ openapi: '3.1.0', info })
}

/** Without `jitless`, zod would compile a function for this one check. */
const isRequired = (field: ZodType): boolean =>
  !z.object({ field }).safeParse({}, { jitless: true }).success

/** The private part of the generator that lists the required fields of an object. */
type Generator = {
  readonly generator: {
    readonly openApiTransformer: {
      readonly objectTransformer: { requiredKeysOf(object: ZodObject): string[] }
    }
  }
}

/**
 * The generator takes a field for optional if it accepts `undefined`. A field with `exactOptional`
 * does not, although it may be left out. So ask zod, for each object at any depth.
 */
function generatorFor({ definitions }: OpenAPIRegistry): OpenApiGeneratorV31 {
  const generator = new OpenApiGeneratorV31(definitions)
  const { objectTransformer } = (generator as unknown as Generator).generator.openApiTransformer
  objectTransformer.requiredKeysOf = ({ shape }) =>
    Object.keys(shape).filter((name) => isRequired(shape[name]))
  return generator
}

/** The same for the parameters of a query, which the generator does not treat as an object. */
function parametersOf({ shape }: ZodObject): ZodObject {
  const loosened = Object.entries(shape).map(([name, field]) => [
    name,
    field instanceof z.ZodExactOptional ? z.optional(field) : field,
  ])
  return z.object(Object.fromEntries(loosened))
}

function pathOf(operation: Operation): RouteConfig {
  const { method, path, id, tag, summary, description, session, params, query, body } = operation
  const required = body?.safeParse({}).success === false
  return {
    method,
    path,
    operationId: id,
    tags: [tag],
    summary,
    ...(description !== undefined && { description }),
    ...(session && { security: [{ session: [] }, ...(session === 'optional' ? [{}] : [])] }),
    request: {
      ...(params && { params }),
      ...(query && { query: parametersOf(query) }),
      headers: headersOf(operation),
      ...(body && { body: { required, content: { 'application/json': { schema: body } } } }),
    },
    responses: responsesOf(operation, operation.idempotent === true),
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
