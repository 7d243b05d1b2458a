/**
 * The buyers and sellers of a torture run. There are few items with few units, prices rise and
 * fall, and some cards are declined, so that buyers often get in each other's way. Everything that
 * they are told is recorded.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type BuyerClient,
  createBuyerClient,
  type DeliveryRequest,
  type PurchaseBody,
} from '../../../buyer/api.ts'
import type { CartBody } from '../../../buyer/api/bodies.ts'
import { pick } from '../../../common/random.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { ItemBody, PageBody } from '../../../roles/api/bodies.ts'
import { goodCard, lamp, type Login, signUp } from '../../../operations/demo/people.ts'
import type { Called } from './history.ts'
import { type MarketSize, type Offer, withOwnRandom, type Round, type Stage } from './people.ts'
import { openStores, type Stores } from './tills.ts'

/** The items that a search has found. */
export type Search = Called<PageBody<ItemBody>>

export type PurchaseAttempt = {
  readonly buyer: string
  /** The cart just before the purchase. */
  readonly cart: CartBody
  readonly called: Called<PurchaseBody>
}

export type Shopper = {
  readonly login: Login
  readonly client: BuyerClient
  /** Another client with the same session, for simultaneous calls. */
  readonly twin: BuyerClient
}

export type Market = {
  readonly offers: readonly Offer[]
  /** Those of the seller without stores. */
  readonly online: readonly Offer[]
  readonly shoppers: readonly Shopper[]
  readonly attempts: readonly PurchaseAttempt[]
  readonly searches: readonly Search[]
  readonly stores: Stores
  readonly rounds: readonly Round[]
}

const itemsEach = 3

/**
 * The last one is not a test card, so 90 % of its payments are approved. The card that is never
 * answered costs seconds, so it is rare.
 */
const cards = [
  ...Array<string>(8).fill('4242424242424242'),
  ...Array<string>(3).fill('4000000000000002'),
  '4000000000009995',
  '4000000000002008',
  ...Array<string>(4).fill('4111111111111111'),
]

export async function openMarket(stage: Stage & MarketSize): Promise<Market> {
  const { report } = stage
  const [online, inStores] = [await openShop(stage, 'online'), await openShop(stage, 'stores')]
  const offers = [...online, ...inStores]
  const stores = await openStores(inStores, stage)
  // A sale from before its item was handed out would have no order.
  for (const { id: itemId, seller } of inStores) {
    for (const { id } of stores.all) await seller.setStock(id, { itemId, own: 0 })
  }
  const shoppers: Shopper[] = []
  for (let n = 0; n < stage.buyers; n += 1) {
    const client = createBuyerClient({ servers: report.buyers })
    const login = await signUp(client, `buyer-${n}`)
    const twin = createBuyerClient({ servers: report.buyers, token: client.token })
    shoppers.push({ login, client, twin })
  }
  const records: Records = {
    offers,
    deliveries: deliveriesWith(stores),
    attempts: [],
    searches: [],
  }
  const rounds = [
    ...offers.map((offer) => {
      const person = withOwnRandom(stage)
      return () => sellOnce(offer, online.includes(offer), person)
    }),
    ...shoppers.map((shopper) => {
      const person = withOwnRandom(stage)
      return () => shopOnce(shopper, records, person)
    }),
    ...stores.rounds,
  ]
  return { ...records, online, shoppers, stores, rounds }
}

async function openShop({ report, random, history, money }: Stage, name: string): Promise<Offer[]> {
  const seller = createSellerClient({ servers: report.sellers, giveUpAfterMs: 60_000 })
  await signUp(seller, name)
  const offers: Offer[] = []
  while (offers.length < itemsEach) {
    const [quantity, amount] = [random.integer(1, 6), random.integer(1_000, 2_000)]
    const item = { ...lamp, quantity, price: money(amount) }
    const made = await history.require('put an item up', (key) => seller.createItem(item, key))
    const prices = [{ invokedAtMs: 0, returnedAtMs: 0, amount }]
    offers.push({ id: made.item.id, seller, putUp: quantity, prices, votes: { up: 0, down: 0 } })
  }
  return offers
}

/** `addsUnits`: false for an item whose units come with the deliveries to the stores. */
async function sellOnce(offer: Offer, addsUnits: boolean, { random, history, money }: Stage) {
  const { id, seller } = offer
  await sleep(random.integer(100, 600))
  if (random.next() < 0.3) {
    const amount = random.integer(1_000, 2_000)
    const { outcome, ...span } = await history.call(
      'change a price',
      (key) => seller.changePrice(id, money(amount), key),
      { about: `${id} to ${amount}` },
    )
    if (outcome.ok) offer.prices.push({ ...span, amount })
    return
  }
  const change = addsUnits && random.next() < 0.7 ? random.integer(1, 4) : -random.integer(1, 2)
  const { outcome } = await history.call(
    'change units',
    (key) => seller.changeUnits(id, change, key),
    { about: `${id} by ${change}` },
  )
  if (outcome.ok) offer.putUp += change
}

/** Mostly to where all sellers ship. The seller without stores needs an address for pickup, too. */
function deliveriesWith({ all }: Stores): DeliveryRequest[] {
  const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }
  return [
    ...Array<DeliveryRequest>(6).fill({ address }),
    { address: { ...address, city: 'Köln', country: 'DE' } },
    ...all.slice(0, 1).map(({ id }) => ({ address, pickup: [id] })),
  ]
}

type Records = {
  readonly offers: readonly Offer[]
  readonly deliveries: readonly DeliveryRequest[]
  readonly attempts: PurchaseAttempt[]
  readonly searches: Search[]
}

/** Looks for items, buys some, and votes on one. */
async function shopOnce({ login, client, twin }: Shopper, records: Records, person: Stage) {
  const { offers, attempts, searches } = records
  const { random, history } = person
  searches.push(await history.call('search', () => client.search({ keywords: ['lamp'] })))
  for (let n = random.integer(1, 3); n > 0; n -= 1) {
    const { id } = pick(offers, random)
    const quantity = random.integer(1, 3)
    await history.call('add to a cart', (key) => client.addToCart(id, quantity, key))
  }
  if (random.next() < 0.8) {
    const delivery = pick(records.deliveries, random)
    await history.call('choose a delivery', (key) => client.setDelivery(delivery, key))
  }
  let cart = await history.require('look at a cart', () => client.cart())
  if (random.next() < 0.7) {
    const seen = cart
    await history.call('accept prices', (key) => client.acceptPrices(seen, key))
    cart = await history.require('look at a cart', () => client.cart())
  }
  if (cart.lines.length === 0) return
  const card = { ...goodCard, number: pick(cards, random) }
  const about = cart.lines.map(({ itemId, quantity }) => `${quantity} of ${itemId}`).join(', ')
  const buy = (by: BuyerClient) =>
    history.call('buy a cart', (key) => by.buy(cart, card, key), { about })
  // Two purchases at the same time have two keys, and go to two servers.
  const answers = await Promise.all(random.next() < 0.8 ? [buy(client)] : [buy(client), buy(twin)])
  for (const called of answers) attempts.push({ buyer: login.username, cart, called })
  const bought = answers.flatMap(({ outcome }) => (outcome.ok ? [outcome.value] : []))
  if (bought.length > 1) {
    throw new Error(`One cart was bought twice: ${bought.map(({ id }) => id).join(' and ')}`)
  }
  for (const { lines } of bought) {
    const offer = offers.find(({ id }) => id === lines[0]?.itemId)
    if (offer !== undefined) await vote(offer, client, person)
  }
  // Otherwise items that cannot be bought would stay in the cart for ever.
  if (random.next() < 0.8) await history.call('clear a cart', (key) => client.clearCart(key))
}

/** Refused if the buyer has voted on this item before. */
async function vote({ id, votes }: Offer, client: BuyerClient, { random, history }: Stage) {
  const choice = random.next() < 0.7 ? 'up' : 'down'
  const { outcome } = await history.call('vote', (key) => client.giveFeedback(id, choice, key))
  if (outcome.ok) votes[choice] += 1
}
