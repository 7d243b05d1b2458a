/**
 * What happens to the market's orders. The seller without stores ships and cancels, sometimes at the
 * same moment as the buyer cancels, and decides returns. At the stores, only buyers cancel.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { BuyerClient } from '../../../buyer/api.ts'
import { pick } from '../../../common/random.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import type { SellerClient } from '../../../seller/api.ts'
import type { Attempt, Outcome } from './history.ts'
import type { Market } from './market.ts'
import { type Offer, type Round, type Stage, withOwnRandom } from './people.ts'

/** Both are for all that is open of one order. */
export type Race = {
  readonly order: OrderBody
  readonly shipping: Outcome<OrderBody>
  readonly cancelling: Outcome<OrderBody>
}

export type Deliveries = {
  readonly rounds: readonly Round[]
  /** The one without stores comes first. */
  readonly sellers: readonly [SellerClient, SellerClient]
  /** The answers to all acknowledged changes. Each shipment has a tracking number of its own. */
  readonly answers: readonly OrderBody[]
  readonly races: readonly Race[]
}

/** What the people of one round need. */
type Desk = Stage & {
  readonly market: Market
  readonly seller: SellerClient
  readonly answers: OrderBody[]
  readonly races: Race[]
}

type Move = (order: OrderBody, buyer: BuyerClient, desk: Desk) => Promise<unknown>

export async function openDeliveries(market: Market, stage: Stage): Promise<Deliveries> {
  const sellers = [(market.online[0] as Offer).seller, market.stores.street.seller] as const
  const [online, inStores] = sellers
  const records = { market, answers: [] as OrderBody[], races: [] as Race[] }
  const deskOf = (seller: SellerClient): Desk => ({ ...withOwnRandom(stage), ...records, seller })
  const rounds = [
    inTurn(deskOf(online), 'open', [race, shipOne, cancelAsSeller, shipAll, race, cancelOne]),
    inTurn(deskOf(online), 'shipped', [giveBack('refunded'), giveBack('declined')]),
    inTurn(deskOf(inStores), 'open', [cancelAtStores]),
  ]
  for (const desk of sellers.map(deskOf)) {
    await changeTerms(desk)
    rounds.push(() => sleep(desk.random.integer(4_000, 12_000)).then(() => changeTerms(desk)))
  }
  return { ...records, sellers, rounds }
}

/** Sometimes they leave out a country that the buyers choose. */
async function changeTerms({ seller, market, random, history, money }: Desk): Promise<void> {
  const zones = (random.next() < 0.8 ? ['US', '*'] : ['US']).map((country) => ({
    countries: [country],
    first: money(random.integer(1, 900)),
    further: money(random.integer(0, 200)),
    freeFrom: random.next() < 0.3 ? money(random.integer(2_000, 6_000)) : undefined,
  }))
  const stores = seller === market.stores.street.seller ? market.stores.all : []
  const pickup = stores.map(({ id }) => ({ storeId: id }))
  await history.require('change terms', (key) => seller.setShipping({ zones, pickup }, key))
}

/** Each move has its turn, so that a short run has them all. */
function inTurn(desk: Desk, state: OrderBody['state'], moves: readonly Move[]): Round {
  const { seller, market, random, history } = desk
  let turns = 0
  return async () => {
    await sleep(random.integer(300, 1_200))
    const { items } = await history.require('list orders', () => seller.listOrders({ state }))
    if (items.length === 0) return
    const order = pick(items, random)
    const { buyer: username } =
      market.attempts.findLast(
        ({ called: { outcome } }) => outcome.ok && outcome.value.id === order.purchaseId,
      ) ?? {}
    // Its buyer may still be waiting for the answer to the purchase.
    const buyer = market.shoppers.find(({ login }) => login.username === username)?.twin
    if (buyer !== undefined) await moves[turns++ % moves.length]?.(order, buyer, desk)
  }
}

/** A refund of the sale may have come first, so each change can be refused. */
async function change(
  what: string,
  { id, purchaseId }: OrderBody,
  attempt: Attempt<OrderBody>,
  { history, answers }: Desk,
): Promise<Outcome<OrderBody>> {
  const { outcome } = await history.call(what, attempt, { about: `${id} of ${purchaseId}` })
  if (outcome.ok) answers.push(outcome.value)
  else if (!['ORDER_NOT_OPEN', 'NOT_RETURNABLE'].includes(outcome.code)) {
    throw new Error(`"${what}" was refused unexpectedly: ${outcome.code}`)
  }
  return outcome
}

function oneOpenUnit({ lines }: OrderBody): OrderUnits {
  return lines.flatMap(({ itemId, open }) => (open > 0 ? { itemId, quantity: 1 } : [])).slice(0, 1)
}

function ship(order: OrderBody, desk: Desk, lines?: OrderUnits): Promise<Outcome<OrderBody>> {
  const attempt: Attempt<OrderBody> = (key) =>
    desk.seller.shipOrder(order.id, { lines, trackingNumber: key.idempotencyKey }, key)
  return change('ship an order', order, attempt, desk)
}

function cancel(
  order: OrderBody,
  by: Pick<BuyerClient, 'cancelOrder'>,
  desk: Desk,
  lines?: OrderUnits,
) {
  const body = { lines, ...(by === desk.seller && { restock: true }) }
  return change('cancel an order', order, (key) => by.cancelOrder(order.id, body, key), desk)
}

const shipAll: Move = (order, _, desk) => ship(order, desk)
const shipOne: Move = (order, _, desk) => ship(order, desk, oneOpenUnit(order))
const cancelAsSeller: Move = (order, _, desk) => cancel(order, desk.seller, desk)
const cancelOne: Move = (order, buyer, desk) => cancel(order, buyer, desk, oneOpenUnit(order))

const race: Move = async (order, buyer, desk) => {
  const [shipping, cancelling] = await Promise.all([ship(order, desk), cancel(order, buyer, desk)])
  desk.races.push({ order, shipping, cancelling })
}

/** Only some orders, so that the stores deliver the others. */
const cancelAtStores: Move = async (order, buyer, desk) => {
  if (order.id % 4 === 0) await cancel(order, buyer, desk)
}

function giveBack(state: 'refunded' | 'declined'): Move {
  return async (order, buyer, desk) => {
    const { seller, random } = desk
    const ask: Attempt<OrderBody> = (key) => buyer.requestReturn(order.id, { reason: 'Dim' }, key)
    const updated = await change('ask for a return', order, ask, desk)
    if (!updated.ok) return
    const which = { orderId: order.id, number: updated.value.returns.length }
    const decision = { state, restock: state === 'refunded' && random.next() < 0.5 }
    await change('decide a return', order, (key) => seller.decideReturn(which, decision, key), desk)
  }
}
