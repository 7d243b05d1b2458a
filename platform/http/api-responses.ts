/**
 * Describes the responses of an operation for the OpenAPI document: its replies and its problems.
 */
import type { OpenAPIRegistry, ResponseConfig } from '@asteasolutions/zod-to-openapi'
import { z } from 'zod'
import { type ErrorCode, errorTable } from '../../common/errors.ts'
import type { ApiReply, SessionNeed } from './operation.ts'

type ResponseParts = {
  readonly replies: Readonly<Record<number, ApiReply>>
  readonly problems?: readonly ErrorCode[]
  readonly session?: SessionNeed
  readonly lenient?: boolean
}

/** The fields that problems have in common. Some problems have more. */
const problemSchema = z
  .looseObject({
    type: z.string().meta({
      description: 'Identifies the kind of problem, one for each code.',
      examples: ['urn:agora:problem:out-of-stock'],
    }),
    title: z.string().meta({ examples: ['Not enough units are left'] }),
    status: z
      .int()
      .min(400)
      .max(599)
      .meta({ examples: [409] }),
    detail: z.string().meta({
      description: 'What happened, and what to do next.',
      examples: ['Red shoe: only 1 left.'],
    }),
    code: z.string().meta({
      description: 'For programs. Each operation lists the codes that it can return.',
      examples: ['OUT_OF_STOCK'],
    }),
    requestId: z.string().meta({
      description: 'The id in X-Request-Id and in the logs of the servers.',
      examples: ['5e0a6c1e-6d7f-4a57-9a4e-0c0de1f9b1f2'],
    }),
    errors: z
      .array(
        z.object({
          path: z.string().meta({ examples: ['quantity'] }),
          message: z.string().meta({ examples: ['must be an integer from 1 to 1000000'] }),
        }),
      )
      .optional()
      .meta({ description: 'One entry for each invalid field of the request.' }),
    retryable: z.boolean().meta({
      description: 'Whether the same request, with the same Idempotency-Key, may succeed later.',
      examples: [false],
    }),
    mayTakeEffect: z
      .boolean()
      .optional()
      .meta({
        description:
          'Whether a change that the request has begun may have taken effect, or still may. ' +
          'Repeat it with its Idempotency-Key to find out.',
        examples: [false],
      }),
    awaitsUpgrade: z
      .boolean()
      .optional()
      .meta({
        description:
          'Whether the request is refused until an upgrade of the marketplace has ended.',
        examples: [false],
      }),
    outage: z.boolean().optional().meta({
      description: 'True if too many machines are down or cut off. That may last for long.',
    }),
    purchaseId: z
      .string()
      .optional()
      .meta({ description: 'The purchase that the problem is about.' }),
  })
  .meta({ description: 'RFC 9457.' })

/** Errors that any request can get. */
const common: readonly ErrorCode[] = [
  'INVALID_ARGUMENT',
  'MALFORMED_BODY',
  'BODY_TOO_LARGE',
  'UNSUPPORTED_MEDIA_TYPE',
  'RATE_LIMITED',
  'OVERLOADED',
  'UNAVAILABLE',
  'DEADLINE_EXCEEDED',
]

/** Headers that several responses have. The document describes them once. */
const sharedHeaders = {
  'X-Request-Id': {
    description:
      'The id that the client sent, or a new one. All processes that handle the request log it.',
    required: true,
  },
  RateLimit: {
    description: 'For each limit: the requests left (r) and the seconds until there are more (t).',
  },
  'RateLimit-Policy': {
    description: 'Each limit: the requests allowed (q) in a time window of seconds (w).',
  },
  'Currency-Decimals': {
    description: 'How many digits of each amount are decimals: with 2, 1999 is 19.99.',
  },
  'Retry-After': { description: 'The seconds to wait before trying again.', required: true },
  'WWW-Authenticate': { description: 'Bearer', required: true },
  'Idempotent-Replayed': {
    description: '`true`: a repeat, which got the response to the first request with this key.',
  },
} as const

type SharedHeader = keyof typeof sharedHeaders

/** Adds the parts that all operations refer to. */
export function registerResponseParts(registry: OpenAPIRegistry): void {
  registry.register('Problem', problemSchema.clone())
  for (const [name, header] of Object.entries(sharedHeaders)) {
    registry.registerComponent('headers', name, { ...header, schema: { type: 'string' } })
  }
}

/**
 * The responses of an operation by status. A status is either a reply or a problem, never both.
 */
export function responsesOf(operation: ResponseParts, idempotent: boolean) {
  const shared: SharedHeader[] = ['X-Request-Id', 'RateLimit', 'RateLimit-Policy']
  if (idempotent) shared.push('Idempotent-Replayed')
  const answered = replies(operation.replies, [...shared, 'Currency-Decimals'])
  return { ...answered, ...problems(operation, shared) }
}

function replies(
  declared: ResponseParts['replies'],
  shared: readonly SharedHeader[],
): Record<string, ResponseConfig> {
  const entries = Object.entries(declared).map(
    ([status, { description, schema, otherType, headers = {}, optionalHeaders = {} }]) => {
      const other = otherType && { [otherType]: { schema: z.string() } }
      const types = { ...(schema && { 'application/json': { schema } }), ...other }
      const content = schema || other ? { content: types } : {}
      const all = {
        ...describe(headers, true),
        ...refer(shared),
        ...describe(optionalHeaders, false),
      }
      return [status, { description, headers: all, ...content }]
    },
  )
  return Object.fromEntries(entries)
}

function describe(headers: Readonly<Record<string, string>>, required: boolean): object {
  const entries = Object.entries(headers).map(([name, description]) => [
    name,
    { description, required, schema: { type: 'string' } },
  ])
  return Object.fromEntries(entries)
}

function sessionProblems(session: SessionNeed): readonly ErrorCode[] {
  if (session === false) return []
  return session === 'alsoExpired' ? ['UNAUTHENTICATED'] : ['UNAUTHENTICATED', 'SESSION_EXPIRED']
}

/** One response for each status; its schema and its description list the codes that share it. */
function problems(
  { problems: own = [], session = false, lenient = false }: ResponseParts,
  shared: readonly SharedHeader[],
): Record<string, ResponseConfig> {
  const codes = new Set<ErrorCode>([...common, ...sessionProblems(session), ...own])
  const byStatus = Map.groupBy(codes, (code) => errorTable[code].http)
  return Object.fromEntries(
    [...byStatus].map(([status, codes]) => [
      String(status),
      problem(status, codes, { shared, lenient }),
    ]),
  )
}

const repeatedError = {
  type: 'object',
  description: 'The `code` and the `detail` once more.',
  properties: { code: { type: 'string' }, message: { type: 'string' } },
} as const

function problem(
  status: number,
  codes: readonly ErrorCode[],
  { shared, lenient }: { readonly shared: readonly SharedHeader[]; readonly lenient: boolean },
): ResponseConfig {
  const headers = refer([
    ...shared,
    ...(status === 401 ? (['WWW-Authenticate'] as const) : []),
    ...(status === 429 || status === 503 ? (['Retry-After'] as const) : []),
  ])
  const schema = {
    allOf: [
      { $ref: '#/components/schemas/Problem' },
      {
        type: 'object' as const,
        properties: { code: { enum: [...codes] }, ...(lenient && { error: repeatedError }) },
      },
    ],
  }
  const description = codes.map((code) => `\`${code}\` ${errorTable[code].title}`).join('. ')
  return { description, headers, content: { 'application/problem+json': { schema } } }
}

function refer(names: readonly SharedHeader[]): Record<string, { $ref: string }> {
  return Object.fromEntries(names.map((name) => [name, { $ref: `#/components/headers/${name}` }]))
}
