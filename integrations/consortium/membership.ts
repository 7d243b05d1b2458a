/** A buyer server's part in a consortium whose members change while it runs. */
import { AppError, isRetryable } from '../../common/errors.ts'
import { anySignal } from '../../platform/abort.ts'
import { type Consortium, joinConsortium, type PartnerOwners } from './consortium.ts'
import type { Home } from './link.ts'
import { RosterWatch } from './roster.ts'

export type Membership = PartnerOwners &
  Pick<Consortium, 'quote' | 'receipt'> & {
    /** With the present partners. See RosterWatch. */
    readonly watch: Pick<RosterWatch, 'home' | 'known'>
  }

/** Follows the roster, the catalogues and what is due, until `options.signal` is aborted. */
export function startMembership(
  configured: Home,
  options: Parameters<Consortium['run']>[0],
): Membership {
  let joined = joinConsortium({ ...configured, partners: [] })
  let leaving = new AbortController()
  // All progress is in the books, so the work for every partner can simply begin again.
  const watch = new RosterWatch(configured, (home) => {
    leaving.abort()
    leaving = new AbortController()
    joined = joinConsortium(home)
    joined.run({ ...options, signal: anySignal(options.signal, leaving.signal) })
  })
  const failed = (error: unknown): void => {
    // The clients of the groups report an outage themselves.
    if (error instanceof AppError && isRetryable(error)) return
    configured.warn('', 'the list of partners cannot be read', error)
  }
  void watch.run(options.signal, failed)
  return {
    watch,
    hasPartners: () => watch.home.partners.length > 0,
    async hold(partner, hold) {
      // Another server may have learnt of it first, and copied its items.
      if (!watch.home.partners.some(({ name }) => name === partner)) await watch.refresh()
      return await joined.hold(partner, hold)
    },
    async quote(partner, request) {
      const isKnown = watch.home.partners.some(({ name }) => name === partner)
      if (!isKnown) await watch.refresh().catch(failed)
      return await joined.quote(partner, request)
    },
    async receipt(order) {
      const isKnown = watch.home.partners.some(({ name }) => name === order.partner)
      if (!isKnown) await watch.refresh()
      return await joined.receipt(order)
    },
    sendOutcome: (partner, notice) => joined.sendOutcome(partner, notice),
  }
}
