/** Busy days: a rush for one item, and thousands of sales at a till. */
import { existsSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { killProcess } from '../../../../operations/cluster/control/control.ts'
import { generousLimits } from '../../../../operations/cluster/generous-limits.ts'
import { signUp } from '../../../../operations/demo/people.ts'
import { closing } from '../../../../platform/closing.ts'
import { runSpike } from '../../marketplace/spike.ts'
import { Street } from '../../marketplace/street.ts'
import { measureSpread, measureTill } from '../../marketplace/tills.ts'
import { type Counted, pidsOf } from '../../processor-time.ts'
import { median, sum } from '../../report.ts'
import { type Market, newBuyer, newSeller, openWhole } from '../market.ts'
import { check, type Figures, measured, type Row, type Side, stopwatch } from '../row.ts'

const nice = constants.priority.PRIORITY_BELOW_NORMAL
/** Linux lets an ordinary user change one autogroup in 100 ms. */
const AUTOGROUP_PAUSE_MS = 110

/** It has the usual limits, although all buyers have one address. */
export function openForSpike(side: Side): Promise<Market> {
  const settings = Object.fromEntries(Object.keys(generousLimits).map((name) => [name, '']))
  return openWhole(side, { settings, flags: ['--buyers', '4'], items: 1 })
}

/** There is a buyer for every tenth item of the size, and a unit for every fourth buyer. */
export async function spike({ target, size, loadMs }: Market): Promise<Row[]> {
  const { cluster } = target
  const purchases = Math.ceil(size.items / 10)
  const units = Math.ceil(purchases / 4)
  const options = { purchases, units, premiumEvery: 5, withinMs: loadMs }
  // This process keeps up with a few hundred buyers as it is.
  if (purchases >= 500) await lowerPriority(await target.processes())
  // The processes need time to compile their code.
  await runSpike(cluster, {
    ...options,
    purchases: Math.ceil(0.4 * purchases),
    withinMs: 0.4 * loadMs,
  })
  const rush = (title: string, halfway?: () => void): Row =>
    measured(`${purchases} buyers, ${title}`, async () => {
      const result = await runSpike(cluster, { ...options, halfway })
      const { sold, charged, held, overloaded, outcomes, medianMs } = result
      const isSoldOut = sold === units && outcomes.OUT_OF_STOCK === purchases - units
      check(isSoldOut && charged === sold && held + overloaded === 0, result)
      return {
        'median wait, premium, s': medianMs.premium / 1_000,
        'standard, s': medianMs.standard / 1_000,
        'longest, s': result.longestMs / 1_000,
        'sent within, s': result.sentWithinMs / 1_000,
      }
    })
  return [
    rush('no failure'),
    rush('a server dies halfway', () => killProcess(cluster.directory, 'buyer-1')),
  ]
}

export async function stores(market: Market): Promise<Row[]> {
  const { target, size } = market
  const seller = newSeller(market)
  await signUp(seller, 'with-stores')
  const [sales, orders] = [Math.ceil(size.orders / 5), Math.ceil(size.orders / 250)]
  // Its tills are closed afterwards, or they would load the marketplace for the next feature.
  const inStreet = (title: string, work: (street: Street) => Promise<Figures>): Row =>
    measured(title, async () => {
      using street = closing(new Street(seller, target.sellers, target.currency))
      return await work(street)
    })
  return [
    inStreet(`${sales} sales online, and as many offline`, async (street) => {
      const { onlineMs, offlineMs, returnMs, counted } = await measureTill(street, sales)
      check(counted === 2 * sales, { counted })
      return {
        'one online, ms': median(onlineMs),
        'one offline, ms': median(offlineMs),
        'the slowest, ms': [...onlineMs, ...offlineMs].reduce((most, ms) => Math.max(most, ms)),
        'taking in the offline ones, s': returnMs / 1_000,
      }
    }),
    inStreet(`${orders} orders for 10 stores`, async (street) => {
      const buyers = Array.from({ length: 10 }, () => newBuyer(market))
      await Promise.all(buyers.map((buyer, n) => signUp(buyer, `near-a-store-${n}`)))
      const { result: shares, tookMs } = await stopwatch(() =>
        measureSpread(street, buyers, { orders, stores: 10 }),
      )
      check(sum(shares) === orders, shares)
      return { 'all are handed over, s': tookMs / 1_000, 'most for one store': Math.max(...shares) }
    }),
  ]
}

/**
 * One process plays thousands of buyers, who would each have a machine. With an equal share of the
 * cores it would send late, and take its own delays for those of the servers. Gives all these
 * processes the same low priority, so that the benchmark runs first.
 */
async function lowerPriority(processes: readonly Counted[]): Promise<void> {
  for (const pid of pidsOf(processes)) unlessEnded(() => setPriority(pid, nice))
  // With autogroups, a priority counts only within a session, and each process has its own.
  for (const path of processes.map(({ pid }) => `/proc/${pid}/autogroup`).filter(existsSync)) {
    unlessEnded(() => writeFileSync(path, String(nice)))
    await sleep(AUTOGROUP_PAUSE_MS)
  }
}

/** PostgreSQL's workers come and go. */
function unlessEnded(change: () => void): void {
  try {
    change()
  } catch (error) {
    if (!/ESRCH|ENOENT/.test(String(error))) throw error
  }
}
