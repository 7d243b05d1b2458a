/** A buyer server's part in the consortium: what its purchases call, and what runs beside them. */
import { AppError } from '../../common/errors.ts'
import type { ReceiptAtPartner } from '../../roles/server/receipts.ts'
import { Follower } from './follow.ts'
import { type Granted, type Hold, holdAt } from './trade/hold.ts'
import { deadlineOf, firstBooks, type Home, Link, type Shop } from './link.ts'
import { eraseAddresses } from './trade/orders.ts'
import { type PartnerQuote, quoteAt, type QuoteRequest } from './trade/quote.ts'
import { receiptAt } from './trade/receipts.ts'
import {
  keepEndingTrades,
  type OpenRefund,
  repeatedly,
  type EndingOptions,
  type OutcomeNotice,
  sendOutcome,
} from './trade/end.ts'

/** The partners, as owners of units. */
export type PartnerOwners = {
  hasPartners(): boolean
  /** See holdAt(). */
  hold(partner: string, hold: Hold): Promise<Granted>
  /** Returns at once. If the partner misses it, it is told again later. */
  sendOutcome(partner: string, notice: OutcomeNotice): void
}

/** It neither fails nor takes long, whatever the partner does. */
export type QuoteAtPartner = (partner: string, request: QuoteRequest) => Promise<PartnerQuote>

export type Consortium = PartnerOwners & {
  readonly quote: QuoteAtPartner
  readonly receipt: ReceiptAtPartner
  /** Follows the catalogues and settles what is due, until `signal` is aborted. */
  run(options: { server: string; shop: Shop; openRefund: OpenRefund; signal: AbortSignal }): void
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
    sendOutcome(partner, notice) {
      const link = links.get(partner)
      if (link === undefined) return
      sendOutcome(home, link, notice).catch((error: unknown) =>
        home.warn(partner, 'a partner will be told an outcome later', error),
      )
    },
    async quote(partner, request) {
      const link = links.get(partner)
      return link && (await quoteAt(link, request))
    },
    receipt: (order) => receiptAt(links.get(order.partner), order),
    run({ server, shop, ...options }) {
      const followers = [...links.values()].map((link) => {
        const follower = new Follower(home, link, server)
        void follower.run(options.signal)
        // Any server could settle. It is left to the follower, so that not all of them do it.
        const ending = { ...options, isInCharge: () => follower.isFollowing }
        for (const [place, books] of home.books.entries()) {
          const group = shop.groups[place]
          if (group) void keepEndingTrades({ home, shop, group }, link, books, ending)
        }
        return follower
      })
      void keepErasing(home, shop, {
        signal: options.signal,
        isInCharge: () => followers[0]?.isFollowing ?? true,
      })
    },
  }
}

/** Orders outlive a partnership, so this runs in every marketplace that has ever had a partner. */
async function keepErasing(
  home: Home,
  shop: Shop,
  { signal, isInCharge }: Pick<EndingOptions, 'signal' | 'isInCharge'>,
): Promise<void> {
  const failed = (error: unknown): void =>
    home.warn('', 'the addresses of orders that have ended cannot be erased yet', error)
  if (home.partners.length === 0) {
    const asking = firstBooks(home).read('listPartners', {}, deadlineOf(home))
    if ((await asking.catch(() => undefined))?.length === 0) return
  }
  await Promise.all(
    shop.groups.map((group) =>
      repeatedly(home, { signal, isInCharge }, () =>
        eraseAddresses({ home, shop, group }).catch(failed),
      ),
    ),
  )
}
