/**
 * The buyers and sellers of a purchase drill. There are few items with few units, prices rise and
 * fall, and some cards are declined, so that buyers often get in each other's way. Everything that
 * they are told is recorded.
 */
import { type BuyerClient, createBuyerClient, type PurchaseBody } from '../../buyer/api.ts'
import type { CartBody } from '../../buyer/bodies.ts'
import { pick, type Random } from '../../common/random.ts'
import type { ReadyReport } from '../../launcher/processes/up.ts'
import type { ItemBody, PageBody } from '../../shop/bodies.ts'
import type { SellerClient } from '../../seller/api.ts'
import { goodCard, lamp, newBuyer, newSeller, usd } from '../e2e/people.ts'
import type { Called, History, Span } from './history.ts'
import { openStores, type Stores } from './stores/tills.ts'

export type Offer = {
  readonly id: string
  readonly seller: SellerClient
  /** Units put up for sale so far, without those taken away. */
  putUp: number
  /** All prices in order, each with the call that set it. */
  readonly prices: (Span & { readonly amount: number })[]
  readonly votes: { up: number; down: number }
}

/** The items that a search has found. */
export type Search = Called<PageBody<ItemBody>>

export type Attempt = {
  readonly buyer: string
  /** The cart just before the purchase. */
  readonly cart: CartBody
  readonly called: Called<PurchaseBody>
}

export type Shopper = {
  readonly name: string
  readonly client: BuyerClient
  /** Another client with the same session, for simultaneous calls. */
  readonly twin: BuyerClient
}

export type Market = {
  readonly offers: readonly Offer[]
  readonly shoppers: readonly Shopper[]
  readonly attempts: readonly Attempt[]
  readonly searches: readonly Search[]
  /** Of the last seller. */
  readonly stores: Stores
  /** Violations that were noticed during the drill. */
  readonly wrong: readonly string[]
  /** Rejects when a call had no outcome, or an impossible one. Otherwise it never settles. */
  readonly failed: Promise<never>
  stop(): Promise<void>
}

export type MarketOptions = {
  readonly report: ReadyReport
  readonly random: Random
  readonly history: History
  readonly sellers: number
  readonly itemsEach: number
  readonly buyers: number
  readonly tills: number
}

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

export async function openMarket(options: MarketOptions): Promise<Market> {
  const { report, random, history } = options
  const offers: Offer[] = []
  for (let n = 0; n < options.sellers; n += 1) {
    const seller = await newSeller(report)
    for (let i = 0; i < options.itemsEach; i += 1) offers.push(await putUp(seller, history))
  }
  const inStores = offers.slice(-options.itemsEach)
  const stores = await openStores(inStores, options)
  // A sale from before its item was handed out would have no order.
  for (const { id: itemId, seller } of inStores) {
    for (const { id } of stores.all) await seller.setStock(id, { itemId, own: 0 })
  }
  const shoppers: Shopper[] = []
  for (let n = 0; n < options.buyers; n += 1) {
    const name = `buyer ${n}`
    const client = await newBuyer(report)
    const token = client.token
    const twin = createBuyerClient({ servers: report.buyers, token })
    shoppers.push({ name, client, twin })
  }
  const attempts: Attempt[] = []
  const searches: Search[] = []
  const wrong: string[] = []
  let isStopped = false
  const working = (async () => {
    await Promise.all([
      ...offers.map(async (offer) => {
        while (!isStopped) await sellOnce(offer, !inStores.includes(offer), options)
      }),
      ...stores.work.map(async (once) => {
        while (!isStopped) await once()
      }),
      ...shoppers.map(async (shopper) => {
        while (!isStopped)
          wrong.push(...(await shopOnce(shopper, { offers, attempts, searches }, options)))
      }),
    ])
  })()
  const failed = new Promise<never>((_, reject) => working.catch(reject))
  failed.catch(() => {
    isStopped = true
  })
  return {
    offers,
    shoppers,
    attempts,
    searches,
    stores,
    wrong,
    failed,
    stop: async () => {
      isStopped = true
      await working
    },
  }

  async function putUp(seller: SellerClient, calls: History): Promise<Offer> {
    const quantity = random.integer(1, 6)
    const amount = random.integer(1_000, 2_000)
    const item = { ...lamp, quantity, price: usd(amount) }
    const called = await calls.call('put an item up', (key) => seller.createItem(item, key))
    if (!called.outcome.ok) throw new Error(`An item was refused: ${called.outcome.code}`)
    const { id } = called.outcome.value.item
    return {
      id,
      seller,
      putUp: quantity,
      prices: [{ ...called, amount }],
      votes: { up: 0, down: 0 },
    }
  }
}

/** `addsUnits`: false for an item whose units come with the deliveries to the stores. */
async function sellOnce(offer: Offer, addsUnits: boolean, options: MarketOptions): Promise<void> {
  const { random, history } = options
  await new Promise((resolve) => setTimeout(resolve, random.integer(100, 600)))
  if (random.next() < 0.5) {
    const amount = random.integer(1_000, 2_000)
    const { outcome, ...span } = await history.call('change a price', (key) =>
      offer.seller.changePrice(offer.id, usd(amount), key),
    )
    if (outcome.ok) offer.prices.push({ ...span, amount })
    return
  }
  const change = addsUnits && random.next() < 0.7 ? random.integer(1, 4) : -random.integer(1, 2)
  const { outcome } = await history.call('change units', (key) =>
    offer.seller.changeUnits(offer.id, change, key),
  )
  if (outcome.ok) offer.putUp += change
}

type Records = {
  readonly offers: readonly Offer[]
  readonly attempts: Attempt[]
  readonly searches: Search[]
}

/** Looks for items, buys some, and votes on one. Returns the violations that it notices. */
async function shopOnce(
  { name, client, twin }: Shopper,
  { offers, attempts, searches }: Records,
  { random, history }: MarketOptions,
): Promise<string[]> {
  searches.push(await history.call('search', () => client.search({ keywords: ['lamp'] })))
  for (let n = random.integer(1, 3); n > 0; n -= 1) {
    const { id } = pick(offers, random)
    const quantity = random.integer(1, 3)
    await history.call('add to a cart', (key) => client.addToCart(id, quantity, key))
  }
  if (random.next() < 0.7) {
    const shown = await history.call('look at a cart', () => client.cart())
    if (!shown.outcome.ok) return [`${name}: its cart was refused: ${shown.outcome.code}`]
    const prices = shown.outcome.value
    await history.call('accept prices', (key) => client.acceptPrices(prices, key))
  }
  const looked = await history.call('look at a cart', () => client.cart())
  if (!looked.outcome.ok) return [`${name}: its cart was refused: ${looked.outcome.code}`]
  const cart = looked.outcome.value
  if (cart.lines.length === 0) return []
  const card = { ...goodCard, number: pick(cards, random) }
  const buy = (by: BuyerClient) => history.call('buy a cart', (key) => by.buy(cart, card, key))
  // Two purchases at the same time have two keys, and go to two servers.
  const answers = await Promise.all(random.next() < 0.8 ? [buy(client)] : [buy(client), buy(twin)])
  for (const called of answers) attempts.push({ buyer: name, cart, called })
  const bought = answers.flatMap(({ outcome }) => (outcome.ok ? [outcome.value] : []))
  if (bought.length > 1) return [`${name} bought one cart twice`]
  for (const { lines } of bought) {
    const offer = offers.find(({ id }) => id === lines[0]?.itemId)
    if (offer !== undefined) await vote(offer, client, { random, history })
  }
  // Otherwise items that cannot be bought would stay in the cart for ever.
  if (random.next() < 0.5) await history.call('clear a cart', (key) => client.clearCart(key))
  return []
}

/** Refused if the buyer has voted on this item before. */
async function vote(
  { id, votes }: Offer,
  client: BuyerClient,
  { random, history }: Pick<MarketOptions, 'random' | 'history'>,
): Promise<void> {
  const choice = random.next() < 0.7 ? 'up' : 'down'
  const { outcome } = await history.call('vote', (key) => client.giveFeedback(id, choice, key))
  if (outcome.ok) votes[choice] += 1
}
