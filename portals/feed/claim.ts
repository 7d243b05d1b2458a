/**
 * The right to pass the feed on to one receiver, and the cursor of that receiver. If two portals
 * did it at once, old messages would follow newer ones. The products group decides who has the
 * claim.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { PortalsGroupClient } from '../../db-products/api.ts'
import type { Feeds } from './everything.ts'

/** What an outlet works with. It runs until `signal` is aborted, or until it fails. */
export type OutletContext = {
  readonly feeds: Feeds
  readonly claim: Pick<Claim, 'cursor' | 'renew' | 'requireHeld'>
  readonly signal: AbortSignal
  /** For a failure after which it goes on. `pauseMs`: until it tries again, if that takes long. */
  readonly onProblem: (error: Error, pauseMs?: number) => void
}

export type ClaimOptions = {
  readonly group: Pick<PortalsGroupClient, 'putBookmark'>
  /** Of the bookmark. */
  readonly name: string
  /** The name of this portal. After a restart it has its claims back at once. */
  readonly holder: string
}

const claimMs = 15_000
/** `claimMs`, less the 5 s that group time can be behind, less a second to be safe. */
const sureForMs = 9_000
const renewEveryMs = 2_000
/** If a renewal takes longer, the claim counts as lost, before another portal can get it. */
const renewTimeoutMs = 6_000

export class Claim {
  /** Set it when the receiver has taken everything before it. The next renewal stores it. */
  cursor = ''
  readonly #options: ClaimOptions
  readonly #lost = new AbortController()
  #sureUntilMs = 0

  private constructor(options: ClaimOptions) {
    this.#options = options
  }

  /** Rejects with STALE_CLAIM if another portal has it. Renews it until end() is called. */
  static async take(options: ClaimOptions): Promise<Claim> {
    const claim = new Claim(options)
    claim.cursor = await claim.#keep({ claimMs })
    claim.#keepRenewing().catch((error) => claim.#lost.abort(error))
    return claim
  }

  /** Aborted when this portal must stop sending. */
  get signal(): AbortSignal {
    return this.#lost.signal
  }

  /** Stores the cursor now. When it resolves, this portal has the claim for some more seconds. */
  async renew(): Promise<void> {
    this.signal.throwIfAborted()
    await this.#keep({ cursor: this.cursor, claimMs })
  }

  /** Throws if the claim may have ended. After a pause of this process, `signal` can be late. */
  requireHeld(): void {
    if (performance.now() > this.#sureUntilMs) this.#lost.abort(new Error('the claim has run out'))
    this.signal.throwIfAborted()
  }

  /** Lets another portal take over at once. Never rejects: the claim also ends by itself. */
  async end(): Promise<void> {
    this.#lost.abort()
    await this.#keep({ cursor: this.cursor, claimMs: 0 }).catch(() => undefined)
  }

  async #keepRenewing(): Promise<never> {
    for (;;) {
      await sleep(renewEveryMs, undefined, { signal: this.signal })
      await this.renew()
    }
  }

  async #keep(change: { readonly cursor?: string; readonly claimMs: number }): Promise<string> {
    const { group, name, holder } = this.#options
    const request = { context: { requestId: randomUUID() }, name, holder, ...change }
    const deadline = { atUnixMs: Date.now() + renewTimeoutMs }
    const askedAtMs = performance.now()
    const { cursor } = await group.putBookmark(request, { deadline })
    this.#sureUntilMs = askedAtMs + sureForMs
    return cursor
  }
}
