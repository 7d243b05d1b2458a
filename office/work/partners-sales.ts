/**
 * Takes the units off sale that partners' buyers have paid for in the time that a restore has lost.
 * The partner's own statement still has these purchases.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import { DAY_MS } from '../../common/time.ts'
import { monthsBetween, reservationIdOf } from '../../common/trades.ts'
import type { Partner } from '../../integrations/consortium/config.ts'
import { firstBooks, type Home, Link } from '../../integrations/consortium/link.ts'
import type { StatementEntry } from '../../integrations/consortium/messages.ts'
import { unlistedSales } from '../../integrations/consortium/statement.ts'
import type { Resumed } from '../../integrations/consortium/views.ts'
import { type ProductGroup, unkeyedContext } from '../../roles/server/groups.ts'
import { takenText } from './money/lost/stock.ts'

type Taking = {
  readonly home: Home
  /** Reading a statement changes nothing, so these may be paused. */
  readonly partners: readonly Partner[]
  /** For the next call to a group. */
  deadline(): Deadline
  /** From the first group on. */
  readonly groups: readonly ProductGroup[]
}

type Taken = Omit<Resumed, 'resumed'>

/** Statements are read from this long before the lost time, whose start is only estimated. */
const MARGIN_MS = 28 * DAY_MS

/** A repeat does nothing. Throws AppError if one of our own groups does not answer. */
export async function takePartnersSales(taking: Taking): Promise<Taken> {
  const taken: Taken = { settled: [], unread: [] }
  const read = await Promise.all(
    taking.partners.map(async (partner) => ({
      name: partner.name,
      sales: await lostSales(partner, taking),
    })),
  )
  for (const { name, sales } of read) {
    if (sales instanceof AppError) {
      taken.unread.push({ name, problem: sales.message })
      continue
    }
    for (const sale of sales) {
      const steps = await takeOffSale(name, sale, taking)
      const purchaseId = reservationIdOf(name, sale.purchaseId)
      if (steps.length > 0) taken.settled.push({ purchaseId, steps })
    }
  }
  return taken
}

/** The restored state knows when it last heard from the partner. The lost time began later. */
async function lostSales(
  partner: Partner,
  { home, deadline }: Taking,
): Promise<StatementEntry[] | AppError> {
  const nowMs = home.clock.nowMs()
  const wanted = { partner: partner.name }
  const { current_at_ms } = await firstBooks(home).read('getCatalogue', wanted, deadline())
  const fromMs = Math.min(current_at_ms || nowMs, nowMs) - MARGIN_MS
  const link = new Link(home, partner)
  const sales: StatementEntry[] = []
  try {
    for (const month of monthsBetween(fromMs, nowMs)) {
      sales.push(...(await unlistedSales(home, link, month)))
    }
    return sales
  } catch (error) {
    if (error instanceof AppError) return error
    throw error
  }
}

async function takeOffSale(
  partner: string,
  { purchaseId, lines: all, test }: StatementEntry,
  { home, groups, deadline }: Taking,
): Promise<string[]> {
  const done: string[] = []
  for (const [place, group] of groups.entries()) {
    const lines = all.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    if (lines.length === 0) continue
    // If the group has the trade, its stock is right already.
    const key = { partner, side: 'selling', purchase_id: purchaseId } as const
    if (await home.books[place]?.read('getTrade', key, deadline())) continue
    const sale = { purchaseId, lines, mode: test ? 'test' : 'live', restock: false }
    try {
      const request = { context: unkeyedContext(), ...sale }
      const { moved } = await group.countLostUnits(request, { deadline: deadline() })
      done.push(...moved.map((units) => takenText(units, lines)))
    } catch (error) {
      // The partner has written the sale, and one that makes no sense must not stop the others.
      if (!(error instanceof AppError) || isRetryable(error)) throw error
      done.push(`took nothing off sale: ${error.message}`)
    }
  }
  return done
}
