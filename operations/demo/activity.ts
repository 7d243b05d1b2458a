/** Brings the demo items to life: pages for their shops, and buyers with orders and votes. */
import { readFileSync } from 'node:fs'
import { type BuyerClient, createBuyerClient } from '../../buyer/api.ts'
import { assetPath } from '../../platform/assets.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ServerAddresses } from '../../roles/cli/context.ts'
import { say } from '../../roles/cli/output.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'
import type { ShopChange } from '../../seller/api/shop.ts'
import { type DemoBuyer, demoBuyers } from './customers.ts'
import { demoPassword, demoSellers } from './items.ts'
import { allEnded, placeOrders, type Vendor, type Vendors } from './orders.ts'
import { patient } from './patience.ts'
import { logInAsDemo } from './people.ts'
import { offerPickup } from './shipping.ts'
import { ownItems } from './stock.ts'

/** Without `buyers`, there are no orders. */
export type DemoServers = {
  readonly sellers: ServerAddresses
  readonly buyers: ServerAddresses | undefined
}

type Client = SellerClient | BuyerClient

/** What was added, or why not. */
type Result = { readonly count: number; readonly obstacle?: string | undefined }

/** It follows seed(), and has its `takes`. It adds only what is missing. */
export async function addActivity(
  { sellers, buyers }: DemoServers,
  takes = (_seller: number): boolean => true,
): Promise<void> {
  const startedAtMs = performance.now()
  const clients: Client[] = []
  const kept = <Own extends Client>(client: Own): Own => {
    clients.push(client)
    return client
  }
  const end = progress.begin(() => 'Adding the demo shops and orders')
  const add = async (): Promise<Result[]> => {
    const usernames = demoSellers().flatMap(({ username }, place) => (takes(place) ? username : []))
    // All at one server: its first call of each kind is much slower than the next.
    const options = { ...patient, beginsWithFirst: true }
    const newSeller = () => kept(createSellerClient({ ...sellers, ...options }))
    const newBuyer = buyers && (() => kept(createBuyerClient({ ...buyers, ...options })))
    const loggedIn = allEnded(usernames.map((name) => vendorOf(newSeller(), name)))
    const vendors = loggedIn.then((all): Vendors => new Map(all))
    return await allEnded([vendors.then(addShops), addOrders(vendors, newBuyer)])
  }
  const addAndLogOut = async (): Promise<Result[]> => {
    // After a failure the sessions are left to expire, because a logout would wait as long again.
    const results = await add()
    await Promise.allSettled(clients.map((client) => client.token && client.logout()))
    return results
  }
  const [shops, orders] = await addAndLogOut().finally(() => {
    for (const client of clients) client.close()
    end()
  })
  const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
  if (shops?.count || orders?.count) {
    const logins = ` Buyers such as ${demoBuyers[0]?.username} have the password ${demoPassword}.`
    const added = `Added ${shops?.count} shop pages and ${orders?.count} orders in ${seconds} s.`
    say(added + (orders?.count ? logins : ''))
  }
  for (const result of [shops, orders]) if (result?.obstacle) say(result.obstacle)
}

async function vendorOf(client: SellerClient, username: string): Promise<[string, Vendor]> {
  const { account } = await client.login({ username, password: demoPassword })
  let store: Promise<number> | undefined
  const pickupStore = (): Promise<number> => {
    store ??= offerPickup(client)
    return store
  }
  return [username, { id: account.id, client, items: await ownItems(client), pickupStore }]
}

async function addShops(vendors: Vendors): Promise<Result> {
  const added = await allEnded([...vendors].map(([name, { client }]) => describeShop(client, name)))
  return { count: added.filter(Boolean).length }
}

/** The pages of the demo shops. Their addresses and numbers are reserved for examples. */
const pages: Readonly<Record<string, ShopChange>> = {
  northlane: {
    text: 'Clothes for the trail and the way there. We wear everything for a season before we sell it.\n\nNot sure about a size? Write to us, and we will measure it for you.',
    place: 'Boulder, Colorado',
    hours: 'Monday to Friday, 9 am to 6 pm',
    phone: '+1 303 555 0114',
    dispatchDays: 1,
    returnPolicy: 'Return unworn items with their tags within 30 days, for a full refund.',
  },
  paperboat: {
    text: 'A small bookshop for travel, nature and the sea. We have read every book on these shelves.',
    place: 'New York, New York',
    hours: 'Tuesday to Sunday, 11 am to 7 pm',
    phone: '+1 212 555 0103',
    dispatchDays: 2,
    returnPolicy: 'Return unread books within 14 days. If one arrives damaged, we replace it.',
  },
  kettle: {
    text: 'Kitchen tools of copper, iron and oak, made to be handed down.\n\nIf you live nearby, pick up your order for free and stay for a cup of tea.',
    place: '88 Copper Street\nBoston, Massachusetts',
    hours: 'Monday to Friday, 10 am to 6 pm\nSaturday, 10 am to 2 pm',
    phone: '+1 617 555 0188',
    dispatchDays: 2,
    returnPolicy: 'Return unused items within 30 days, by post or at our counter.',
  },
  sparkbay: {
    text: 'Electronics for your desk and your bag. We test each device before it leaves.',
    place: 'Austin, Texas',
    hours: 'Monday to Friday, 8 am to 5 pm',
    phone: '+1 512 555 0151',
    dispatchDays: 0,
    returnPolicy: 'Return a device in its box within 30 days. We repair faults for two years.',
  },
  greenfoot: {
    text: 'Seeds, plants and tools from a family nursery, for gardens as small as a windowsill.',
    place: 'Madison, Wisconsin',
    hours: 'Wednesday to Sunday, 9 am to 4 pm',
    phone: '+1 608 555 0107',
    dispatchDays: 3,
    returnPolicy: 'Return tools within 30 days. If a plant suffers on the way, send us a photo.',
  },
  attic: {
    text: 'Old things that still work. We clean and repair each find, and describe every scratch.',
    place: 'Portland, Oregon',
    hours: 'Friday and Saturday, noon to 6 pm',
    dispatchDays: 5,
    returnPolicy: 'Return an item within 14 days if it is not as we have described it.',
  },
}

/** Whatever somebody has written or uploaded stays. Resolves with whether it has added anything. */
async function describeShop(client: SellerClient, username: string): Promise<boolean> {
  const page = pages[username]
  if (page === undefined) return false
  const { sellerId: _, name: _name, logo, ...written } = await client.shop()
  const isBlank = Object.keys(written).length === 0
  const email = `hello@${username}.example`
  if (isBlank) await client.changeShop({ ...page, email })
  if (logo !== undefined) return isBlank
  await client.setShopLogo(
    readFileSync(assetPath(`operations/demo/logos/${username}.png`), 'base64'),
  )
  return true
}

async function addOrders(
  vendors: Promise<Vendors>,
  newBuyer: (() => BuyerClient) | undefined,
): Promise<Result> {
  if (newBuyer === undefined) {
    const obstacle =
      'There are no demo orders, because the buyer servers are not known. To add them, set ' +
      'SELLER_SERVERS and BUYER_SERVERS, and leave out --server.'
    return { count: 0, obstacle }
  }
  const order = async (demo: DemoBuyer, place: number): Promise<Result> => {
    try {
      const client = place === 0 ? await first : await logIn(demo)
      return { count: await placeOrders(client, demo, await vendors) }
    } catch (error) {
      return refused(error)
    }
  }
  const logIn = async ({ username, address }: DemoBuyer): Promise<BuyerClient> => {
    const client = newBuyer()
    await logInAsDemo(client, { username, name: address.name })
    return client
  }
  // Only a cart tells how buyers pay.
  const first = logIn(demoBuyers[0] as DemoBuyer)
  const obstacle = await first.then(async (client) => {
    const isMock = (await client.cart()).paymentProvider === undefined
    const text = 'There are no demo orders, because this marketplace takes payments through Stripe.'
    return isMock ? undefined : { count: 0, obstacle: text }
  }, refused)
  if (obstacle !== undefined) return obstacle
  const results = await allEnded(demoBuyers.map(order))
  const count = results.reduce((sum, result) => sum + result.count, 0)
  return { count, obstacle: results.find((result) => result.obstacle)?.obstacle }
}

/** A marketplace may well refuse or hold a purchase, as by its screening rules. That is no failure. */
function refused(error: unknown): Result {
  if (!(error instanceof ApiProblem) || error.status >= 500) throw error
  const reason = error.detail.replace(/\.?$/, '.')
  return { count: 0, obstacle: `Not all demo orders were added. ${reason} To go on: ./agora seed` }
}
