/** Runs a scenario with three marketplaces. The same scenario always gives the same run. */
import { setMaxListeners } from 'node:events'
import { createPaymentWatch } from '../../../../purchases/hosted/watch.ts'
import { startRecovery } from '../../../../purchases/recovery.ts'
import { openRefundOf } from '../../../../purchases/drive-refund.ts'
import { purchaseIn } from '../../../../purchases/groups/records.ts'
import { finishPurchase } from '../../../../purchases/request/finish.ts'
import { CLAIM_SECONDS, DRIVE_WITHIN_MS } from '../../../../purchases/timing.ts'
import type { ItemId } from '../../../../common/ids.ts'
import { allOf } from '../../../../common/ledger/entries.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { sumOf } from '../money/expected.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { isOpen } from '../../../../common/purchase-states.ts'
import { readStatement } from '../../../../integrations/consortium/operator.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { loadSdk } from '../../../../integrations/stripe/api.ts'
import { page } from '../hosted/plan.ts'
import { card, turnsOf } from '../market.ts'
import { LATEST_MS, ModelServer, type Service } from '../network.ts'
import type { PlantedBug } from './bugs.ts'
import { attend, chooseDelivery, openStore, zoneAt } from './actions.ts'
import { checkOrders } from './orders-verdict.ts'
import { type Cart, type Name, names, owners, parts, type Scenario } from './scenario.ts'
import {
  checkCharge,
  checkEnd,
  checkLimit,
  checkMoney,
  checkStatement,
  isFinished,
  itemAt,
  rowsOf,
  snapshotOf,
} from './verdict.ts'
import { beginMs, World } from './world.ts'

const setUpAtMs = beginMs - 1_000
const faultsUntilMs = beginMs + 20_000
const allFinishedByMs = faultsUntilMs + LATEST_MS + 40_000
const dayMs = 86_400_000

export type Run = {
  readonly problems: readonly string[]
  /** By cart: `completed`, `refunded`, a failure's code, or `never opened`. */
  readonly endings: readonly string[]
  /** By cart: how long its first request has waited for the end. */
  readonly tookMs: readonly number[]
  /** The kinds of actions that were done, and the writes at which servers were killed. */
  readonly reached: readonly string[]
  /** Those at the buyers' marketplaces. */
  readonly orders: readonly SellerOrderRow[]
  /** What the sellers of nord cannot be paid, although all holding times are over. */
  readonly held: number
}

export async function run(scenario: Scenario, bug?: PlantedBug): Promise<Run> {
  if (scenario.hosted) await loadSdk()
  const world = new World(scenario, bug, { checkCharge, checkLimit })
  const { time } = world.network
  const until = async (atMs: number): Promise<void> => {
    time.after(atMs - time.nowMs(), () => undefined)
    await time.run(atMs)
  }
  await until(setUpAtMs)
  await putUpItems(world)
  if (scenario.orders?.inStore !== undefined) await openStore(world, scenario.orders.inStore)
  const stopping = new AbortController()
  // Each server that has ever run listens.
  setMaxListeners(0, stopping.signal)
  for (const name of names) keepInBackground(world, name, stopping.signal)
  await until(beginMs)
  const tookMs: number[] = []
  for (const [index, cart] of scenario.carts.entries()) await plan(world, { index, cart, tookMs })
  planTrouble(world)
  for (const { operators } of Object.values(world.markets)) {
    await operators.start(world.network, scenario.seed)
  }
  const done: string[][] = []
  const people = scenario.orders?.actions.slice(0, scenario.carts.length) ?? []
  for (const index of people.keys()) void attend(world, index).then((own) => done.push(own))

  await until(beginMs + (scenario.mishapRate > 0 ? faultsUntilMs + LATEST_MS - beginMs : 6_000))
  while (done.length < people.length) await until(time.nowMs() + 2_000)
  const byMs = Math.max(allFinishedByMs, time.nowMs() + (people.length > 0 ? 120_000 : 0))
  while (!isFinished(world) && time.nowMs() < byMs) await until(time.nowMs() + 2_000)
  stopping.abort()
  world.killer.isAtWork = false
  world.network.faults = { mishapRate: 0, outages: [], untilMs: 0 }
  await until(time.nowMs() + 5_000)
  checkEnd(world)
  if (scenario.orders) checkOrders(world)
  const late = replayAndCompare(world).catch(world.complain)
  await until(time.nowMs() + 60_000)
  await late
  await checkMoney(world)
  const endings = scenario.carts.map(({ market }, index) => {
    const row = world.markets[market].customers.tables
      .all(purchases)
      .find(({ id }) => id === `p-${index}`)
    if (row?.lines.some(({ refunded }) => refunded)) return 'refunded'
    return row?.failure_code ?? row?.state ?? 'never opened'
  })
  const reached = [...done.flat(), ...world.killer.steps]
  const orders = names.flatMap((name) => rowsOf(world.markets[name], sellerOrders))
  const bought = orders.filter(({ buyer_id }) => buyer_id !== null)
  const held = sumOf(rowsOf(world.markets.nord, balances), ({ totals }) => allOf(totals).pending)
  return { problems: [...world.problems], endings, tookMs, reached, orders: bought, held }
}

async function putUpItems({ markets, scenario }: World): Promise<void> {
  for (const [place, { market, itemId }] of owners.entries()) {
    const thing = {
      sellerId: place + 1,
      name: 'thing',
      category: 3,
      keywords: [],
      condition: 'new' as const,
    }
    const terms = scenario.items[place] ?? { quantity: 0, price: 1 }
    const group = markets[market].groups[groupOfItem(itemId) - 1]
    await group?.apply({ type: 'createItem', ...thing, ...terms })
    if (scenario.orders === undefined || scenario.orders.upgrading === market) continue
    const { sellerId } = thing
    await group?.apply({ type: 'setShipping', sellerId, zones: [zoneAt(place)], pickup: [] })
  }
  for (const { customers } of Object.values(markets)) {
    const names = { username: 'ada', usernameKey: 'ada', name: 'Ada', passwordHash: '$argon2id$' }
    await customers.apply({
      type: 'createAccount',
      role: 'buyer',
      ...names,
      address: '',
      limit: 0,
      windowSeconds: 60,
    })
  }
}

/** A server that follows, settles and recovers. A second after it has died, a new one starts. */
function keepInBackground(world: World, name: Name, signal: AbortSignal): void {
  const { time } = world.network
  const begin = (server: ModelServer): ModelServer => {
    const { ports, consortium } = world.serverOf(name, server)
    const report = (_id: string, error: unknown) => world.report(error)
    const own = { ports, claimedBy: server.name, report }
    const recovery = startRecovery({
      ...own,
      turns: turnsOf(ports),
      watch: ports.hosted && createPaymentWatch({ ...own, turn: { index: 0, count: 1 } }),
      onError: world.complain,
    })
    signal.addEventListener('abort', () => void recovery.stop())
    const openRefund = (refund: Parameters<typeof openRefundOf>[0], by: { atUnixMs: number }) =>
      openRefundOf(refund, ports, by)
    consortium.run({ server: server.name, shop: world.shopOf(name, server), openRefund, signal })
    return server
  }
  let running = begin(world.newServer('first', world.scenario.backgroundDiesAfter))
  const restart = (): void => {
    if (signal.aborted) return
    // Under the same name, it goes on as the follower at once.
    const next = world.scenario.orders?.isKilledAtEveryStep ? running.name : 'second'
    if (!running.isAlive) running = begin(world.newServer(next))
    time.after(1_000, restart)
  }
  restart()
}

function planTrouble(world: World): void {
  const { scenario, network, markets } = world
  const outages = scenario.outages.flatMap(({ market, part, fromMs, forMs }) =>
    (part === 'all' ? parts : [part]).map((one) => ({
      service: `${market} ${one}` as Service,
      fromMs: beginMs + fromMs,
      toMs: beginMs + fromMs + forMs,
    })),
  )
  network.faults = { mishapRate: scenario.mishapRate, outages, untilMs: faultsUntilMs }
  for (const { item, atMs, to: price } of scenario.priceChanges) {
    const { market, itemId } = owners[item] ?? owners[0]
    const about = {
      sellerId: item + 1,
      item: { category: 3, serial: Number(itemId.slice(2)) },
      ifVersion: 0,
    }
    const group = markets[market].groups[groupOfItem(itemId) - 1]
    network.time.after(atMs, () => void group?.apply({ type: 'changePrice', ...about, price }))
  }
  if (scenario.revokeAtMs === undefined) return
  for (const group of markets.nord.groups) {
    network.time.after(
      scenario.revokeAtMs,
      () => void group.apply({ type: 'revoke', partner: 'sud', withdraws: false }),
    )
  }
}

type Buying = { readonly index: number; readonly cart: Cart; readonly tookMs: number[] }

/** Fills the cart now, with what its marketplace shows, and buys it later. */
async function plan(world: World, buying: Buying): Promise<void> {
  const { index, cart } = buying
  const { customers, currency } = world.markets[cart.market]
  const tokenHash = Buffer.alloc(32, index + 1).toString('hex')
  await customers.apply({
    type: 'createSession',
    role: 'buyer',
    accountId: 1,
    tokenHash,
    idleTimeoutSeconds: 300,
  })
  for (const { item, quantity } of cart.lines) {
    const shown = itemAt(world.markets[cart.market], owners[item] ?? owners[0])
    if (shown === undefined) continue
    const price = { amount: shown.price, currency: currency.currency }
    const terms = { price, available: shown.quantity }
    await customers.apply({
      type: 'addToCart',
      tokenHash,
      itemId: `3-${shown.serial}` as ItemId,
      quantity,
      ...terms,
    })
  }
  if (world.scenario.orders) await chooseDelivery(world, cart, Buffer.from(tokenHash, 'hex'))
  for (const [n, diesAfter] of cart.diesAfter.entries()) {
    const stall = n === 0 ? cart.stall : undefined
    const server = new ModelServer(`buyer-${index}-${n}`, world.network.time, diesAfter, stall)
    world.network.time.after(
      cart.atMs + n * 1_000,
      () => void buy(world, server, buying).catch(world.report),
    )
  }
}

/** Does what a buyer server does for POST /v1/purchases. */
async function buy(world: World, server: ModelServer, { index, cart, tookMs }: Buying) {
  const { ports, customers } = world.serverOf(cart.market, server)
  const startedAtMs = server.nowMs()
  const deadline = { atUnixMs: startedAtMs + DRIVE_WITHIN_MS, requestId: server.name }
  const opening = {
    context: { requestId: `open-${index}`, keepForADay: true },
    tokenHash: Buffer.alloc(32, index + 1),
    purchaseId: `p-${index}`,
    claimedBy: server.name,
    claimSeconds: CLAIM_SECONDS,
  }
  const reply = await (ports.hosted
    ? customers.openHostedPurchase({ ...opening, ...page }, { deadline })
    : customers.openPurchase({ ...opening, cardLast4: '4242' }, { deadline }))
  const permit = { queue: undefined, end: () => undefined }
  const work = { purchase: purchaseIn(reply), claimedBy: server.name, permit, ports, deadline }
  const finished = await finishPurchase({
    ...work,
    card: ports.hosted ? undefined : card,
    report: () => undefined,
  })
  if (finished && !isOpen(finished.state)) tookMs[index] ??= server.nowMs() - startedAtMs
}

/** Somebody has recorded all messages, and sends them again: backwards, now and a day later. */
async function replayAndCompare(world: World): Promise<void> {
  const before = snapshotOf(world)
  const recorded = world.sent.splice(0).reverse()
  for (const offMs of [0, dayMs]) {
    const answers = await Promise.all(
      recorded.map(({ to, request }) => world.answer(to, request, offMs)),
    )
    const isAnswered =
      offMs > 0 && world.scenario.lie === undefined && answers.some(({ status }) => status === 200)
    if (isAnswered) world.complain('U6: a request of yesterday is answered')
  }
  if (snapshotOf(world) !== before) world.complain('U6: a repeated message has had an effect')
  for (const name of names) {
    const home = world.homeOf(name, new ModelServer('operator', world.network.time))
    for (const partner of home.partners) {
      checkStatement(world, name, await readStatement(home, partner.name, '1970-01'))
    }
  }
}
