/**
 * Limits on what an address may attempt. The customers group counts new accounts and failed logins,
 * and this file tells clients about it. Each server counts what must not cost a write.
 */
import type { Request, Response } from 'express'
import { AppError } from '../../common/errors.ts'
import { AddressLimiter, addRateLimit, clientAddressOf } from '../../platform/http/rate-limit.ts'

export type Attempts = {
  readonly attemptsLeft: number
  /** 0: further attempts are allowed. */
  readonly retryAfterMs: number
}

type AttemptLimit = Attempts & {
  /** Attempts allowed in a time window. 0: no limit. */
  readonly limit: number
  readonly windowSeconds: number
}

export function showLimit(response: Response, policy: string, state: AttemptLimit): void {
  const { limit, windowSeconds, attemptsLeft, retryAfterMs } = state
  if (limit === 0) return
  const resetSeconds = retryAfterMs > 0 ? retryAfterMs / 1_000 : windowSeconds
  addRateLimit(response, { policy, limit, windowSeconds, remaining: attemptsLeft, resetSeconds })
}

export function afterAttempt(known: Attempts): Attempts {
  return { ...known, attemptsLeft: Math.max(0, known.attemptsLeft - 1) }
}

/** Reads the limit from the RATE_LIMITED error of the group. */
export function limitIn({ details: { retryAfterMs } }: AppError): Attempts {
  return { attemptsLeft: 0, retryAfterMs: typeof retryAfterMs === 'number' ? retryAfterMs : 0 }
}

export function tooMany(what: string, retryAfterMs: number): AppError {
  const minutes = Math.ceil(retryAfterMs / 60_000)
  const message = `${what}; try again in ${minutes === 1 ? 'a minute' : `${minutes} minutes`}.`
  return new AppError('RATE_LIMITED', { message, details: { retryAfterMs } })
}

/** Counts the attempts of each address at this server, in memory. */
export class AttemptCounter {
  readonly #limiter: AddressLimiter | undefined
  readonly #refusal: string

  /** `limit`: attempts in a time window; 0: no limit. `refusal`: `Too many …`, without an end. */
  constructor(limit: number, windowSeconds: number, refusal: string) {
    this.#limiter = limit > 0 ? new AddressLimiter(limit / windowSeconds, limit) : undefined
    this.#refusal = refusal
  }

  /** RATE_LIMITED. */
  count(request: Request): void {
    const waitMs = this.#limiter?.take(clientAddressOf(request), performance.now()).waitMs ?? 0
    if (waitMs > 0) throw tooMany(this.#refusal, waitMs)
  }

  /** RATE_LIMITED. For attempts that count only if they fail: then call add(). */
  requireRoom(request: Request): void {
    this.count(request)
    this.#limiter?.adjust(clientAddressOf(request), 1)
  }

  /** If many were under way at once, this goes beyond the limit, and the address waits longer. */
  add(address: string): void {
    this.#limiter?.adjust(address, -1)
  }
}
