/**
 * Turns an async function into an Express route, which validates the input and sends the reply.
 */
import type { Request, RequestHandler, Response } from 'express'
import { ZodObject, type ZodType, z } from 'zod'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError, type FieldProblem } from '../../common/errors.ts'
import { delayMsOf } from './limits.ts'
import { requestIdOf } from './request-id.ts'
import { traceparentOf } from './trace-requests.ts'

export type RouteSchemas = {
  readonly params?: ZodType | undefined
  readonly query?: ZodType | undefined
  readonly body?: ZodType | undefined
  /** For pages that were written for another server: see lenient.ts. */
  readonly lenient?: boolean
}

type Parsed<Schema> = Schema extends ZodType ? z.output<Schema> : undefined

export type RouteInput<Schemas extends RouteSchemas> = {
  readonly params: Parsed<Schemas['params']>
  readonly query: Parsed<Schemas['query']>
  readonly body: Parsed<Schemas['body']>
  readonly request: Request
  readonly response: Response
  /** When the client stops waiting, and the request's id. Pass it to every call. */
  readonly deadline: RequestDeadline
}

/** Of any route. That of an operation follows from its declaration: see ReplyOf. */
export type RouteReply = {
  /** Default: 200, or 204 without a body. */
  readonly status?: number
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
  /** Whether this is the stored outcome of an earlier request with the same key. */
  readonly replayed?: boolean
}

/** From the arrival of the whole request. nginx waits for 7 s, and Agora's clients for 8 s. */
const REQUEST_TIMEOUT_MS = 6_000

/** Refuses invalid and unknown fields with INVALID_ARGUMENT, which names each of them. */
export function route<const Schemas extends RouteSchemas>(
  schemas: Schemas,
  work: (input: RouteInput<Schemas>) => Promise<RouteReply>,
): RequestHandler {
  const strict = validatorsOf(schemas)
  return async (request, response) => {
    const fields: FieldProblem[] = []
    const input = {
      params: parse(strict.params, request.params, fields),
      query: parse(strict.query, givenQuery(request), fields),
      body: parseBody(strict.body, givenFields(request.body), fields),
      request,
      response,
      deadline: {
        atUnixMs: Date.now() + REQUEST_TIMEOUT_MS - delayMsOf(response),
        requestId: requestIdOf(request),
        traceparent: traceparentOf(response),
        waitsInOutage: false as const,
      },
    }
    if (fields.length > 0) throw invalid(fields)
    send(response, await work(input as RouteInput<Schemas>))
  }
}

type Validators = Readonly<Record<'params' | 'query' | 'body', ZodType | undefined>>

/** What a route checks requests with: its schemas, made to refuse unknown fields. */
export function validatorsOf({ params, query, body, lenient }: RouteSchemas): Validators {
  return {
    params: strictly(params),
    // A misspelt filter must not be ignored: the request would read or change more than was meant.
    query: strictly(query ?? z.object({})),
    body: lenient ? body : strictly(body),
  }
}

/** An HTML form sends its empty fields, too. A filter that is empty is none. */
function givenQuery({ method, query }: Request): unknown {
  if (method !== 'GET' && method !== 'HEAD') return query
  return Object.fromEntries(Object.entries(query).filter(([, value]) => value !== ''))
}

/** Many clients send null for a field without a value, most of those in Java, Kotlin and C#. */
export function givenFields(body: unknown): unknown {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return body
  return Object.fromEntries(Object.entries(body).filter(([, value]) => value !== null))
}

/** A small body can have 32,000 invalid fields, compressed to 100 bytes. */
const FIELDS_NAMED_MAX = 20

/** The error for a request with these invalid fields. It names the first ones. */
export function invalid(problems: readonly FieldProblem[]): AppError {
  const fields = problems.slice(0, FIELDS_NAMED_MAX)
  const message = fields.map((field) => `${field.path}: ${field.message}`).join('; ')
  return new AppError('INVALID_ARGUMENT', { message, fields })
}

function strictly(schema: ZodType | undefined): ZodType | undefined {
  return schema instanceof ZodObject ? schema.strict() : schema
}

/** Undefined if the value is not valid. Its problems are then added to `fields`. */
export function parse<T>(
  schema: ZodType<T> | undefined,
  value: unknown,
  fields: FieldProblem[],
): T | undefined {
  if (schema === undefined) return undefined
  const result = schema.safeParse(value, { error: typeError })
  if (result.success) return result.data
  fields.push(...result.error.issues.flatMap(problemsOf))
  return undefined
}

/** For a schema without a message of its own. Zod's is about its types. */
function typeError({ code, expected }: z.core.$ZodRawIssue): string | undefined {
  return code === 'invalid_type' && expected === 'object' ? 'must be a JSON object' : undefined
}

function parseBody(schema: ZodType | undefined, body: unknown, fields: FieldProblem[]): unknown {
  if (schema !== undefined) return parse(schema, body ?? {}, fields)
  const unexpected = typeof body === 'object' && body !== null ? Object.keys(body) : []
  for (const path of unexpected) fields.push({ path, message: 'is not a known field' })
  return undefined
}

function problemsOf(issue: z.core.$ZodIssue): FieldProblem[] {
  if (issue.code === 'unrecognized_keys') {
    return issue.keys.map((key) => ({
      path: [...issue.path, key].map(String).join('.'),
      message: 'is not a known field',
    }))
  }
  const path = issue.path.map(String).join('.')
  return [{ path: path === '' ? 'body' : path, message: issue.message }]
}

function send(response: Response, reply: RouteReply): void {
  if (response.headersSent) return
  // Responses change all the time, and most are private.
  response.setHeader('Cache-Control', 'no-store')
  for (const [name, value] of Object.entries(reply.headers ?? {})) response.setHeader(name, value)
  if (reply.replayed === true) response.setHeader('Idempotent-Replayed', 'true')
  response.status(reply.status ?? (reply.body === undefined ? 204 : 200))
  if (reply.body === undefined) {
    response.end()
    return
  }
  // Not response.json(): it would answer 304 to an If-None-Match. Our ETags do not change when
  // units are sold, so the client would keep an old quantity.
  response.setHeader('Content-Type', 'application/json; charset=utf-8')
  response.end(JSON.stringify(reply.body))
}
