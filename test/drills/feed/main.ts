/**
 * npm run drill:feed -- [--minutes N] [--seed S] [--rate N]
 *
 * Businesses and buyers trade while replicas, portals, brokers and readers are killed. Then the
 * orders and the stock must be as acknowledged, and each reader's copy must equal the database. The
 * exit code is 1 if not.
 */
import { randomBytes, randomInt } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Command } from 'commander'
import { positive } from '../../../lab/bench/command-line.ts'
import { pick, seededRandom, shuffled } from '../../../common/random.ts'
import { memberWithRole } from '../../e2e/outages.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { judge, readTruth, type Verdict } from './audit.ts'
import { entriesOf } from './journal.ts'
import { mosquitto, type Returning, startMosquitto, startReader } from './processes.ts'
import type { ReaderPlan } from './reader.ts'
import { Traders } from './traders.ts'

export type FeedDrillReport = {
  readonly faults: Readonly<Record<string, number>>
  /** Changes of orders. */
  readonly acknowledged: number
  readonly refused: number
  readonly readers: Readonly<Record<string, Verdict>>
  readonly wrong: readonly string[]
}

type Flags = { minutes: number; seed: number; replicas: string; rate?: number; report?: string }

const flags = new Command('drill:feed')
  .description('People trade while replicas, portals, brokers and readers of the feed are killed.')
  .option(
    '--minutes <count>',
    'how long there are faults; each kind happens at least once',
    Number,
    1,
  )
  .option('--seed <seed>', 'chooses the faults and the orders', Number, randomInt(1_000_000))
  .option('--replicas <n>', 'of each group', '5')
  .option('--rate <n>', 'orders and purchases per second (default: as many as can be)', positive)
  .option('--report <file>', 'write the result to this file, as JSON')
  .parse()
  .opts<Flags>()

const random = seededRandom(flags.seed)
const folder = mkdtempSync(join(tmpdir(), 'agora-feed-drill-'))
const [brokerPort, webhookPort] = [firstPort + 500, firstPort + 501]
const webhookSecret = randomBytes(32).toString('base64')
/** Longer than a claim, so that another portal takes over while this one still thinks it has it. */
const portalPauseMs = 25_000
const settleWithinMs = 300_000
/** On a slow machine the faults go on until enough orders have met them. */
const overtimeMaxMs = 600_000

const others = new Map<string, Returning>()
let running: TestCluster | undefined
async function cleanUp(): Promise<void> {
  await Promise.all([...others.values()].map((one) => one.kill()))
  await running?.remove()
  rmSync(folder, { recursive: true, force: true })
}
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => void cleanUp().finally(() => process.exit(130)))
}

try {
  const report = await drill()
  if (flags.report) writeFileSync(flags.report, JSON.stringify(report))
  console.log(`Faults: ${JSON.stringify(report.faults)}`)
  console.log(`Changes of orders: ${report.acknowledged} acknowledged, ${report.refused} refused.`)
  for (const [kind, { messages, rows, differing, missed }] of Object.entries(report.readers)) {
    console.log(
      `${kind}: ${messages} messages, ${missed} changes missed, ${differing.length} of ${rows} rows differ`,
    )
  }
  console.log(report.wrong.join('\n') || 'Orders, stock and all copies are right.')
  process.exitCode = report.wrong.length === 0 ? 0 : 1
} catch (error) {
  console.error(error)
  process.exitCode = 1
}
await cleanUp()
process.exit()

async function drill(): Promise<FeedDrillReport> {
  if (mosquitto) others.set('own broker', startMosquitto(mosquitto, folder, brokerPort))
  else console.log('NOT TRIED: a broker of your own, because mosquitto is not installed.')
  console.log(`Seed ${flags.seed}. Starting a marketplace with four portals ...`)
  const sizes = ['--customers', flags.replicas, '--products', flags.replicas]
  const cluster = await startCluster({
    flags: [...sizes, '--sellers', '2', '--buyers', '1', '--portals'],
    environment: {
      MQTT_URL: mosquitto ? `mqtt://127.0.0.1:${brokerPort}` : '',
      WEBHOOK_URLS: `http://127.0.0.1:${webhookPort}/`,
      WEBHOOK_SECRET: webhookSecret,
      RATE_LIMIT_FAILED_PURCHASES: '0',
      SESSION_IDLE_SECONDS: '3600',
    },
  })
  running = cluster
  const traders = await Traders.gather(cluster.report)
  const sellerId = (await traders.seller.me()).id
  const readers = await startReaders(cluster, traders.seller.token ?? '')
  await traders.putUp()
  const trading = traders.trade(flags.seed, flags.rate)
  const causing = causeFaults(cluster, () => traders.hasEnough).finally(() => traders.stop())
  const [faults] = await Promise.all([causing, trading])

  console.log('Waiting until everything has settled ...')
  await cluster.agoraMeanwhile(['status', '--wait', String(settleWithinMs / 1_000)])
  for (const giveUpAtMs = Date.now() + settleWithinMs; ; await sleep(2_000)) {
    const unequal = [
      await differences(cluster, 'customers'),
      await differences(cluster, 'products'),
    ]
    const wrong = [...unequal.flat(), ...(await traders.audit())]
    const truth = await readTruth(cluster.report.dataDir)
    const verdicts = readers.map((plan) => [plan.kind, judge(plan, truth, sellerId)] as const)
    for (const [kind, { differing, missed }] of verdicts) {
      if (differing.length > 0)
        wrong.push(`the copy of "${kind}" differs: ${differing.slice(0, 9)}`)
      if (missed > 0) wrong.push(`"${kind}" has missed ${missed} changes`)
    }
    if (wrong.length > 0 && Date.now() < giveUpAtMs) continue
    traders.close()
    return { faults, ...traders.counts, readers: Object.fromEntries(verdicts), wrong }
  }
}

/** Resolves when all have the present state. */
async function startReaders({ report }: TestCluster, token: string): Promise<ReaderPlan[]> {
  const planOf = (kind: ReaderPlan['kind'], addresses: readonly string[], secret = '') => {
    return { kind, addresses, secret, journal: join(folder, kind) }
  }
  const plans = [
    planOf('gRPC stream', [...report.adminPortals, ...report.orderPortals]),
    planOf('seller events', report.sellers, token),
    planOf('embedded broker', report.brokers),
    planOf('webhook', [`127.0.0.1:${webhookPort}`], webhookSecret),
    ...(mosquitto ? [planOf('own broker', [`127.0.0.1:${brokerPort}`])] : []),
  ]
  for (const plan of plans) others.set(`reader of ${plan.kind}`, startReader(plan))
  for (const { kind, journal } of plans) {
    const notices = kind.endsWith('broker') ? 3 : 1
    const isReady = () => entriesOf(journal).filter((one) => 'isReady' in one).length >= notices
    await until(isReady, `the reader of ${kind} is ready`)
  }
  // A broker that forgot the session would give the reader the present state, not each change.
  others.get('own broker')?.signal('SIGUSR1')
  return plans
}

/** Resolves with how often each kind has happened. The cluster restarts what was killed. */
async function causeFaults(
  cluster: TestCluster,
  hasEnough: () => boolean,
): Promise<Record<string, number>> {
  const pidOf = (prefix: string): number | undefined => {
    const alive = cluster.processes().filter(({ name, pid }) => name.startsWith(prefix) && pid)
    return alive.length === 0 ? undefined : pick(alive, random).pid
  }
  const kill = (pid: number | undefined): boolean => pid !== undefined && sendSignal(pid, 'SIGKILL')
  const pauses: Promise<void>[] = []
  const kinds: Record<string, () => boolean | Promise<boolean>> = {
    // It is also the replica that serves the feed of products, as customers-0 does for customers.
    leader: async () => kill(pidOf(await memberWithRole(cluster, 'leader'))),
    'customers-0': () => kill(pidOf('customers-0')),
    'any replica': () => kill(pidOf(pick(['products-', 'customers-'], random))),
    'admin portal': () => kill(pidOf('admin-portal-')),
    'order portal': () => kill(pidOf('order-portal-')),
    'seller server': () => kill(pidOf('seller-')),
    'paused admin portal': () => {
      const pid = pidOf('admin-portal-')
      if (pid === undefined) return false
      sendSignal(pid, 'SIGSTOP')
      pauses.push(sleep(portalPauseMs).then(() => void sendSignal(pid, 'SIGCONT')))
      return true
    },
  }
  for (const [name, one] of others) kinds[name] = () => one.killAndRestart().then(() => true)
  const counts: Record<string, number> = {}
  const endAtMs = Date.now() + flags.minutes * 60_000
  do {
    for (const [kind, cause] of shuffled(Object.entries(kinds), random)) {
      await sleep(random.integer(500, 4_000))
      await until(cause, `there is something for the fault "${kind}"`)
      counts[kind] = (counts[kind] ?? 0) + 1
    }
    console.log(`${Object.values(counts).reduce((sum, count) => sum + count)} faults so far`)
  } while (Date.now() < endAtMs + (hasEnough() ? 0 : overtimeMaxMs))
  await Promise.all(pauses)
  return counts
}
