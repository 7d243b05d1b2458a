/** Bounds the requests that wait for changes. They cost little, so they do not count as work. */
import type { Response } from 'express'
import { AppError } from '../../../common/errors.ts'
import { beginWaiting } from '../../../platform/http/limits.ts'

const watchersMax = 1_000
const perSellerMax = 20

export class Watchers {
  readonly #bySeller = new Map<number, number>()
  #count = 0

  /** It counts until the response has ended. Throws RATE_LIMITED or OVERLOADED. */
  add(sellerId: number, response: Response): void {
    if ((this.#bySeller.get(sellerId) ?? 0) >= perSellerMax) {
      const message = `You already wait for changes ${perSellerMax} times at this server`
      throw new AppError('RATE_LIMITED', { message, details: { retryAfterMs: 2_000 } })
    }
    if (this.#count >= watchersMax) throw new AppError('OVERLOADED')
    // The client may have left while its session was checked.
    if (response.closed) return
    this.#change(sellerId, 1)
    response.once('close', () => this.#change(sellerId, -1))
    beginWaiting(response)
  }

  #change(sellerId: number, by: number): void {
    this.#count += by
    const own = (this.#bySeller.get(sellerId) ?? 0) + by
    if (own === 0) this.#bySeller.delete(sellerId)
    else this.#bySeller.set(sellerId, own)
  }
}
