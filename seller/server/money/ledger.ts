/** The REST operations that read a seller's ledger: balance, entries, statements and payouts. */
import { z } from 'zod'
import { type Amounts, earnedIn } from '../../../common/ledger/entries.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { Api } from '../../../platform/http/api.ts'
import { page } from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { FileSender } from '../../../roles/server/accounts/file-sender.ts'
import { pageBody, timeOf } from '../../../roles/server/wire.ts'
import * as bodies from '../../api/money-bodies.ts'
import { month } from '../../api/money-fields.ts'
import type { SellerOptions } from '../options.ts'
import { days } from './fields.ts'
import { amountsBody, amountsIn, balanceBody, entryBody, payoutBody } from './messages.ts'
import { statementOf } from './statement.ts'

const read = { method: 'get', tag: 'Money', session: true } as const

export function addLedger(api: Api, options: SellerOptions): void {
  addBalance(api, options)
  addLists(api, options)
  addStatement(api, options)
}

function addBalance(api: Api, { groups: { products }, sessions, config }: SellerOptions): void {
  api.operation(
    {
      ...read,
      path: '/v1/balance',
      id: 'showBalance',
      summary: 'Show what you have earned, and where that money is',
      description:
        'goods + postage + adjusted − commission = pending + available + inTransit + paidOut',
      replies: { 200: { description: 'The totals of your ledger', schema: bodies.balance } },
    },
    async ({ request, deadline }) => {
      const balance = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.getBalance({ context: {}, sellerId }, { deadline }),
      )
      return { body: balanceBody(balance, config.currency) }
    },
  )
  api.operation(
    {
      ...read,
      path: '/v1/balance/days',
      id: 'listBalanceDays',
      summary: 'Show your balance on each of the last days',
      query: z.strictObject({ days }),
      replies: {
        200: {
          description: 'Oldest first. The last one is today',
          schema: z.object({ days: z.array(bodies.balanceDay) }),
        },
      },
    },
    async ({ request, query: { days }, deadline }) => {
      const firstMs = (Math.floor(Date.now() / DAY_MS) + 1 - days) * DAY_MS
      const beforeMs = Array.from({ length: days + 1 }, (_, day) => firstMs + day * DAY_MS)
      const { totals } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.getPastTotals({ context: {}, sellerId, beforeMs }, { deadline }),
      )
      return { body: { days: daysFrom(firstMs, totals, config.currency) } }
    },
  )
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
  const list = { ...read, query: z.strictObject(field.page) } as const
  api.operation(
    {
      ...list,
      path: '/v1/ledger',
      id: 'listLedger',
      summary: 'List the entries of your ledger, newest first',
      replies: { 200: { description: 'A page of entries', schema: page(bodies.ledgerEntry) } },
    },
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
    {
      ...list,
      path: '/v1/payouts',
      id: 'listPayouts',
      summary: 'List your payouts, newest first',
      replies: { 200: { description: 'A page of payouts', schema: page(bodies.sellerPayout) } },
    },
    async ({ request, query: { limit, cursor = '' }, deadline }) => {
      const { payouts, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
        products.listSellerPayouts({ context: {}, sellerId, cursor, limit }, { deadline }),
      )
      const items = payouts.map((payout) => payoutBody(payout, config.currency))
      return { body: pageBody(request, items, nextCursor) }
    },
  )
}

function addStatement(api: Api, { groups: { products }, sessions, config }: SellerOptions): void {
  const { currency, currencyDecimals } = config
  const sender = new FileSender(sessions, 'A statement of yours')
  api.operation(
    {
      ...read,
      path: '/v1/statements/{month}',
      id: 'downloadStatement',
      summary: 'Download the entries of a month as CSV',
      description:
        'One at a time. Its last row is of the kind `closing`. If reading fails midway, the ' +
        'connection is closed before that row.',
      params: z.strictObject({ month }),
      replies: {
        200: {
          description: 'A CSV file in UTF-8. Its amounts are decimals, such as -8.99',
          otherType: 'text/csv',
          headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
        },
      },
    },
    async (call) => {
      const { month } = call.params
      await sender.send(call, ({ account: { id: sellerId }, withDeadline }) => ({
        name: `statement-${month}.csv`,
        text: statementOf(
          { sellerId, month },
          { products, withDeadline, currency, currencyDecimals },
        ),
      }))
      return {}
    },
  )
}
