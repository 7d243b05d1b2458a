/** The first page: what waits for a decision, and the sales per day. */
import type { SalesOfPeriod__Output } from '../../db-customers/api.ts'
import type { OverviewBody } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { lastDays } from './days.ts'
import { readLookAlikes } from './look-alikes.ts'
import { isStuck, readDueMails } from './mails.ts'
import { waitingMoney } from './money/waiting.ts'
import { checked, type OfficeCall, Parts } from './office.ts'

export async function overview(
  call: OfficeCall,
  query: requests.OverviewQuery = {},
): Promise<OverviewBody> {
  const { days: count, timeZone } = checked(requests.overview, query)
  const { office } = call
  const days = lastDays(count, timeZone, Date.now())
  const startsMs = days.map(({ startMs }) => startMs)
  const parts = new Parts(call)
  const [{ sales, ...waiting }, { mails }, home, money, orders, names] = await Promise.all([
    office.customers.getOverview({ context: {}, startsMs }, call.withDeadline()),
    readDueMails(call, parts),
    parts.read('Paused partners', (part) => office.home(part.withDeadline().deadline)),
    waitingMoney(call, parts),
    parts.read('Orders that wait', (part) =>
      office.products.countWaitingOrders({ context: {} }, part.withDeadline()),
    ),
    parts.read('Look-alike names', (part) => readLookAlikes(part, { cursor: '', limit: 1 })),
  ])
  const { currency } = office.config
  const salesOf = (some: readonly SalesOfPeriod__Output[]): OverviewBody['total'] => {
    const sum = (name: keyof SalesOfPeriod__Output): number =>
      some.reduce((before, day) => before + day[name], 0)
    return {
      purchases: sum('purchases'),
      amount: { amount: sum('amount'), currency },
      // A late win takes back refunds that may be of an earlier day.
      refunded: { amount: Math.max(0, sum('refunded')), currency },
    }
  }
  return {
    waiting: {
      ...waiting,
      ...money,
      lookAlikes: names?.count ?? 0,
      lateOrders: orders?.late ?? 0,
      claims: orders?.claim ?? 0,
      failedRefunds: orders?.refund ?? 0,
      lostDisputes: orders?.dispute ?? 0,
      mailsStuck: mails.filter(isStuck).length,
      pausedPartners: (home?.paused ?? []).map(({ name }) => name),
    },
    timeZone,
    days: days.map(({ date }, place) => ({ date, ...salesOf(sales.slice(place, place + 1)) })),
    total: salesOf(sales),
    missing: parts.missing,
  }
}
