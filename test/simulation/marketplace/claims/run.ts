/** Plays a story. The model hears each deed when it reaches the order. */
import { startRecovery } from '../../../../buyer/purchase/recovery.ts'
import { Turns } from '../../../../buyer/purchase/turns.ts'
import { AppError, isRetryable } from '../../../../common/errors.ts'
import { allOf } from '../../../../common/ledger/entries.ts'
import { isRefundOpen } from '../../../../common/purchase-states.ts'
import { seededRandom } from '../../../../common/random.ts'
import { refunds } from '../../../../db-customers/refunds/tables.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import type { PlantedBug } from '../bugs.ts'
import { sumOf } from '../money/expected.ts'
import { type Faults, LATEST_MS, ModelServer } from '../network.ts'
import { VirtualTime } from '../virtual-time.ts'
import { type Door, type Doors, send } from './doors.ts'
import { buy, createMarket, type Market } from './market.ts'
import { Model } from './model.ts'
import type { Step, Story } from './story.ts'

export type Bug = PlantedBug & { readonly door?: Door }

const FAULTS_MS = 20_000
const GIVE_UP_MS = 10_000

export const plainStep = {
  ...{ units: 1, money: 0, claim: 1, from: undefined, restock: false, withPostage: false },
  ...{ afterMs: 500, diesAfter: Infinity, isRepeated: true },
}

export async function run(story: Story, bug?: Bug) {
  const random = seededRandom(story.seed)
  const time = new VirtualTime(random)
  const network = { time, random, faults: { mishapRate: 0, outages: [], untilMs: 0 } as Faults }
  const model = new Model(story.sale)
  const problems: string[] = []
  const reached = new Set<string>()
  const expect = (holds: boolean, problem: string) => holds || problems.push(problem)
  const complain = (problem: unknown): void => void problems.push(String(problem))
  const done = new Set<Step>()
  let arriving: Step | undefined

  const market = createMarket(network, {
    bug,
    complain,
    applied({ ok }, { type }) {
      const step = /^(countRefund|closeOrderRefund)$/.test(type) ? undefined : arriving
      if (step) {
        expect(!done.has(step), `"${step.verb}" is done twice`)
        expect(model.hear(step) === ok, `"${step.verb}" is ${ok ? 'done' : 'refused'}, wrongly`)
        if (ok) done.add(step)
        if (ok) reached.add(step.verb)
      }
      const { available } = totalsOf(market)
      expect(available <= model.payable, `J16: ${available} can be paid out after ${type}`)
    },
  })

  async function perform(step: Step, key: string): Promise<void> {
    for (let diesAfter = step.diesAfter; ; diesAfter = Infinity) {
      const server = new ModelServer(key, time, diesAfter)
      const groups = market.reachedFrom(server, () => {
        arriving = step
      }) as unknown as Doors
      const sent = (bug?.door ?? send)(step, key, groups, { atUnixMs: time.nowMs() + GIVE_UP_MS })
      const answer = await Promise.race([
        sent.then(() => 'done', told),
        new Promise((resolve) => time.after(GIVE_UP_MS, () => resolve('unknown'))),
      ])
      if (!server.isAlive && done.has(step)) reached.add('a server dies after the decision')
      // With nothing left, the operator is refused although the order has taken the command.
      const isTrue = done.has(step) === (answer === 'done') || step.verb === 'operator refunds all'
      expect(answer === 'unknown' || isTrue, `"${step.verb}" is called ${answer}, wrongly`)
      if (answer !== 'unknown' || !step.isRepeated) return
    }
  }

  function told(error: unknown): string {
    if (!(error instanceof AppError)) complain(error)
    return error instanceof AppError && error.definite && !isRetryable(error)
      ? 'refused'
      : 'unknown'
  }

  async function until(isReached: () => boolean, what: string): Promise<void> {
    for (let round = 0; round < 90 && !isReached(); round += 1) {
      time.after(1_000, () => undefined)
      await time.run(time.nowMs() + 1_000)
    }
    expect(isReached(), what)
  }

  async function playAll(steps: readonly Step[], name: string): Promise<void> {
    let [atMs, ended] = [0, 0]
    for (const [place, step] of steps.entries()) {
      atMs += step.afterMs
      time.after(atMs, () => void perform(step, `${name}${place}`).then(() => ended++, complain))
    }
    await until(() => ended === steps.length, 'a request is never answered')
  }

  void buy(market, story.sale, new ModelServer('buyer', time)).catch(complain)
  await time.run(2_000)
  const outage = { service: 'payments', fromMs: 0, toMs: story.paymentsAreDownMs } as const
  network.faults = { mishapRate: story.mishapRate, outages: [outage], untilMs: FAULTS_MS }
  for (const diesAfter of story.payersDieAfter) pay(new ModelServer('payer', time, diesAfter))
  const lastPayerMs = story.payersDieAfter.length > 0 ? 8_000 : 0
  time.after(lastPayerMs, () => pay(new ModelServer('last payer', time)))

  function pay(server: ModelServer): void {
    const report = (_: string, error: unknown) => void told(error)
    const own = { ports: market.portsFrom(server), claimedBy: server.name, report }
    const turns = new Turns({ ...own, atOnce: 1, queueMax: 1 })
    startRecovery({ ...own, turns, onError: complain })
  }

  await playAll(story.steps, 'deed')
  if (story.mishapRate > 0) await time.run(Math.max(time.nowMs(), FAULTS_MS) + LATEST_MS)
  // The rest is shipped and what is claimed is declined, so all that the buyer pays is the seller's.
  const last = model.openClaims.map(
    (claim): Step => ({ ...plainStep, verb: 'operator declines', claim }),
  )
  if (model.open > 0) last.push({ ...plainStep, verb: 'seller ships', units: model.open })
  await playAll(last, 'last')
  await until(() => isSettled(market), 'R3: a refund never ends')

  const { payments, products } = market
  const repaid = sumOf(payments.repaid, ({ amount }) => amount.amount)
  const pays = sumOf([...payments.ledger.values()], ({ amount }) => amount) - repaid
  const { available, pending } = totalsOf(market)
  const stock = products.tables.all(items)[0]?.quantity
  expect(pays === model.pays, `the buyer pays ${pays}, not ${model.pays}`)
  expect(available === pays && pending === 0, `the seller gets ${available}, and later ${pending}`)
  expect(stock === model.stock, `${stock} units are for sale again, not ${model.stock}`)
  return { problems, reached: [...reached] }
}

const totalsOf = ({ products }: Market) => allOf(products.tables.all(balances)[0]?.totals)

function isSettled({ customers, products }: Market): boolean {
  return (
    products.tables.all(sellerOrders).every(({ is_due }) => !is_due) &&
    customers.tables.all(refunds).every(({ state }) => !isRefundOpen(state))
  )
}
