/** Turns the requests of a db-* service into commands and queries, and results into values. */
import { z } from 'zod'
import { AppError, type ErrorCode, type FieldProblem } from '../../common/errors.ts'
import { isRequestId, REQUEST_ID_LENGTH_MAX } from '../../common/ids.ts'
import type { AppliedResult, RequestContext } from '../state-machine/application.ts'

/** What parsing needs of a shape. */
export type Parser<Parsed> = Pick<z.ZodType<Parsed>, 'safeParse'>

/**
 * Parses a gRPC request, apart from its context. Throws AppError with one entry for each invalid
 * field (`price.amount`). Its code is INVALID_ARGUMENT, or the one that all problems share (see
 * problem()).
 */
export function parseRequest<Parsed>(shape: Parser<Parsed>, request: unknown): Parsed {
  const parsed = shape.safeParse(request)
  if (parsed.success) return parsed.data
  const { issues } = parsed.error
  const fields = issues.map(({ path, message }) => ({ path: path.join('.'), message }))
  const message = fields.map((field) => `${field.path} ${field.message}`).join('; ')
  const codes = new Set(issues.map(codeOf))
  const [code = 'INVALID_ARGUMENT'] = codes
  throw new AppError(codes.size === 1 ? code : 'INVALID_ARGUMENT', { message, fields })
}

function codeOf(issue: z.core.$ZodIssue): ErrorCode {
  const code: unknown = issue.code === 'custom' ? issue.params?.code : undefined
  return (code as ErrorCode | undefined) ?? 'INVALID_ARGUMENT'
}

/** For refine(): a problem with a code of its own. */
export function problem(code: ErrorCode, error: string) {
  return { error, params: { code } }
}

export function integer(min: number, max: number) {
  return z.number().refine((value) => Number.isSafeInteger(value) && value >= min && value <= max, {
    error: `must be an integer from ${min} to ${max}`,
  })
}

/**
 * For a field that older versions did not have. If the message has no value for it, the command
 * lacks it, as theirs do.
 */
export function unlessEmpty<Value>(shape: z.ZodType<Value>) {
  const isEmpty = (value: unknown) => !value || (Array.isArray(value) && value.length === 0)
  return z.preprocess((value) => (isEmpty(value) ? undefined : value), shape.optional()).optional()
}

const pageRowsDefault = 20
const pageRowsMax = 100

/** The number of rows on a page. 0 means the default. */
export const pageLimit = integer(0, pageRowsMax).transform((value) =>
  value === 0 ? pageRowsDefault : value,
)

/** `WriteContext` of platform/rpc/shared.proto. */
export type WriteContext = {
  readonly requestId: string
  readonly fingerprint: string
  readonly keepForADay: boolean
  /** Empty or missing: none. */
  readonly formerRequestId?: string
  readonly isIdempotent?: boolean
}

const fingerprintLengthMax = 128

/**
 * What a command carries besides its body. `groupTimeMs` is group time at this replica. Throws
 * INVALID_ARGUMENT if the request id is missing or something is too long, and UNAVAILABLE
 * (definite) while the group has no time yet: a command of time 0 would count as too old at once.
 */
export function contextOfCommand(
  context: WriteContext | null | undefined,
  groupTimeMs: number,
): RequestContext {
  const fields = contextProblems(context)
  if (!context || fields.length > 0) throw new AppError('INVALID_ARGUMENT', { fields })
  if (groupTimeMs <= 0) {
    throw new AppError('UNAVAILABLE', {
      message: 'The group has not agreed on a time yet. Try again in a moment',
    })
  }
  return {
    requestId: context.requestId,
    fingerprint: context.fingerprint,
    retention: context.keepForADay ? 'day' : 'brief',
    submittedAtMs: groupTimeMs,
    formerRequestId: context.formerRequestId || undefined,
    isIdempotent: context.isIdempotent || undefined,
  }
}

function contextProblems(context: WriteContext | null | undefined): FieldProblem[] {
  const fields: FieldProblem[] = []
  if (!isRequestId(context?.requestId ?? '')) {
    const message = `must be 1 to ${REQUEST_ID_LENGTH_MAX} visible ASCII characters`
    fields.push({ path: 'context.requestId', message })
  }
  if ((context?.fingerprint ?? '').length > fingerprintLengthMax) {
    const message = `must be at most ${fingerprintLengthMax} characters`
    fields.push({ path: 'context.fingerprint', message })
  }
  return fields
}

/**
 * A command's value. Throws its refusal as a definite AppError. If the request was repeated and
 * this is the stored answer, the error's details say so (`replayed: true`).
 */
export function resultOf<T>({ outcome, replayed }: AppliedResult): {
  readonly value: T
  readonly replayed: boolean
} {
  if (outcome.ok) return { value: outcome.value as T, replayed }
  throw new AppError(outcome.code, {
    ...(outcome.message === undefined ? {} : { message: outcome.message }),
    details: replayed ? { ...outcome.details, replayed: true } : { ...outcome.details },
  })
}
