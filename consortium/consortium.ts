/** A buyer server's part in the consortium: what its purchases call, and what runs beside them. */
import { AppError } from '../common/errors.ts'
import { Follower } from './follow.ts'
import { type Hold, holdAt } from './hold.ts'
import { type Home, Link } from './link.ts'
import { keepSettling, type OpenRefund, type Told, tell } from './settle.ts'

/** The partners, as owners of units. */
export type PartnerOwners = {
  hasPartners(): boolean
  /** See holdAt(). */
  hold(partner: string, hold: Hold): Promise<ReadonlyMap<string, number>>
  /** Returns at once. If the partner misses it, it is told again later. */
  tell(partner: string, told: Told): void
}

export type Consortium = PartnerOwners & {
  /** Follows the catalogues and settles what is due, until `signal` is aborted. */
  run(options: { server: string; openRefund: OpenRefund; signal: AbortSignal }): void
}

export function joinConsortium(home: Home): Consortium {
  const links = new Map(home.partners.map((partner) => [partner.name, new Link(home, partner)]))
  return {
    hasPartners: () => links.size > 0,
    async hold(partner, hold) {
      const link = links.get(partner)
      if (link !== undefined) return await holdAt(home, link, hold)
      throw new AppError('PARTNER_UNAVAILABLE', { message: `${partner} is no longer a partner.` })
    },
    tell(partner, told) {
      const link = links.get(partner)
      if (link === undefined) return
      tell(home, link, told).catch((error: unknown) =>
        home.warn(partner, 'a partner will be told an outcome later', error),
      )
    },
    run({ server, ...options }) {
      for (const link of links.values()) {
        const follower = new Follower(home, link, server)
        void follower.run(options.signal)
        // Any server could settle. It is left to the follower, so that not all of them do it.
        const settling = { ...options, isInCharge: () => follower.isFollowing }
        for (const books of home.books) void keepSettling(home, link, books, settling)
      }
    },
  }
}
