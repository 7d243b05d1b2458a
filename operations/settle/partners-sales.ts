/**
 * Takes the units off sale that partners' buyers have paid for in the time that a restore has lost.
 * A partner outlives the disk, as Stripe does, so its statement still has these purchases.
 */
import { AppError } from '../../common/errors.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import { DAY_MS } from '../../common/time.ts'
import { monthOf, reservationIdOf } from '../../common/trades.ts'
import { type Home, Link } from '../../integrations/consortium/link.ts'
import type { StatementEntry } from '../../integrations/consortium/messages.ts'
import { unlistedSales } from '../../integrations/consortium/statement.ts'
import { takenText } from '../../office/work/money/lost/stock.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { isRehearsal } from '../cluster/directory/rehearsal.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import { patiently } from './binding.ts'
import { nothingSettled, type SettleReport } from './report.ts'
import { connectSteps, type Steps, unlessRefused } from './steps.ts'

type Taken = Pick<SettleReport, 'settled' | 'skipped'>

/**
 * Call it only at the end of a restore, while no server runs. Later, a seller may have corrected the
 * stock already. It reads the statements of the last 28 days. A repeat does nothing. Throws AppError.
 */
export async function takePartnersSales(cluster: Cluster): Promise<Taken> {
  if (isRehearsal(cluster.directory)) return nothingSettled
  const steps = connectSteps(cluster)
  return await withHome(cluster, (home) => takeAll(home, steps), patiently()).finally(steps.close)
}

async function takeAll(home: Home, steps: Steps): Promise<Taken> {
  const settled: Taken['settled'][number][] = []
  const skipped: string[] = []
  // Reading a statement changes nothing at the partner, so the pause of a restore allows it.
  for (const partner of [...home.partners, ...(home.paused ?? [])]) {
    const { name } = partner
    const sales = await recentUnlistedSales(home, new Link(home, partner))
    if (sales instanceof AppError) {
      skipped.push(
        `Units that buyers at ${name} have paid for may be on sale again, because the statements ` +
          `could not be compared: ${sales.message}. Once it answers, ./agora audit names them.`,
      )
      continue
    }
    for (const sale of sales) {
      const done = await takeOffSale(sale, { home, steps, partner: name })
      const purchaseId = reservationIdOf(name, sale.purchaseId)
      if (done.length > 0) settled.push({ purchaseId, steps: done })
    }
  }
  return { settled, skipped }
}

async function recentUnlistedSales(home: Home, link: Link): Promise<StatementEntry[] | AppError> {
  const nowMs = home.clock.nowMs()
  const sales: StatementEntry[] = []
  try {
    for (const month of new Set([nowMs - 28 * DAY_MS, nowMs].map(monthOf))) {
      sales.push(...(await unlistedSales(home, link, month)))
    }
    return sales
  } catch (error) {
    if (error instanceof AppError) return error
    throw error
  }
}

async function takeOffSale(
  { purchaseId, lines: all, test }: StatementEntry,
  {
    home,
    steps,
    partner,
  }: { readonly home: Home; readonly steps: Steps; readonly partner: string },
): Promise<string[]> {
  const done: string[] = []
  for (const [place, group] of steps.products.entries()) {
    const lines = all.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    if (lines.length === 0) continue
    // If the group has the trade, its stock is right already.
    const key = { partner, side: 'selling', purchase_id: purchaseId } as const
    if (await home.books[place]?.read('getTrade', key, patiently())) continue
    const sale = { purchaseId, lines, mode: test ? 'test' : 'live', restock: false }
    const counting = group.countLostUnits({ context: newWrite(), ...sale }, withDeadline())
    const { moved = [] } = (await unlessRefused(counting)) ?? {}
    done.push(...moved.map((units) => takenText(units, lines)))
  }
  return done
}
