/**
 * Finds out from Stripe's events what has changed since the last look. Stripe limits the reads in a
 * month, and a refund or dispute can change long after it has left the first page of its list.
 */
import type Stripe from 'stripe'
import { DAY_MS } from '../../common/time.ts'
import { type Api, pageAfter, StripeFailure } from './api.ts'

/** Then all is read again, in case an event has come too late to be seen. */
const TRUSTED_MS = DAY_MS

export class Changes {
  /** The events of the last answer, newest first. Unlike `read`, it has them after a start, too. */
  latest: readonly Stripe.Event[] = []
  readonly #types: Stripe.Event.Type[]
  /** The ids in the last answer. Events of one second have no order, so one id is no cursor. */
  #known: ReadonlySet<string> = new Set()
  #trustedUntilMs = -Infinity

  constructor(types: readonly Stripe.Event.Type[]) {
    this.#types = [...types]
  }

  /**
   * The events that no earlier call has returned. Undefined: the caller must read everything, as
   * after the first call, or with a key that may not read events.
   */
  async read(api: Api): Promise<Stripe.Event[] | undefined> {
    const isTrusted = api.nowUnixMs() < this.#trustedUntilMs
    const listed = await this.#listUntilKnown(api, isTrusted).catch((error: unknown) => {
      if (error instanceof StripeFailure && (error.definite || error.status === 403)) return
      throw error
    })
    if (listed === undefined) return undefined
    this.latest = listed
    const fresh = listed.filter(({ id }) => !this.#known.has(id))
    this.#known = new Set(listed.map(({ id }) => id))
    if (isTrusted) return fresh
    this.#trustedUntilMs = api.nowUnixMs() + TRUSTED_MS
    return undefined
  }

  async #listUntilKnown(api: Api, turnsPages: boolean): Promise<Stripe.Event[]> {
    const listed: Stripe.Event[] = []
    for (;;) {
      const params = { types: this.#types, ...pageAfter(listed.at(-1)?.id) }
      const { data, has_more } = await api.call('events.list', (stripe, limits) =>
        stripe.events.list(params, limits),
      )
      listed.push(...data)
      if (!turnsPages || !has_more || data.some(({ id }) => this.#known.has(id))) return listed
    }
  }
}
