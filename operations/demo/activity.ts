/** Brings the demo items to life: pages for their shops, and buyers with orders and votes. */
import { type BuyerClient, createBuyerClient } from '../../buyer/api.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ServerAddresses } from '../../roles/cli/context.ts'
import { say } from '../../roles/cli/output.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'
import { type DemoBuyer, demoBuyers } from './customers.ts'
import { demoPassword, demoSellers } from './items.ts'
import { allEnded, placeOrders, type Vendor, type Vendors } from './orders.ts'
import { patient } from './patience.ts'
import { logInAsDemo } from './people.ts'
import { offerPickup } from './shipping.ts'
import { describeShop } from './shops.ts'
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
