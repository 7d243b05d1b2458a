/** The rounds: trade, death, restore, and the checks. Each restored marketplace is the next victim. */
import { setTimeout as sleep } from 'node:timers/promises'
import { unreachable } from '../../../common/assert.ts'
import { pick, type Random, seededRandom } from '../../../common/random.ts'
import { generousLimits } from '../../../operations/cluster/generous-limits.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { firstPort } from '../../../platform/port-block.ts'
import { memberWithRole } from '../../e2e/outages.ts'
import { payingAt } from '../../e2e/stripe/market.ts'
import type { BookedPayment } from '../../stripe/account.ts'
import type { StandIn } from '../../stripe/stand-in.ts'
import type { Settings } from '../../system/faults/machines.ts'
import { auditProblems, decideLostPayments } from './books.ts'
import { buyAgain, lookFor } from './look.ts'
import { type Disturbance, describePlan, type Plan, PROMISED_MS, planRound } from './plan.ts'
import { type Fact, type Journal, type Kind, kinds, startTrade } from './trade.ts'
import type { Victim } from './victim.ts'

export type Stage = {
  readonly victim: Victim
  readonly stripe: StandIn | undefined
  /** All that outlives the machine: the key file, and the variables that name the store. */
  readonly keyFile: string
  readonly access: Settings
  /** For the first `.env`. The backups carry them from then on. */
  readonly settings: Settings
}

export type DrillReport = {
  /** How many facts were old enough that a restore had to bring them back. */
  readonly promised: Record<Kind, number>
  /** For each round: how long before the death the oldest lost fact was acknowledged, or 0. */
  readonly lostMs: number[]
  /** Units of restored purchases that somebody has tried to buy. */
  triedAgain: number
  /** Payments at Stripe that had no purchase after a restore. */
  lostPayments: number
  readonly wrong: string[]
}

/** A round's journal, and those of its facts that a restored marketplace has shown. */
type Survivors = { readonly journal: Journal; readonly facts: readonly Fact[] }

const smallest = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`

/** Ends after the first round in which something is wrong. */
export async function drill(stage: Stage, rounds: number, seed: number): Promise<DrillReport> {
  const random = seededRandom(seed)
  const plans = Array.from({ length: rounds }, (_, place) => planRound(place, rounds, random))
  const promised = Object.fromEntries(kinds.map((kind) => [kind, 0])) as Record<Kind, number>
  const result: DrillReport = { promised, lostMs: [], triedAgain: 0, lostPayments: 0, wrong: [] }
  const earlier: Survivors[] = []
  stage.victim.writeEnv({
    ...generousLimits,
    ARGON2_MEMORY_KIB: '1024',
    PAYMENT_APPROVAL_RATE: '1',
    PAYOUT_HOLD_DAYS: '0',
    ...stage.stripe?.variables,
    ...stage.access,
    ...stage.settings,
  })
  let report = await start(stage, plans[0] as Plan, smallest.split(' '))
  for (const [place, plan] of plans.entries()) {
    console.log(`Round ${place + 1}: ${describePlan(plan)} ...`)
    const death = await tradeAndDie(stage, plan, { report, random })
    await restore(stage)
    report = await start(stage, plans[place + 1] ?? plan)
    // The last round looks for everything once more, and the others for the round before.
    for (const old of earlier.slice(place + 1 < rounds ? -1 : 0)) {
      const { facts } = await lookFor(old.journal, report)
      const gone = old.facts.filter((fact) => !facts.has(fact))
      result.wrong.push(...gone.map((fact) => `Lost by a later restore: ${fact}.`))
    }
    earlier.push(await check(stage, { ...death, report }, result))
    if (result.wrong.length > 0) break
  }
  return result
}

async function start(stage: Stage, plan: Plan, flags: readonly string[] = []) {
  const { victim, stripe } = stage
  const report = await victim.up([...flags, '--product-groups', String(plan.productGroups)], {
    ...(stripe && payingAt(stripe)),
    BACKUP_INTERVAL_MINUTES: plan.hasFrequentBackups ? '0.1' : '60',
  })
  stripe?.sendWebhooksTo(`${report.buyers[0]}/webhooks/stripe`)
  return report
}

type Death = {
  readonly journal: Journal
  readonly diedAtMs: number
  /** What Stripe has now of the payments that were begun in this round. */
  payments(): BookedPayment[]
}

async function tradeAndDie(
  { victim, stripe }: Stage,
  plan: Plan,
  { report, random }: { readonly report: ReadyReport; readonly random: Random },
): Promise<Death> {
  const books = (): BookedPayment[] => stripe?.account.books() ?? []
  const earlier = books().length
  const payments = () => books().slice(earlier)
  const trade = startTrade({ report, stripe }, random)
  try {
    if (plan.isLarge) await victim.grow(report)
    await sleep(plan.beforeMs)
    await disturb(victim, plan.disturbance, random)
    await sleep(plan.afterMs)
    return { journal: trade.journal, diedAtMs: await victim.destroy(), payments }
  } finally {
    await trade.stop()
  }
}

async function disturb(victim: Victim, disturbance: Disturbance, random: Random): Promise<void> {
  switch (disturbance) {
    case 'none':
      return
    case 'a replica is killed':
      return victim.kill(pick(['customers-0', 'products-0'], random))
    case 'the mock is killed':
      return victim.kill(victim.directory.findProcess('payment') ? 'payment' : 'buyer-0')
    case 'the leader is killed':
      return victim.kill(await memberWithRole(victim, 'leader'))
    case 'a restart':
      return await victim.restart()
    default:
      return unreachable(disturbance)
  }
}

async function restore({ victim, keyFile, access, stripe }: Stage): Promise<void> {
  const { code, said } = await victim.run(['restore', '--key', keyFile, '--yes'], access)
  // At Stripe, the audit has differences until the lost payments are decided.
  if (code === 0 || (stripe !== undefined && code === 5)) return
  throw new Error(`The restore has ended with ${code}:\n${said}`)
}

async function check(
  { victim, stripe }: Stage,
  { journal, diedAtMs, payments, report }: Death & { readonly report: ReadyReport },
  result: DrillReport,
): Promise<Survivors> {
  const { facts, purchases } = await lookFor(journal, report)
  const told = [...journal.acknowledged].map(([fact, atMs]) => ({ fact, ageMs: diedAtMs - atMs }))
  const promised = told.filter(({ ageMs }) => ageMs >= PROMISED_MS)
  for (const { fact, ageMs } of promised) {
    result.promised[fact.split(' ', 1)[0] as Kind] += 1
    if (facts.has(fact)) continue
    result.wrong.push(`Lost: ${fact}, acknowledged ${(ageMs / 1_000).toFixed(1)} s before.`)
  }
  const lost = told.filter(({ fact }) => !facts.has(fact))
  const lostMs = Math.round(Math.max(0, ...lost.map(({ ageMs }) => ageMs)))
  result.lostMs.push(lostMs)
  const completed = purchases.filter(({ state }) => state === 'completed')
  result.triedAgain += completed.length
  result.wrong.push(...(await buyAgain(completed, { report, stripe })))
  if (stripe !== undefined) {
    const { count, wrong } = await decideLostPayments(victim, payments, purchases)
    result.lostPayments += count
    result.wrong.push(...wrong)
  }
  result.wrong.push(...(await auditProblems(victim)))
  console.log(
    `  ${told.length} acknowledged, ${promised.length} of them in time. ${lost.length} lost, ` +
      `the oldest ${(lostMs / 1_000).toFixed(1)} s before the death.`,
  )
  return { journal, facts: [...facts] }
}
