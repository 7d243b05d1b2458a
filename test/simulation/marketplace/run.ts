/** Runs a scenario. The same scenario always gives the same run. */
import { ANSWER_WITHIN_MS } from '../../../purchases/timing.ts'
import { isOpen, isRefundOpen } from '../../../common/purchase-states.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { refunds } from '../../../db-customers/refunds/tables.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import type { Terms } from '../../../operations/audit/equation.ts'
import { loadSdk } from '../../../integrations/stripe/api.ts'
import type { PlantedBug } from './bugs.ts'
import { buy, recoverUntil } from './buyer-servers.ts'
import {
  applyEdit,
  buyers,
  decide,
  fill,
  logIn,
  openRefund,
  populate,
  putIn,
  setHidden,
} from './commands.ts'
import { reachedAtStripe } from './hosted/verdict.ts'
import { closeBooks } from './money/verdict.ts'
import { LATEST_MS } from './network.ts'
import { People } from './orders/people.ts'
import { Counter } from './pickups/counter.ts'
import { closePickups } from './pickups/verdict.ts'
import { reviewSeconds, type Scenario } from './scenario.ts'
import { closingTimeMs } from './stores/plan.ts'
import { type Told, verdict } from './verdict.ts'
import { createWorld, faultsUntilMs, type World } from './world.ts'

/** The last delayed message has arrived by then, and the 30 s of rule P12 have passed. */
const allFinishedByMs = faultsUntilMs + LATEST_MS + 30_000

export type Run = {
  readonly problems: readonly string[]
  /** How each purchase ended: `completed`, a failure's code, or the open state. */
  readonly endings: readonly string[]
  /** What the requests were told, in the order of the answers: such an ending, or what it awaits. */
  readonly answers: readonly string[]
  /** Who has had the claim of each purchase last, and its number. */
  readonly claims: readonly string[]
  /** All states that purchases and refunds have been in, and what has happened to the money. */
  readonly reached: readonly string[]
  /** What the buyers have paid, and what they have got back. */
  readonly paid: readonly number[]
  readonly repaid: readonly number[]
  /** Those of the sum. */
  readonly terms: Terms
}

export type RunOptions = { readonly bug?: PlantedBug; readonly untilMs?: number }

export async function run(scenario: Scenario, options: RunOptions = {}): Promise<Run> {
  // Loading takes real time.
  if (scenario.hosted) await loadSdk()
  const onSold = (): void => {
    people?.noticeOrders()
    counter?.noticeOrders()
  }
  const world = createWorld(scenario, { bug: options.bug, onSold })
  const counter: Counter | undefined = scenario.pickups && new Counter(world, scenario.pickups)
  const people: People | undefined = scenario.orders && new People(world, scenario.orders)
  const { time } = world.network
  const told: Told[] = []
  const complain = (problem: unknown) => world.watch.complain(String(problem))
  const accountIds = await populate(world, scenario)
  await world.stores.start(options.bug)
  await people?.start()
  await world.operators.start(world.network, scenario.seed)
  for (const edit of scenario.edits) time.after(edit.atMs, () => void applyEdit(world, edit))
  for (const { atMs, what, forMs } of scenario.hidings ?? []) {
    time.after(atMs, () => void setHidden(world, what, true))
    time.after(atMs + forMs, () => void setHidden(world, what, false))
  }
  for (const [index, cart] of scenario.carts.entries()) {
    const buyerId = accountIds[cart.buyer % buyers] ?? 1
    const isCopy = scenario.hasOneSavedCart && index > 0
    if (!isCopy) await logIn(world, index, buyerId)
    const look = () => people?.chooseDelivery(index).catch(complain)
    time.after(
      cart.filledAtMs,
      () => void (isCopy ? logIn(world, index, buyerId) : fill(world, index, cart).then(look)),
    )
    const openedAtMs = cart.filledAtMs + cart.boughtAfterMs
    for (const [n, request] of cart.requests.entries()) {
      const begin = () => buy(world, { index, n, request }, told)
      time.after(openedAtMs + request.afterMs, () => void begin().catch(complain))
    }
    if (cart.changedAfterMs !== undefined) {
      time.after(openedAtMs + cart.changedAfterMs, () => void putIn(world, index, 1, 1).then(look))
    }
    const { decision } = cart
    if (decision)
      time.after(openedAtMs + decision.afterMs, () => void decide(world, index, decision))
    for (const [n, refund] of cart.refunds.entries()) {
      time.after(openedAtMs + refund.afterMs, () => void openRefund(world, index, { ...refund, n }))
    }
  }
  for (const diesAfter of scenario.recovering) recoverUntil(diesAfter, world)
  const hasReviews = scenario.carts.some(({ rules }) => rules.includes('review'))
  const reviewMs = hasReviews ? reviewSeconds * 1_000 + 10_000 : 0
  const storesMs = scenario.stores ? 2 * closingTimeMs : 0
  const ordersMs = people ? 90_000 : 0
  const hostedMs = scenario.hosted ? 60_000 : 0
  const untilMs = options.untilMs ?? allFinishedByMs + reviewMs + storesMs + ordersMs + hostedMs
  planRepairs(world)
  await untilFinished(world, () => people?.areDone !== false && counter?.isDone !== false, untilMs)
  return await resultOf(world, told)
}

async function resultOf(world: World, told: readonly Told[]): Promise<Run> {
  for (const problem of await closePickups(world)) world.watch.complain(problem)
  const closed = await closeBooks(world, { groupTimeMs: world.groupTimeMs() })
  const endings = world.customers.tables
    .all(purchases)
    .map(({ state, failure_code }) => failure_code ?? state)
  const { tables } = world.customers
  const reached = [
    ...tables.all(purchases).flatMap(({ transitions }) => transitions.map(({ state }) => state)),
    ...tables.all(refunds).map(({ state }) => `refund ${state}`),
    ...world.stores.reached,
    ...closed.reached,
    ...(world.payers ? reachedAtStripe(world, world.payers) : []),
    ...(world.scenario.orders ? world.ledger.reached : []),
  ]
  const paid = [...world.payments.ledger.values()].flatMap(({ payment, amount }) =>
    payment.status === 'APPROVED' ? amount : [],
  )
  const repaid = world.payments.repaid.map(({ amount }) => amount.amount)
  const problems = [...world.watch.problems, ...verdict(world, told), ...closed.problems]
  const answers = told.map(({ code }) => code)
  const claims = tables.all(purchases).map((row) => `${row.claimed_by.split('/')[0]} ${row.claim}`)
  return { problems, endings, answers, claims, reached, paid, repaid, terms: closed.terms }
}

/** A refund that has met a 500 at Stripe waits for a day, unless Stripe carries it out. */
function planRepairs({ payers, network: { time }, customers }: World): void {
  if (payers === undefined) return
  const { stripe, plan } = payers
  if (plan.refundFault) stripe.account.failNext(plan.refundFault, 'POST /v1/refunds')
  if (plan.repairAtMs) time.after(plan.repairAtMs, () => stripe.act((account) => account.repair()))
  const look = (): void => {
    const isStuck = customers.tables.all(refunds).some(({ state }) => state === 'pending')
    if (isStuck && (plan.faultRate > 0 || plan.refundFault)) stripe.skipADay()
    time.after(9_100, look)
  }
  time.after(faultsUntilMs + LATEST_MS, look)
}

/** Runs up to `untilMs`, or until all purchases have ended and no message can change anything. */
async function untilFinished(world: World, arePeopleDone: () => boolean, untilMs: number) {
  const { scenario, owners } = world
  const { time } = world.network
  const isCalm =
    !scenario.mishapRate && !scenario.hosted?.faultRate && scenario.outages.length === 0
  const begunByMs = Math.max(
    ...scenario.carts.flatMap(({ filledAtMs, boughtAfterMs, requests, refunds }) =>
      [...requests, ...refunds].map(({ afterMs }) => filledAtMs + boughtAfterMs + afterMs),
    ),
  )
  const lastMs = begunByMs + (isCalm ? ANSWER_WITHIN_MS : ANSWER_WITHIN_MS + LATEST_MS)
  for (let atMs = Math.min(lastMs, untilMs); ; atMs = Math.min(atMs + 5_000, untilMs)) {
    await time.run(atMs)
    const { tables } = world.customers
    const isOver =
      world.stores.areSettled &&
      arePeopleDone() &&
      owners.all(sellerOrders).every(({ is_due }) => !is_due) &&
      tables.all(purchases).every(({ state }) => !isOpen(state)) &&
      tables.all(refunds).every(({ state }) => !isRefundOpen(state))
    if (isOver || atMs === untilMs) return
  }
}
