/** What all kinds of clients in a torture run share. */
import { createBuyerClient } from '../../../buyer/api.ts'
import type { Money } from '../../../common/money.ts'
import { pick, type Random, seededRandom } from '../../../common/random.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { ClientOptions } from '../../../roles/api/http-client.ts'
import type { History, Span } from './history.ts'

export type Stage = {
  readonly report: ReadyReport
  readonly history: History
  readonly random: Random
  /** In the currency of the run. */
  money(amount: number): Money
}

export type MarketSize = { readonly buyers: number; readonly tills: number }

/** An item, and what its seller has done with it. */
export type Offer = {
  readonly id: string
  readonly seller: SellerClient
  /** Units put up for sale so far, without those taken away. */
  putUp: number
  /** All prices in order, each with the call that set it. */
  readonly prices: (Span & { readonly amount: number })[]
  readonly votes: { up: number; down: number }
}

/** What one person does, again and again until the run ends. */
export type Round = () => Promise<void>

/** With choices of their own, so that these depend less on what the others do. */
export function withOwnRandom<Own extends Stage>(stage: Own): Own {
  return { ...stage, random: seededRandom(stage.random.integer(0, 2 ** 31)) }
}

/**
 * Sends each request once, to a server that it picks at random. Normal clients avoid failing ones.
 */
export class AnyServer {
  readonly #random: Random
  readonly #sellers
  readonly #buyers

  constructor({ report, random }: Stage) {
    const once = (url: string): ClientOptions => ({
      servers: [url],
      attemptsMax: 1,
      giveUpAfterMs: 3_000,
    })
    this.#random = random
    this.#sellers = report.sellers.map((url) => createSellerClient(once(url)))
    this.#buyers = report.buyers.map((url) => createBuyerClient(once(url)))
  }

  /** Make the call at once: the next caller sets another token. */
  seller(token: string | undefined) {
    return Object.assign(pick(this.#sellers, this.#random), { token })
  }

  buyer(token: string | undefined) {
    return Object.assign(pick(this.#buyers, this.#random), { token })
  }
}
