/**
 * Picks the rules by which a group decides. A log entry from before an upgrade must write exactly
 * the rows and results that it did in its own release, and older/ has what differs there. For
 * today's entries, `rules.withRefund` is simply withRefund() of due.ts, and so on.
 */
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../../replication/state-machine/state-tables.ts'
import type { Units } from '../../items/tables.ts'
import type { SellerOrderRow } from '../tables.ts'
import { type Debt, takenByBank } from './amounts.ts'
import { type News, withNews } from './bank.ts'
import {
  applyAnswer,
  applyChange,
  heldOf,
  returnable,
  withNewReturn,
  withPostageRequested,
} from './returns.ts'
import { amountProblem, dueFor, dueMessage, withDue, withRefund, withRepayment } from './due.ts'
import { withEarlierCharge, withEarlierSpread } from './older/earlier-amounts.ts'
import { differentIn030, differentIn040 } from './older/rules.ts'

/** The rules in which releases differ, as they are today. */
const current = {
  ...{ withRefund, withDue, amountProblem, dueMessage, dueFor },
  ...{ returnable, withNewReturn, applyAnswer, applyChange },
  heldOf,
  withNews: (order: SellerOrderRow, news: News): ReturnType<typeof withNews> =>
    withNews(withEarlierCharge(order, news), news),
  /** The units of a failed refund that a new one can put back on sale. */
  restockableIn: (debt: Debt): readonly Units[] => debt.lines,
  /** The money with which lost disputes can pay for a refund that has failed. */
  coverForFailure: takenByBank,
  /** Notes that the operator has paid in another way. */
  withRecordedPayment: withRepayment,
}

export type Rules = Readonly<typeof current>

const of040: Rules = { ...current, ...differentIn040 }
const of030: Rules = { ...current, ...differentIn030 }

export async function rulesOf(tables: Pick<TableSession, 'get'>): Promise<Rules> {
  // Before 0.5.0, an amount is granted for a whole order, and any amount ends a return.
  if (await isGroupAt('0.5.0', tables)) return current
  // Before 0.4.0, orders neither decide the refunds of sales, nor hold money for returns.
  return (await isGroupAt('0.4.0', tables)) ? of040 : of030
}

/**
 * Spreads the amounts of earlier releases, so that the rules never meet an amount without lines. It
 * also marks the return that asks for the postage, which may be older than that rule.
 */
export async function inCurrentForm(
  order: SellerOrderRow,
  tables: Pick<TableSession, 'get'>,
): Promise<SellerOrderRow> {
  const requested = withPostageRequested(order)
  if (requested !== order && (await isGroupAt('0.6.0', tables))) {
    return withEarlierSpread(requested)
  }
  const spread = withEarlierSpread(order)
  return spread !== order && (await isGroupAt('0.5.0', tables)) ? spread : order
}
