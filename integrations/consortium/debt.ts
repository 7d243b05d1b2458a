/** Keeps a partner's unpaid debt within its limit. db-products/consortium/debt.ts has the other half. */
import type { Deadline } from '../../common/deadline.ts'
import { monthOf } from '../../common/trades.ts'
import type { Partner } from './config.ts'
import type { Home } from './link.ts'

/** Of a new partner, in minor units. */
export const usualDebtMax = 100_000

/** So a payment, a refund or a released hold makes room this much later at most. */
const REUSED_FOR_MS = 2_000
/** The partner waits 5 s for its hold. */
const READ_WITHIN_MS = 2_000

/** With the credit that each group had granted at that moment. */
export async function readDebt(home: Home, partner: string, deadline: Deadline) {
  const request = { partner, month: monthOf(home.clock.nowMs()), withDebt: true }
  const all = await Promise.all(
    home.books.map((books) => books.read('getBalance', request, deadline)),
  )
  const debt = all.reduce((sum, one) => sum + (one.debt ?? 0), 0)
  return { debt, credits: all.map(({ credit = 0 }) => credit) }
}

type Reading = { readonly atMs: number; readonly creditsMax: Promise<number[]> }

/** A change of the roster makes new partners, so a new limit never meets an old reading. */
const readings = new WeakMap<Partner, Reading>()

/**
 * For each group, how far its count of credit may go: each gets an even share of what the limit
 * leaves. Empty: the partner has no limit. The groups count what they grant meanwhile, so an earlier
 * reading is still safe, and stands in while one of them does not answer.
 */
export async function creditsMaxOf(
  home: Home,
  partner: Partner,
  given: Deadline,
): Promise<readonly number[]> {
  const { name, debtMax } = partner
  if (debtMax === undefined) return []
  const [last, atMs] = [readings.get(partner), home.clock.steadyMs()]
  if (last && atMs - last.atMs < REUSED_FOR_MS) return await last.creditsMax
  const atUnixMs = Math.min(given.atUnixMs, home.clock.nowMs() + READ_WITHIN_MS)
  const creditsMax = readDebt(home, name, { ...given, atUnixMs }).then(
    ({ debt, credits }) => {
      const share = Math.floor(Math.max(0, debtMax - debt) / credits.length)
      return credits.map((credit) => credit + share)
    },
    (error: unknown) => last?.creditsMax ?? Promise.reject(error),
  )
  readings.set(partner, { atMs, creditsMax })
  return await creditsMax
}
