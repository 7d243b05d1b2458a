/**
 * Requests that wait at this server before anything is recorded for them. They are served in the
 * same order as the queue (common/fair-queue.ts).
 */
import { assert } from '../common/assert.ts'
import { emptyQueue, join, lengthOf, serveNext, type Tier, tiers } from '../common/fair-queue.ts'

export class Line<Waiting extends { readonly tier: Tier; readonly sinceMs: number }> {
  #order = emptyQueue
  readonly #lanes: Readonly<Record<Tier, Waiting[]>> = { premium: [], standard: [], guest: [] }

  get length(): number {
    return lengthOf(this.#order)
  }

  /** The tiers in which somebody waits; with a time, since then or longer. */
  tiersWaiting(atMs = Number.MAX_VALUE): Tier[] {
    return tiers.filter((tier) => (this.#lanes[tier][0]?.sinceMs ?? Infinity) <= atMs)
  }

  add(waiting: Waiting): void {
    this.#order = join(this.#order, waiting.tier).queue
    this.#lanes[waiting.tier].push(waiting)
  }

  /** Somebody of these tiers must be waiting. */
  takeNext(among: readonly Tier[]): Waiting {
    const { queue, ticket } = serveNext(this.#order, among)
    this.#order = queue
    const next = this.#lanes[ticket.tier].shift()
    assert(next !== undefined, 'each ticket has its request')
    return next
  }

  /** Takes out those that have been waiting since before this time. */
  takeOlder(thanMs: number): Waiting[] {
    return tiers.flatMap((tier) => {
      const lane = this.#lanes[tier]
      const young = lane.findIndex(({ sinceMs }) => sinceMs >= thanMs)
      const old = lane.splice(0, young === -1 ? lane.length : young)
      const { served, ...rest } = this.#order[tier]
      this.#order = { ...this.#order, [tier]: { ...rest, served: served + old.length } }
      return old
    })
  }
}
