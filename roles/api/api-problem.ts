/** The error of a request that a server refused, as a problem document (RFC 9457). */
import type { FieldProblem } from '../../common/errors.ts'

export type ProblemBody = {
  readonly title?: string
  readonly status?: number
  readonly detail?: string
  readonly code?: string
  readonly requestId?: string
  readonly errors?: readonly FieldProblem[]
  readonly purchaseId?: string
  readonly mayTakeEffect?: boolean
  readonly awaitsUpgrade?: boolean
  readonly outage?: boolean
  readonly [extension: string]: unknown
}

export class ApiProblem extends Error {
  override readonly name = 'ApiProblem'
  /** The HTTP status; 503 when no server could be reached. */
  readonly status: number
  /** A code of common/errors.ts. */
  readonly code: string
  readonly detail: string
  readonly errors: readonly FieldProblem[]
  /** The write may have taken effect, or still may. Repeat it with its key to find out. */
  readonly mayTakeEffect: boolean
  /** The request is refused until an upgrade of the marketplace has ended. */
  readonly awaitsUpgrade: boolean
  /** It has both of the fields above, even if a proxy or the client has made it. */
  readonly body: ProblemBody
  /** From the header Retry-After. */
  readonly retryAfterSeconds: number | undefined

  constructor(status: number, body: ProblemBody, retryAfterSeconds?: number, cause?: unknown) {
    const detail = body.detail ?? body.title ?? `the server answered ${status}`
    super(detail, { cause })
    this.status = status
    this.code = body.code ?? 'INTERNAL'
    this.detail = detail
    this.errors = body.errors ?? []
    this.mayTakeEffect = body.mayTakeEffect ?? false
    this.awaitsUpgrade = body.awaitsUpgrade ?? false
    this.body = { ...body, mayTakeEffect: this.mayTakeEffect, awaitsUpgrade: this.awaitsUpgrade }
    this.retryAfterSeconds = retryAfterSeconds
  }
}

/** Marks the outcome of a write as unknown. A server knows only its own attempt. */
export function inDoubt(problem: ApiProblem, detail: string = problem.detail): ApiProblem {
  if (problem.mayTakeEffect) return problem
  const body = { ...problem.body, detail, mayTakeEffect: true }
  return new ApiProblem(problem.status, body, problem.retryAfterSeconds, problem.cause)
}

/** A group refuses the request until all its replicas are upgraded. */
export const awaitsUpgrade = (error: unknown): boolean =>
  error instanceof ApiProblem && error.awaitsUpgrade

export const mayTakeEffect = (error: unknown): boolean =>
  error instanceof ApiProblem && error.mayTakeEffect

/** A group that the request needs is known to have no majority. That may last for long. */
export const isPaused = (error: unknown): boolean =>
  error instanceof ApiProblem && error.body.outage === true
