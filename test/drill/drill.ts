/** A purchase drill on a running cluster: buyers and sellers, faults, and then the audit. */
import { seededRandom } from '../../common/random.ts'
import { until } from '../until.ts'
import { type Audit, audit } from './audit.ts'
import type { DrillCluster } from './cluster.ts'
import { causeFaults, type FaultRecord } from './faults.ts'
import { History } from './history.ts'
import { type Market, openMarket } from './market.ts'
import { longestPauses, outagesOf, tooLong } from './pauses.ts'

export type DrillReport = Audit & {
  readonly calls: number
  readonly refusals: number
  readonly repeated: number
  readonly attempts: number
  /** The longest pause of each kind of call, without the time of outages. */
  readonly longestMs: Readonly<Record<string, number>>
  /** How long faults took more processes than the marketplace can spare. */
  readonly outagesMs: number
  readonly faults: readonly FaultRecord[]
}

export type DrillOptions = {
  readonly seed: number
  readonly buyers: number
  readonly tills: number
  /** How long there are faults, at least. The audit follows. */
  readonly minutes: number
  /** How long each fault lasts at most. */
  readonly faultMaxMs: number
  /** Rule P12: how soon after the last fault all purchases must be settled. */
  readonly settleWithinMs: number
  /** The longest pause that clients may see, without the time of outages. */
  readonly pauseMaxMs: number
  /** Called for each fault when it is over. */
  readonly onFault: (fault: FaultRecord) => void
}

/** Far longer than any outage, so that a slow machine fails no test. */
const outcomeWithinMs = 600_000

/**
 * Trading goes on until there are so many completed purchases. Without any, a drill proves
 * nothing.
 */
const purchasesMin = 10

/** The seed decides what happens; the timing of the machine decides in which order. */
export async function drillPurchases(
  cluster: DrillCluster,
  options: DrillOptions,
): Promise<DrillReport> {
  const history = new History(outcomeWithinMs)
  const market = await openMarket({
    report: cluster.report,
    random: seededRandom(options.seed),
    history,
    sellers: 2,
    itemsEach: 3,
    buyers: options.buyers,
    tills: options.tills,
  })
  try {
    return await disturbAndAudit(cluster, { market, history }, options)
  } finally {
    market.stores.street.close()
  }
}

async function disturbAndAudit(
  cluster: DrillCluster,
  { market, history }: { readonly market: Market; readonly history: History },
  { seed, minutes, faultMaxMs, settleWithinMs, pauseMaxMs, onFault }: DrillOptions,
): Promise<DrillReport> {
  const enoughAtMs = performance.now() + 60_000 * minutes
  const causing = causeFaults(cluster, seededRandom(seed + 1), {
    isEnough: () => performance.now() >= enoughAtMs,
    onEnd: onFault,
    lastsMaxMs: faultMaxMs,
  })
  const faults = await Promise.race([causing, market.failed])
  const calmSinceUnixMs = Date.now()
  const bought = () => market.attempts.filter(({ called }) => called.outcome.ok).length
  const enough = until(() => bought() >= purchasesMin, `${purchasesMin} purchases are made`)
  await Promise.race([enough, market.failed])
  await market.stop()
  const { calls, refusals, repeated } = history
  const outages = outagesOf(faults, cluster.processes())
  const longestMs = longestPauses(calls, outages)
  const found = await audit(cluster, market, { calmSinceUnixMs, settleWithinMs })
  return {
    ...found,
    wrong: [...found.wrong, ...tooLong(longestMs, pauseMaxMs)],
    calls: calls.length,
    refusals,
    repeated,
    attempts: market.attempts.length,
    longestMs,
    outagesMs: outages.reduce((sum, { fromMs, untilMs }) => sum + untilMs - fromMs, 0),
    faults,
  }
}
