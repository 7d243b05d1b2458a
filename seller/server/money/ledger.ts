/** Handles the operations that read a seller's ledger: balance, entries, statements and payouts. */
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { type Amounts, earnedIn } from '../../../common/ledger/entries.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { Api } from '../../../platform/http/api.ts'
import { alreadySent } from '../../../platform/http/operation.ts'
import { FileSender } from '../../../roles/server/accounts/file-sender.ts'
import { pageBody, timeOf } from '../../../roles/server/wire.ts'
import type * as bodies from '../../api/money-bodies.ts'
import type { SellerOptions } from '../options.ts'
import * as operations from '../../operations/money.ts'
import { amountsBody, amountsIn, balanceBody, bankBody, entryBody, payoutBody } from './messages.ts'
import { statementOf } from './statement.ts'
import { yearlySalesOf } from './yearly-sales.ts'

export function addLedger(api: Api, options: SellerOptions): void {
  addBalance(api, options)
  addLists(api, options)
  addFiles(api, options)
}

function addBalance(api: Api, { groups: { products }, sessions, config }: SellerOptions): void {
  api.operation(operations.showBalance, async ({ request, deadline }) => {
    const balance = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.getBalance({ context: {}, sellerId }, { deadline }),
    )
    // A demo pays its test money out.
    const test = config.isPublic && balance.hasTestMoney && { hasTestMoney: true as const }
    const isOwing = amountsIn(balance.totals).available < 0
    const house = { context: {}, sellerId: HOUSE_SELLER }
    const { bank } = isOwing ? await products.getBalance(house, { deadline }) : {}
    const payTo = bank && { ...bankBody(bank), reference: `Commission, seller ${balance.sellerId}` }
    return { body: { ...balanceBody(balance, config.currency), ...test, ...(payTo && { payTo }) } }
  })
  api.operation(operations.listBalanceDays, async ({ request, query: { days }, deadline }) => {
    const firstMs = (Math.floor(Date.now() / DAY_MS) + 1 - days) * DAY_MS
    const beforeMs = Array.from({ length: days + 1 }, (_, day) => firstMs + day * DAY_MS)
    const { totals } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      products.getPastTotals({ context: {}, sellerId, beforeMs }, { deadline }),
    )
    return { body: { days: daysFrom(firstMs, totals, config.currency) } }
  })
}

/** `totals`: at each midnight, from the beginning of the first day. */
function daysFrom(
  firstMs: number,
  totals: readonly Amounts[],
  currency: string,
): bodies.BalanceDayBody[] {
  return totals.slice(1).map((atEnd, day) => {
    const { pending, available, inTransit, paidOut } = amountsBody(atEnd, currency)
    const earned = { amount: earnedIn(atEnd) - earnedIn(amountsIn(totals[day])), currency }
    const date = timeOf(firstMs + day * DAY_MS).slice(0, 10)
    return { date, pending, available, inTransit, paidOut, earned }
  })
}

function addLists(api: Api, { groups: { products }, sessions, config }: SellerOptions): void {
  api.operation(
    operations.listLedger,
    async ({ request, query: { limit, cursor = '' }, deadline }) => {
      const fields = { context: {}, newestFirst: true, cursor, limit }
      const { entries, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.listEntries({ ...fields, sellerId }, { deadline }),
      )
      const items = entries.map((entry) => entryBody(entry, config.currency))
      return { body: pageBody(request, items, nextCursor) }
    },
  )
  api.operation(
    operations.listPayouts,
    async ({ request, query: { limit, cursor = '' }, deadline }) => {
      const { payouts, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.listSellerPayouts({ context: {}, sellerId, cursor, limit }, { deadline }),
      )
      const items = payouts.map((payout) => payoutBody(payout, config.currency))
      return { body: pageBody(request, items, nextCursor) }
    },
  )
}

function addFiles(api: Api, { groups: { products }, sessions, config }: SellerOptions): void {
  const { currency, currencyDecimals, isPublic } = config
  const sender = new FileSender(sessions, 'A file of yours')
  api.operation(operations.downloadStatement, async (call) => {
    const { month } = call.params
    await sender.send(call, ({ account: { id: sellerId }, withDeadline }) => ({
      name: `statement-${month}.csv`,
      text: statementOf(
        { sellerId, month },
        { products, withDeadline, currency, currencyDecimals, isPublic },
      ),
    }))
    return alreadySent
  })
  api.operation(operations.downloadYearlySales, async (call) => {
    const year = Number(call.params.year)
    await sender.send(call, ({ account: { id: sellerId }, withDeadline }) => ({
      name: `sales-${year}.csv`,
      text: yearlySalesOf(
        { sellerId, year },
        { groups: [products], withDeadline, currency, currencyDecimals, isPublic },
      ),
    }))
    return alreadySent
  })
}
