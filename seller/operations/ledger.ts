/** The REST operations that read a seller's ledger: balance, entries, statements and payouts. */
import { z } from 'zod'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { type Amounts, earnedIn } from '../../common/ledger/entries.ts'
import { DAY_MS } from '../../common/time.ts'
import { alreadySent } from '../../platform/http/operation.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { FileSender } from '../../roles/server/accounts/file-sender.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import { pageBody, timeOf } from '../../roles/server/wire.ts'
import * as bodies from '../api/money-bodies.ts'
import { month, year } from '../api/money-fields.ts'
import { days } from '../api/money-requests.ts'
import {
  amountsBody,
  amountsIn,
  balanceBody,
  bankBody,
  entryBody,
  payoutBody,
} from '../server/money/messages.ts'
import { statementOf } from '../server/money/statement.ts'
import { yearlySalesOf } from '../server/money/yearly-sales.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Money')

export const showBalance = define({
  route: 'GET /v1/balance',
  summary: 'Show what you have earned, and where that money is',
  session: true,
  description:
    'goods + postage + adjusted − commission = pending + available + inTransit + paidOut',
  replies: { 200: { description: 'The totals of your ledger', schema: bodies.balance } },
  async run({ request, deadline }, { groups, sessions, config }) {
    const balance = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getBalance({ context: {}, sellerId }, { deadline }),
    )
    // A demo pays its test money out.
    const test = config.isPublic && balance.hasTestMoney && { hasTestMoney: true as const }
    const isOwing = amountsIn(balance.totals).available < 0
    const house = { context: {}, sellerId: HOUSE_SELLER }
    const { bank } = isOwing ? await groups.products.getBalance(house, { deadline }) : {}
    const payTo = bank && { ...bankBody(bank), reference: `Commission, seller ${balance.sellerId}` }
    return { body: { ...balanceBody(balance, config.currency), ...test, ...(payTo && { payTo }) } }
  },
})

export const listBalanceDays = define({
  route: 'GET /v1/balance/days',
  summary: 'Show your balance on each of the last days',
  session: true,
  query: z.strictObject({ days }),
  replies: {
    200: {
      description: 'Oldest first. The last one is today',
      schema: z.object({ days: z.array(bodies.balanceDay) }),
    },
  },
  async run({ request, query: { days }, deadline }, { groups, sessions, config }) {
    const firstMs = (Math.floor(Date.now() / DAY_MS) + 1 - days) * DAY_MS
    const beforeMs = Array.from({ length: days + 1 }, (_, day) => firstMs + day * DAY_MS)
    const { totals } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getPastTotals({ context: {}, sellerId, beforeMs }, { deadline }),
    )
    return { body: { days: daysFrom(firstMs, totals, config.currency) } }
  },
})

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

const list = { session: true, query: z.strictObject(field.page) } as const

export const listLedger = define({
  ...list,
  route: 'GET /v1/ledger',
  summary: 'List the entries of your ledger, newest first',
  replies: { 200: { description: 'A page of entries', schema: page(bodies.ledgerEntry) } },
  async run({ request, query: { limit, cursor = '' }, deadline }, { groups, sessions, config }) {
    const fields = { context: {}, newestFirst: true, cursor, limit }
    const { entries, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.listEntries({ ...fields, sellerId }, { deadline }),
    )
    const items = entries.map((entry) => entryBody(entry, config.currency))
    return { body: pageBody(request, items, nextCursor) }
  },
})

export const listPayouts = define({
  ...list,
  route: 'GET /v1/payouts',
  summary: 'List your payouts, newest first',
  replies: { 200: { description: 'A page of payouts', schema: page(bodies.sellerPayout) } },
  async run({ request, query: { limit, cursor = '' }, deadline }, { groups, sessions, config }) {
    const { payouts, nextCursor } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.listSellerPayouts({ context: {}, sellerId, cursor, limit }, { deadline }),
    )
    const items = payouts.map((payout) => payoutBody(payout, config.currency))
    return { body: pageBody(request, items, nextCursor) }
  },
})

const download = {
  session: true,
  description:
    'One at a time. Its last row is of the kind `closing`. If reading fails midway, the ' +
    'connection is closed before that row.',
  replies: {
    200: {
      description: 'A CSV file in UTF-8. Its amounts are decimals, such as -8.99',
      otherType: 'text/csv',
      headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
    },
  },
} as const

/** Both downloads count towards the same limit, so each server has one sender for them. */
const senders = new WeakMap<Sessions, FileSender>()

const senderFor = (sessions: Sessions): FileSender =>
  senders.getOrInsertComputed(sessions, () => new FileSender(sessions, 'A file of yours'))

export const downloadStatement = define({
  ...download,
  route: 'GET /v1/statements/{month}',
  summary: 'Download the entries of a month as CSV',
  params: z.strictObject({ month }),
  async run(call, { groups: { products }, sessions, config }) {
    const { currency, currencyDecimals, isPublic } = config
    const { month } = call.params
    await senderFor(sessions).send(call, ({ account: { id: sellerId }, withDeadline }) => ({
      name: `statement-${month}.csv`,
      text: statementOf(
        { sellerId, month },
        { products, withDeadline, currency, currencyDecimals, isPublic },
      ),
    }))
    return alreadySent
  },
})

export const downloadYearlySales = define({
  ...download,
  route: 'GET /v1/yearly-sales/{year}',
  summary: 'Download each line that you have sold or refunded in a year as CSV',
  params: z.strictObject({ year }),
  async run(call, { groups: { products }, sessions, config }) {
    const { currency, currencyDecimals, isPublic } = config
    const year = Number(call.params.year)
    await senderFor(sessions).send(call, ({ account: { id: sellerId }, withDeadline }) => ({
      name: `sales-${year}.csv`,
      text: yearlySalesOf(
        { sellerId, year },
        { groups: [products], withDeadline, currency, currencyDecimals, isPublic },
      ),
    }))
    return alreadySent
  },
})
