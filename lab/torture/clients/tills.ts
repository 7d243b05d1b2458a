/**
 * The stores of a torture run. Their cashiers sell, insist, accept, refuse, overlook offers and
 * pull the network cable. Meanwhile the seller moves units between `own` and `online`.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type RunningStore, Street, serveOrders } from '../../bench/marketplace/street.ts'
import { AppError } from '../../../common/errors.ts'
import { pick } from '../../../common/random.ts'
import type { Receipt } from '../../../seller/till/view.ts'
import { type MarketSize, type Offer, type Round, type Stage, withOwnRandom } from './people.ts'

export type TorturedStore = RunningStore & {
  /** All that it has printed. */
  readonly receipts: Receipt[]
  /** The numbers of the orders that it has handed over. */
  readonly handedOver: number[]
}

export type Stores = {
  readonly street: Street
  readonly all: readonly TorturedStore[]
  readonly rounds: readonly Round[]
}

/** `offers`: of one seller, whose warehouse is handed out almost completely. */
export async function openStores(
  offers: readonly Offer[],
  stage: Stage & MarketSize,
): Promise<Stores> {
  const street = new Street((offers[0] as Offer).seller, stage.report.sellers)
  const all: TorturedStore[] = []
  for (let n = 0; n < stage.tills; n += 1) {
    const store = await street.open({ answerWithinSeconds: 15, waitSeconds: 60 })
    all.push({ ...store, receipts: [], handedOver: [] })
  }
  const rounds = all.flatMap((store) => {
    const [cashier, seller] = [withOwnRandom(stage), withOwnRandom(stage)]
    return [
      () => serve(store, offers, cashier),
      () => handOut(store, pick(offers, seller.random), seller),
    ]
  })
  return { street, all, rounds }
}

async function serve(store: TorturedStore, offers: readonly Offer[], { random }: Stage) {
  await sleep(random.integer(100, 900))
  const { till, link } = store
  const { floor, facts } = till.books
  if (random.next() < (facts.isNetworkOff ? 0.03 : 0.01)) {
    till.switchNetwork({ isOn: facts.isNetworkOff })
  }
  // One offer in seven is overlooked.
  for (const order of [...floor.orders.values()].filter(({ offer }) => offer % 7 !== 0)) {
    if (order.isAccepting) continue
    const next = order.state === 'offered' ? 'accept' : 'hand-over'
    if (random.next() < 0.1) till.answer('refuse', order)
    else if (random.next() < 0.5) {
      till.answer(next, order)
      if (next === 'hand-over') store.handedOver.push(order.id)
    }
  }
  try {
    const lines = [{ itemId: pick(offers, random).id, quantity: 1 }]
    store.receipts.push(till.sell(lines, { anyway: random.next() < 0.1 }))
  } catch (error) {
    if (!(error instanceof AppError)) throw error
  }
  link.hurry()
}

/** Adds units to the item, and gives the store new numbers, which may recall some. */
async function handOut({ id }: TorturedStore, offer: Offer, { random, history }: Stage) {
  const { seller, id: itemId } = offer
  const wanted = { itemId, own: random.integer(0, 6), online: random.integer(0, 4) }
  const set = () => history.call('hand out units', (key) => seller.setStock(id, wanted, key))
  if (!(await set()).outcome.ok) {
    const added = await history.call('change units', (key) => seller.changeUnits(itemId, 4, key))
    if (added.outcome.ok) offer.putUp += 4
    await set()
  }
  await sleep(random.integer(1_000, 3_000))
}

/** All tills go online, and deliver what they are offered. Resolves when no order is open. */
export async function closeTheDay({ street, all }: Stores, withinMs: number): Promise<void> {
  for (const { till } of all) till.switchNetwork({ isOn: true })
  for (const untilMs = performance.now() + withinMs; performance.now() < untilMs;) {
    for (const store of all) {
      const accepted = [...store.till.books.floor.orders.values()].filter(
        ({ state }) => state === 'accepted',
      )
      store.handedOver.push(...accepted.map(({ id }) => id))
      serveOrders(store)
    }
    const reached = await Promise.all(all.map(({ link }) => link.catchUp()))
    const { items: open } = await street.seller.listStoreOrders({ show: 'open' })
    if (reached.every(Boolean) && open.length === 0) return
    for (const { id, state } of open)
      if (state === 'warehouse') await street.seller.endOrder(id, 'delivered')
    await sleep(200)
  }
}
