/** Plays a story on a market whose servers die. referee.ts judges it. */
import { startRecovery } from '../../../../purchases/recovery.ts'
import { Turns } from '../../../../purchases/request/turns.ts'
import { AppError, isRetryable } from '../../../../common/errors.ts'
import { seededRandom } from '../../../../common/random.ts'
import type { PlantedBug } from '../bugs.ts'
import { type Faults, LATEST_MS, ModelServer } from '../network.ts'
import { VirtualTime } from '../virtual-time.ts'
import { type Door, type Doors, send } from './doors.ts'
import { buy, createMarket, isFinished, type Market } from './market.ts'
import type { Deed, Verb } from './model/deeds.ts'
import { sum } from './model/sums.ts'
import { Referee } from './referee.ts'
import { deedOf, plainStep, type Step } from './steps.ts'
import type { Story } from './story.ts'

export type Bug = PlantedBug & { readonly door?: Door }

const FAULTS_MS = 20_000
const GIVE_UP_MS = 10_000

export async function run(story: Story, bug?: Bug) {
  const random = seededRandom(story.seed)
  const time = new VirtualTime(random)
  const network = { time, random, faults: { mishapRate: 0, outages: [], untilMs: 0 } as Faults }
  const referee = new Referee(story.sale)
  const { model, done, problems } = referee
  const complain = (problem: unknown): void => void problems.push(String(problem))
  const asked = new Set<string>()
  let declines = story.declines
  let arriving: Deed | undefined
  let [begun, ended] = [0, 0]

  const market: Market = createMarket(network, {
    bug,
    complain,
    commissionPpm: story.sale.commissionPpm,
    isRefundGood(reference) {
      if (!asked.has(reference) && declines[asked.size]) referee.declined.add(reference)
      asked.add(reference)
      return !referee.declined.has(reference)
    },
    applied: (outcome, body) => referee.applied(market, { body, outcome, deed: arriving }),
    recorded: () => referee.recorded(market),
  })

  async function perform(step: Step, key: string): Promise<void> {
    // Two reports of the bank never have the same time.
    const deed = deedOf(step, model, time.nowMs() * 100 + begun)
    for (let diesAfter = step.diesAfter; ; diesAfter = Infinity) {
      const server = new ModelServer(key, time, diesAfter)
      const groups = market.reachedFrom(server, () => {
        arriving = deed
      }) as unknown as Doors
      const sent = (bug?.door ?? send)(deed, key, groups, { atUnixMs: time.nowMs() + GIVE_UP_MS })
      const answer = await Promise.race([
        sent.then(() => 'done', told),
        new Promise((resolve) => time.after(GIVE_UP_MS, () => resolve('unknown'))),
      ])
      if (!server.isAlive && done.has(deed)) referee.reach('a server dies after the decision')
      // With nothing left, the operator is refused although the order has taken the command.
      const isTrue = done.has(deed) === (answer === 'done') || deed.verb === 'operator refunds all'
      referee.expect(answer === 'unknown' || isTrue, `"${deed.verb}" is called ${answer}, wrongly`)
      // The server that watches disputes tells the order again, with a new request.
      if (answer === 'refused' && deed.verb === 'bank gives back' && problems.length === 0) {
        await server.sleep(2_000)
        return await perform({ ...step, diesAfter: Infinity }, `${key}x`)
      }
      if (answer !== 'unknown' || !step.isRepeated) return
    }
  }

  function told(error: unknown): string {
    if (!(error instanceof AppError)) complain(error)
    return error instanceof AppError && error.definite && !isRetryable(error)
      ? 'refused'
      : 'unknown'
  }

  async function pass(durationMs: number): Promise<void> {
    time.after(durationMs, () => undefined)
    await time.run(time.nowMs() + durationMs)
  }

  async function until(isReached: () => boolean, what: string): Promise<void> {
    for (let round = 0; round < 90 && !isReached(); round += 1) await pass(1_000)
    referee.expect(isReached(), what)
  }

  async function untilQuiet(): Promise<void> {
    await until(() => ended === begun, 'a request is never answered')
    await until(() => isFinished(market), 'R3: a refund never ends')
  }

  async function playAll(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      if (step.waits) await untilQuiet()
      await pass(step.afterMs)
      void perform(step, `deed${begun++}`).then(() => ended++, complain)
    }
    await untilQuiet()
  }

  function pay(server: ModelServer): void {
    const report = (_: string, error: unknown) => void told(error)
    const own = { ports: market.portsFrom(server), claimedBy: server.name, report }
    const turns = new Turns({ ...own, atOnce: 1, queueMax: 1 })
    startRecovery({ ...own, turns, onError: complain })
  }

  void buy(market, story.sale, new ModelServer('buyer', time)).catch(complain)
  await time.run(2_000)
  const outage = { service: 'payments', fromMs: 0, toMs: story.paymentsAreDownMs } as const
  network.faults = { mishapRate: story.mishapRate, outages: [outage], untilMs: FAULTS_MS }
  for (const diesAfter of story.payersDieAfter) pay(new ModelServer('payer', time, diesAfter))
  const lastPayerMs = story.payersDieAfter.length > 0 ? 8_000 : 0
  time.after(lastPayerMs, () => pay(new ModelServer('last payer', time)))

  await playAll(story.steps)
  if (story.mishapRate > 0) await time.run(Math.max(time.nowMs(), FAULTS_MS) + LATEST_MS)
  await untilQuiet()
  declines = []
  await playAll(lastSteps(referee))
  const ending = await referee.judge(market)
  return { problems, reached: referee.reached, ending }
}

/** These end all that is open, so that whatever the buyer has not got back is the seller's. */
function lastSteps({ model: { goods, returns, repayments } }: Referee): Step[] {
  const when = (isNeeded: boolean, verb: Verb, more: Partial<Step> = {}): Step[] =>
    isNeeded ? [{ ...plainStep, verb, ...more }] : []
  return [
    ...returns.openNumbers.flatMap((returnNumber) =>
      when(true, 'operator declines', { returnNumber }),
    ),
    ...when(sum(goods.open) > 0, 'seller ships', { units: goods.open }),
    ...when(repayments.dispute === 'open', 'bank gives back'),
    ...when(repayments.dispute === 'lost', 'operator bears the loss'),
    ...when(repayments.isOwing, 'operator retries'),
  ]
}
