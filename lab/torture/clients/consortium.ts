/** At our marketplace and at its neighbour, a seller has an item, and a buyer wants both. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { pick } from '../../../common/random.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import {
  decliningCard,
  goodCard,
  lamp,
  type Login,
  signUp,
} from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import type { PurchaseAttempt } from './market.ts'
import { withOwnRandom, type Round, type Stage } from './people.ts'

/** One of the two marketplaces. */
export type Side = {
  readonly report: ReadyReport
  readonly seller: SellerClient
  readonly buyer: BuyerClient
  readonly login: Login
  readonly itemId: string
  putUp: number
  /** The id under which it sells the item of the other side. */
  copyId: string
  readonly attempts: PurchaseAttempt[]
}

export type Consortium = {
  readonly sides: readonly [Side, Side]
  readonly rounds: readonly Round[]
}

export async function openConsortium(neighbour: ReadyReport, stage: Stage): Promise<Consortium> {
  const sides = [
    await openSide(stage.report, 'Olives', stage),
    await openSide(neighbour, 'Honey', stage),
  ] as const
  await Promise.all([findCopy(sides[0], 'Honey'), findCopy(sides[1], 'Olives')])
  const rounds = sides.map((side) => {
    const person = withOwnRandom(stage)
    return () => tradeOnce(side, person)
  })
  return { sides, rounds }
}

async function openSide(report: ReadyReport, name: string, { money }: Stage): Promise<Side> {
  const seller = createSellerClient({ servers: report.sellers })
  const buyer = createBuyerClient({ servers: report.buyers })
  await signUp(seller, 'exporter')
  const login = await signUp(buyer, 'importer')
  const price = money(lamp.price.amount)
  const { item } = await seller.createItem({ ...lamp, name, price, keywords: [] })
  const stock = { itemId: item.id, putUp: item.quantity, copyId: '' }
  return { report, seller, buyer, login, ...stock, attempts: [] }
}

async function findCopy(side: Side, name: string): Promise<void> {
  await until(async () => {
    side.copyId = (await side.buyer.search({ keywords: [name] })).items[0]?.id ?? ''
    return side.copyId !== ''
  }, `${name} is sold by both marketplaces`)
}

async function tradeOnce(side: Side, { random, history }: Stage): Promise<void> {
  const { seller, buyer, itemId, copyId } = side
  await sleep(random.integer(500, 2_000))
  const added = random.integer(1, 2)
  await history.require('change units', (key) => seller.changeUnits(itemId, added, key))
  side.putUp += added
  await history.call('clear a cart', (key) => buyer.clearCart(key))
  for (const id of random.next() < 0.5 ? [copyId] : [copyId, itemId]) {
    const quantity = random.integer(1, 2)
    await history.call('add to a cart', (key) => buyer.addToCart(id, quantity, key))
  }
  const cart = await history.require('look at a cart', () => buyer.cart())
  if (cart.lines.length === 0) return
  const card = pick([goodCard, goodCard, goodCard, decliningCard], random)
  const called = await history.call('buy from a partner', (key) => buyer.buy(cart, card, key))
  side.attempts.push({ buyer: 'the importer', cart, called })
}
