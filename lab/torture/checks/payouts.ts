/** The sellers' money against their orders and the bank. Each function returns its violations. */
import { allOf, earnedIn } from '../../../common/ledger/entries.ts'
import { parsePercent, shareOf, WHOLE_PPM } from '../../../common/ledger/rates.ts'
import { pagesOf } from '../../../common/pages.ts'
import type { LedgerEntry__Output } from '../../../db-products/api.ts'
import { sum } from '../../../operations/audit/difference.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { Payouts, Transfer } from '../clients/payouts.ts'
import { commissionPercent } from '../cluster/settings.ts'
import { expectEqual } from './agreement.ts'
import { postageKept } from './orders.ts'

export type SellersLedger = {
  readonly sellerId: number
  /** Oldest first. */
  readonly entries: readonly Pick<LedgerEntry__Output, 'kind' | 'reference' | 'totals'>[]
}

/** On a busy machine, the group may be without a leader for a while. */
const patiently = () => ({ deadline: { atUnixMs: Date.now() + 120_000 } })

/** Of all sellers who have an entry. */
export async function readLedgers(products: Payouts['products']): Promise<SellersLedger[]> {
  const { balances } = await products.listBalances({ context: {}, limit: 100 }, patiently())
  const ledgers: SellersLedger[] = []
  for (const { sellerId } of balances) {
    const entries: LedgerEntry__Output[] = []
    const pages = pagesOf((cursor) =>
      products.listEntries({ context: {}, sellerId, cursor, limit: 500 }, patiently()),
    )
    for await (const page of pages) entries.push(...page.entries)
    ledgers.push({ sellerId, entries })
  }
  return ledgers
}

export const totalsOf = ({ entries }: SellersLedger) => allOf(entries.at(-1)?.totals ?? {})

export const keptOf = (transfers: Iterable<Transfer>): number =>
  sum([...transfers], ({ amount, marks }) => (marks.at(-1) === 'paid' ? amount : 0))

/** M11, M12. A run that pays what another one has taken leaves less than nothing available. */
export function nobodyIsPaidTwice(
  ledgers: readonly SellersLedger[],
  transfers: Payouts['transfers'],
): string[] {
  const wrong: string[] = []
  const bySeller = Map.groupBy(transfers.values(), ({ sellerId }) => sellerId)
  for (const ledger of ledgers) {
    const { sellerId, entries } = ledger
    const own = bySeller.get(sellerId) ?? []
    const { paidOut, inTransit } = totalsOf(ledger)
    const made = entries.filter(({ kind }) => kind === 'payout')
    expectEqual(wrong, `what seller ${sellerId} was paid`, paidOut, keptOf(own))
    expectEqual(wrong, `what is in transit to seller ${sellerId}`, inTransit, 0)
    expectEqual(wrong, `the number of payouts to seller ${sellerId}`, made.length, own.length)
    for (const { reference, totals } of made) {
      expectEqual(wrong, `what is available after payout ${reference}`, totals?.available, 0)
    }
  }
  return wrong
}

/** M6, M8 and M19. `orders`: all of some sellers, once their refunds have ended. */
export function sellersHaveEarned(
  ledgers: readonly SellersLedger[],
  orders: readonly OrderBody[],
  adjusted: Payouts['adjusted'],
): string[] {
  const wrong: string[] = []
  for (const [id, own] of Map.groupBy(orders, ({ sellerId }) => sellerId)) {
    const ledger = ledgers.find(({ sellerId }) => sellerId === id)
    const earned = ledger && earnedIn(totalsOf(ledger))
    const expected = sum(own, earnedWith) + (adjusted.get(id) ?? 0)
    expectEqual(wrong, `what seller ${id} has earned`, earned, expected)
  }
  return wrong
}

function earnedWith(order: OrderBody): number {
  const goods = sum(order.lines, ({ price, quantity, cancelled, returned }) => {
    const commission = shareOf(
      price.amount * quantity,
      parsePercent(commissionPercent) ?? 0,
      WHOLE_PPM,
    )
    const refunded = cancelled + returned
    return (
      (quantity - refunded) * price.amount - commission + shareOf(commission, refunded, quantity)
    )
  })
  return goods + postageKept(order)
}
