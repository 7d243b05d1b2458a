/** The first page: what waits for a decision, and the sales per day. */
import type { OverviewBody } from '../api/marketplace-bodies.ts'
import * as asked from '../api/requests.ts'
import { lastDays, type SalesOfDay } from './days.ts'
import { isStuck, readDueMails } from './mails.ts'
import { checked, type OfficeCall, Parts } from './office.ts'

export async function overview(
  call: OfficeCall,
  query: asked.OverviewQuery = {},
): Promise<OverviewBody> {
  const { days: count, timeZone } = checked(asked.overview, query)
  const { office } = call
  const period = lastDays(count, timeZone, Date.now())
  const parts = new Parts(call)
  const [{ hours, ...waiting }, { mails }, home] = await Promise.all([
    office.customers.getOverview({ context: {}, fromMs: period.fromMs }, call.soon()),
    readDueMails(call, parts),
    parts.read('Paused partners', (part) => office.home(part.soon().deadline)),
  ])
  const days = period.daysOf(hours)
  const { currency } = office.config
  const salesOf = (some: readonly SalesOfDay[]): OverviewBody['total'] => {
    const sum = (name: Exclude<keyof SalesOfDay, 'date'>): number =>
      some.reduce((before, day) => before + day[name], 0)
    return {
      purchases: sum('purchases'),
      amount: { amount: sum('amount'), currency },
      refunded: { amount: sum('refunded'), currency },
    }
  }
  return {
    waiting: {
      ...waiting,
      mailsStuck: mails.filter(isStuck).length,
      pausedPartners: (home?.paused ?? []).map(({ name }) => name),
    },
    timeZone,
    days: days.map((day) => ({ date: day.date, ...salesOf([day]) })),
    total: salesOf(days),
    missing: parts.missing,
  }
}
