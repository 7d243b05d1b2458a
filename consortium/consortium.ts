/** A buyer server's part in the consortium: what its purchases call, and what runs beside them. */
import { AppError } from '../common/errors.ts'
import type { TradeOutcome } from '../common/trades.ts'
import { Follower } from './follow.ts'
import { type Hold, holdAt } from './hold.ts'
import { type Home, Link } from './link.ts'
import { type OpenRefund, settleDue, tell } from './settle.ts'

const SETTLE_EVERY_MS = 2_000

/** The partners, as owners of units. */
export type PartnerOwners = {
  /** See holdAt(). */
  hold(partner: string, hold: Hold): Promise<ReadonlyMap<string, number>>
  /** Returns at once. If the partner misses it, it is told again later. */
  tell(partner: string, purchaseId: string, outcome: TradeOutcome): void
}

export type Consortium = PartnerOwners & {
  /** Follows the catalogues and settles what is due, until `signal` is aborted. */
  run(options: { server: string; openRefund: OpenRefund; signal: AbortSignal }): void
}

export function joinConsortium(home: Home): Consortium {
  const links = new Map(home.partners.map((partner) => [partner.name, new Link(home, partner)]))
  return {
    async hold(partner, hold) {
      const link = links.get(partner)
      if (link !== undefined) return await holdAt(home, link, hold)
      throw new AppError('PARTNER_UNAVAILABLE', { message: `${partner} is no longer a partner.` })
    },
    tell(partner, purchaseId, outcome) {
      const link = links.get(partner)
      if (link === undefined) return
      tell(home, link, purchaseId, outcome).catch((error: unknown) =>
        home.warn(partner, 'a partner will be told an outcome later', error),
      )
    },
    run({ server, ...options }) {
      for (const [partner, link] of links) {
        const follower = new Follower(home, link, server)
        // Any server could settle. It is left to the follower, so that it is not done four times.
        const settle = async (): Promise<void> => {
          while (!options.signal.aborted) {
            await home.clock.sleep(SETTLE_EVERY_MS)
            if (!follower.isFollowing) continue
            await settleDue(home, link, options).catch((error: unknown) =>
              home.warn(partner, 'trades with a partner cannot be settled', error),
            )
          }
        }
        void Promise.all([follower.run(options.signal), settle()])
      }
    },
  }
}
