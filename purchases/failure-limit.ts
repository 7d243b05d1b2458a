/**
 * The limit on purchases that fail (L9). Each of them costs a charge and leaves its record behind
 * for good, but nobody pays. Each server counts by itself, in memory.
 */
import type { Request } from 'express'
import { AddressLimiter } from '../platform/http/rate-limit.ts'
import type { ShopConfig } from '../roles/config.ts'
import { AttemptCounter } from '../roles/server/attempt-limits.ts'
import type { Purchase } from './ports.ts'

/** Strangers share addresses. So each buyer may fail this often, whatever the others have done. */
const OWN_FAILURES_MAX = 5

export class FailureLimit {
  readonly #ofAddress: AttemptCounter
  readonly #ofBuyer: AddressLimiter
  /** By buyer. Many who share an address may be too late for the same item, each of them once. */
  readonly #tooLate: AddressLimiter

  constructor({ failedPurchasesPerWindow: limit, windowSeconds }: ShopConfig['rateLimits']) {
    const refusal = 'Too many of your purchases have failed'
    const own = Math.min(limit, OWN_FAILURES_MAX) || OWN_FAILURES_MAX
    this.#ofAddress = new AttemptCounter(limit, windowSeconds, refusal)
    this.#ofBuyer = new AddressLimiter(own / windowSeconds, own)
    this.#tooLate = new AddressLimiter(1 / windowSeconds, 1)
  }

  /**
   * RATE_LIMITED if both the address and the buyer have failed too often. `findBuyer` is only
   * called for an address at its limit, and resolves with undefined if there is no session.
   */
  async requireRoom(request: Request, findBuyer: () => Promise<number | undefined>): Promise<void> {
    try {
      this.#ofAddress.requireRoom(request)
    } catch (refusal) {
      const buyerId = await findBuyer()
      if (buyerId === undefined || !takes(this.#ofBuyer, buyerId)) throw refusal
      this.#ofBuyer.adjust(`${buyerId}`, 1)
    }
  }

  /** Counts the purchase if it has failed. */
  note({ state, failure, buyerId }: Purchase, address: string): void {
    if (state !== 'failed' && state !== 'releasing') return
    if (failure?.code === 'OUT_OF_STOCK' && takes(this.#tooLate, buyerId)) return
    this.#ofAddress.add(address)
    // If many were under way at once, the buyer goes beyond the limit, and waits longer.
    if (!takes(this.#ofBuyer, buyerId)) this.#ofBuyer.adjust(`${buyerId}`, -1)
  }
}

const takes = (limiter: AddressLimiter, buyerId: number): boolean =>
  limiter.take(`${buyerId}`, performance.now()).waitMs === 0
