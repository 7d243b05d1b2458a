/** Records each call of the clients: its beginning, its end and its outcome. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, errorTable, isErrorCode, isRetryable } from '../../../common/errors.ts'
import { PortalError } from '../../../portals/client.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'

export type Outcome<Value> =
  | { readonly ok: true; readonly value: Value }
  /** A refusal. It changed nothing. */
  | { readonly ok: false; readonly code: string; readonly purchaseId?: string | undefined }

/** Start and end of a call, on the clock of performance.now(). */
export type Span = { readonly invokedAtMs: number; readonly returnedAtMs: number }

export type Called<Value> = Span & { readonly outcome: Outcome<Value> }

export type RecordedCall = Span & {
  readonly what: string
  /** After `unknown`, it may have taken effect, or still may. */
  readonly outcome: 'known' | 'refused' | 'unknown'
  /** What the client has asked for, with the ids that it concerns. */
  readonly about?: string | undefined
  /** The code of the refusal, or of the last error. */
  readonly code?: string
  readonly purchaseId?: string | undefined
  /** How often it was made again, because its outcome was open. */
  readonly repeats?: number
}

export type Attempt<Value> = (key: { readonly idempotencyKey: string }) => Promise<Value>

export type CallOptions = {
  readonly about?: string
  /** Default: a new one. */
  readonly idempotencyKey?: string
}

const pauseMs = 200
/** Far longer than any outage, so that a slow machine fails no test. */
const outcomeWithinMs = 600_000

export class History {
  readonly calls: RecordedCall[] = []
  /** Of all clients together. */
  callsPerSecondMax = Infinity
  #nextCallAtMs = 0

  /** Repeats the call with the same key until its outcome is known. Rejects if it never is. */
  async call<Value>(what: string, attempt: Attempt<Value>, options: CallOptions = {}) {
    const called = await this.#record(what, attempt, options, outcomeWithinMs)
    if (!(called instanceof Error)) return called
    throw new Error(`"${what}" has had no outcome for ${outcomeWithinMs / 1_000} s: ${called}`)
  }

  /** For calls that nobody may refuse. */
  async require<Value>(what: string, attempt: Attempt<Value>): Promise<Value> {
    const { outcome } = await this.call(what, attempt)
    if (outcome.ok) return outcome.value
    throw new Error(`"${what}" was refused unexpectedly: ${outcome.code}`)
  }

  /** Does not repeat the call. Undefined: its outcome is unknown. */
  async callOnce<Value>(what: string, attempt: Attempt<Value>, options: CallOptions = {}) {
    const called = await this.#record(what, attempt, options, 0)
    return called instanceof Error ? undefined : called
  }

  async #record<Value>(
    what: string,
    attempt: Attempt<Value>,
    { about, idempotencyKey = randomUUID() }: CallOptions,
    repeatForMs: number,
  ): Promise<Called<Value> | Error> {
    await this.#waitForTurn()
    const invokedAtMs = performance.now()
    for (let repeats = 0; ; repeats += 1) {
      const outcome = await outcomeOf(attempt({ idempotencyKey }))
      const span = { invokedAtMs, returnedAtMs: performance.now() }
      const call = { what, about, ...span, ...(repeats > 0 && { repeats }) }
      if (!(outcome instanceof Error)) {
        this.calls.push({ ...call, ...summaryOf(outcome) })
        return { ...span, outcome }
      }
      await sleep(pauseMs)
      if (span.returnedAtMs - invokedAtMs < repeatForMs) continue
      this.calls.push({ ...call, outcome: 'unknown', code: String(outcome.code) })
      return outcome
    }
  }

  async #waitForTurn(): Promise<void> {
    const nowMs = performance.now()
    const atMs = Math.max(nowMs, this.#nextCallAtMs)
    this.#nextCallAtMs = atMs + 1_000 / this.callsPerSecondMax
    if (atMs > nowMs) await sleep(atMs - nowMs)
  }
}

function summaryOf(outcome: Outcome<unknown>) {
  if (!outcome.ok) {
    return { outcome: 'refused', code: outcome.code, purchaseId: outcome.purchaseId } as const
  }
  // Of all answers, only a purchase has transitions.
  const { id, transitions } = Object(outcome.value)
  return { outcome: 'known', purchaseId: transitions && id } as const
}

/** Returns the error if it leaves the outcome open. */
async function outcomeOf<Value>(
  attempt: Promise<Value>,
): Promise<Outcome<Value> | ApiProblem | PortalError | AppError> {
  try {
    return { ok: true, value: await attempt }
  } catch (error) {
    // The client of the portals has repeated the call already, with a key of its own.
    if (error instanceof PortalError && error.code < 500) {
      return { ok: false, code: String(error.code) }
    }
    if (error instanceof AppError)
      return isRetryable(error) ? error : { ok: false, code: error.code }
    if (!(error instanceof ApiProblem)) throw error
    if (!isErrorCode(error.code) || errorTable[error.code].retry !== undefined) return error
    return { ok: false, code: error.code, purchaseId: error.body.purchaseId }
  }
}
