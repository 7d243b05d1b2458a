/** What measured sellers and buyers do. Each calls one operation after the other, for ever. */
import type { BuyerClient, SearchQuery } from '../../../buyer/api.ts'
import { pick, type Random } from '../../../common/random.ts'
import { drawWord, generatedItem } from '../../../operations/demo/generated.ts'
import { goodCard } from '../../../operations/demo/people.ts'
import type { SellerClient } from '../../../seller/api.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'

export type Task = {
  /** Makes a call, and counts it. Resolves with undefined if it has failed. */
  readonly measure: <T>(name: string, call: () => Promise<T>) => Promise<T | undefined>
  readonly random: Random
  readonly currency: string
}

export type Mix = {
  readonly about: string
  /** With --together, all costs are divided by the calls of this operation, and not by all calls. */
  readonly counted?: string
  readonly seller?: (client: SellerClient, task: Task) => Promise<never>
  readonly buyer: (client: BuyerClient, task: Task) => Promise<never>
}

export const mixes = {
  all: {
    about: 'sellers and buyers use every operation; two in five write',
    seller: sell,
    buyer: buy,
  },
  shop: {
    about: 'for each purchase 5 changes of the cart, and 100 reads and searches',
    buyer: shop,
  },
  item: { about: 'buyers look at one item after another', buyer: lookOnly },
  search: { about: 'five kinds of searches', buyer: searchOnly },
  reads: { about: 'the reads and searches of "shop"', buyer: readOnly },
  writes: { about: 'sellers change prices, buyers their carts', seller: reprice, buyer: fillCart },
  buy: {
    about: 'buyers put one item into the cart and buy it',
    counted: 'buyer buy',
    buyer: buyOnly,
  },
} as const satisfies Record<string, Mix>

export type MixName = keyof typeof mixes

const words = ['red', 'shoe', 'lamp', 'book', 'travel', 'audio', 'kitchen', 'garden'] as const
const categories = 20

async function sell(client: SellerClient, { measure, random, currency }: Task): Promise<never> {
  for (;;) {
    const name = `Bench ${pick(words, random)} ${random.integer(1, 9_999)}`
    const put = await measure('put item up', () =>
      client.createItem({
        name,
        category: random.integer(0, categories - 1),
        keywords: [pick(words, random), pick(words, random)],
        condition: random.next() < 0.8 ? 'new' : 'used',
        price: { amount: random.integer(100, 50_000), currency },
        quantity: random.integer(50, 500),
      }),
    )
    if (put !== undefined) {
      const { id } = put.item
      const amount = random.integer(100, 50_000)
      await measure('change price', () => client.changePrice(id, { amount, currency }))
      await measure('change units', () => client.changeUnits(id, random.integer(1, 20)))
      await measure('get item', () => client.getItem(id))
    }
    await measure('list items', () => client.listItems({ availability: 'onSale' }))
    await measure('list sales', () => client.listSales())
    await measure('rating', () => client.rating())
  }
}

async function buy(client: BuyerClient, { measure, random }: Task): Promise<never> {
  /** A second vote for an item would be refused. */
  const voted = new Set<string>()
  for (;;) {
    const category = random.integer(0, categories - 1)
    await measure('search', () => client.search({ category }))
    const found = await measure('search', () => client.search({ keywords: [pick(words, random)] }))
    const inStock = (found?.items ?? []).filter(({ quantity }) => quantity >= 10)
    const item = inStock[random.integer(0, Math.max(0, inStock.length - 1))]
    if (item === undefined) continue
    await measure('get item', () => client.getItem(item.id))
    await measure('seller rating', () => client.sellerRating(item.sellerId))
    const added = await measure('add to cart', () => client.addToCart(item.id, 2))
    await measure('show cart', () => client.cart())
    if (added === undefined) continue
    const removed = await measure('remove from cart', () => client.removeFromCart(item.id, 1))
    if (random.next() < 0.2) {
      await measure('save cart', () => client.saveCart())
    }
    // Sellers change prices all the time; without this, purchases would be refused.
    const shown = removed ?? added
    const seen = (await measure('accept prices', () => client.acceptPrices(shown))) ?? shown
    const bought = await measure('buy', () => client.buy(seen, goodCard))
    if (bought === undefined) await measure('clear cart', () => client.clearCart())
    await measure('list purchases', () => client.listPurchases())
    if (bought !== undefined && !voted.has(item.id) && random.next() < 0.2) {
      voted.add(item.id)
      await measure('feedback', () => client.giveFeedback(item.id, 'up'))
    }
  }
}

const { brand, look, thing, trait } = drawWord

/** For generated items (--items). */
export const searches = Object.entries<(random: Random) => SearchQuery>({
  'one word': (random) => ({ keywords: [pick([thing, trait, brand], random)(random)] }),
  'five words': (random) => ({
    keywords: [brand, look, thing, trait, trait].map((draw) => draw(random)),
  }),
  misspelt: (random) => ({
    keywords: [misspelt(pick([thing, trait, brand], random)(random), random)],
  }),
  'common word': () => ({ keywords: ['black'] }),
  'with filters': (random) => ({
    keywords: [look(random), thing(random)],
    category: random.integer(0, categories - 1),
    condition: 'new',
    maxPrice: random.integer(5_000, 50_000),
  }),
})

/** With one letter twice. */
function misspelt(word: string, random: Random): string {
  const at = random.integer(1, word.length - 1)
  return word.slice(0, at + 1) + word.slice(at)
}

async function search(client: BuyerClient, { measure, random }: Task) {
  const [kind, query] = pick(searches, random)
  return (await measure(`search, ${kind}`, () => client.search(query(random))))?.items ?? []
}

/** Searches until it finds an item of which many are left. */
async function findItem(client: BuyerClient, task: Task): Promise<ItemBody> {
  for (;;) {
    const found = (await search(client, task)).filter(({ quantity }) => quantity >= 20)
    if (found.length > 0) return pick(found, task.random)
  }
}

/** 20 reads, and more if a search finds nothing. Resolves with the item that it has seen last. */
async function browse(client: BuyerClient, task: Task): Promise<ItemBody> {
  const { measure } = task
  await measure('show cart', () => client.cart())
  await measure('list purchases', () => client.listPurchases())
  for (let looks = 1; ; looks += 1) {
    const item = await findItem(client, task)
    await measure('get item', () => client.getItem(item.id))
    await measure('seller rating', () => client.sellerRating(item.sellerId))
    if (looks === 6) return item
  }
}

async function shop(client: BuyerClient, task: Task): Promise<never> {
  for (let changes = 1; ; changes += 1) {
    const { id } = await browse(client, task)
    const cart = await task.measure('add to cart', () => client.addToCart(id, 1))
    if (cart && changes % 5 === 0) await task.measure('buy', () => client.buy(cart, goodCard))
  }
}

async function lookOnly(client: BuyerClient, task: Task): Promise<never> {
  for (;;) {
    const found = await search(client, task)
    for (let left = found.length > 0 ? 500 : 0; left > 0; left -= 1) {
      await task.measure('get item', () => client.getItem(pick(found, task.random).id))
    }
  }
}

async function searchOnly(client: BuyerClient, task: Task): Promise<never> {
  for (;;) await search(client, task)
}

async function readOnly(client: BuyerClient, task: Task): Promise<never> {
  for (;;) await browse(client, task)
}

async function reprice(client: SellerClient, { measure, random, currency }: Task): Promise<never> {
  const { sku: _, ...item } = generatedItem(0, currency)
  for (;;) {
    const put = await measure('put item up', () => client.createItem(item))
    while (put !== undefined) {
      const price = { amount: random.integer(100, 50_000), currency }
      await measure('change price', () => client.changePrice(put.item.id, price))
    }
  }
}

async function fillCart(client: BuyerClient, task: Task): Promise<never> {
  const { id } = await findItem(client, task)
  for (;;) {
    await task.measure('add to cart', () => client.addToCart(id, 1))
    await task.measure('remove from cart', () => client.removeFromCart(id, 1))
  }
}

/** For generated items (--items), of which there are enough. */
async function buyOnly(client: BuyerClient, task: Task): Promise<never> {
  for (;;) {
    const { id } = await findItem(client, task)
    for (let left = 10; left > 0; left -= 1) {
      const cart = await task.measure('add to cart', () => client.addToCart(id, 1))
      if (cart) await task.measure('buy', () => client.buy(cart, goodCard))
    }
  }
}
