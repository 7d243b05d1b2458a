/** What the tests of orders share. They send plain REST requests, as another program would. */
import { expect } from 'vitest'
import type { CartBody, PurchaseBody } from '../../../buyer/api.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { ApiRequest } from '../../../roles/api/http-client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller, uniqueName } from '../people.ts'
import { type RawRequest, ask } from '../rules/asking.ts'
import { offer, paymentOf } from './market.ts'

export const inUs = {
  name: 'Ada Lovelace',
  line1: '12 Main Street',
  city: 'Boston',
  region: 'MA',
  postalCode: '02108',
  country: 'US',
}

export const termsOf = (first: number, further: number, countries = ['US']) => ({
  zones: [{ countries, first: usd(first), further: usd(further) }],
})

/** `request`: as in `PUT /v1/shipping`. */
type Send = <Body = OrderBody>(
  request: string,
  body?: object,
  idempotencyKey?: string,
) => Promise<RawRequest & { readonly body: Body }>

function sendTo([server = '']: readonly string[], token: string | undefined): Send {
  return (request, body, idempotencyKey) => {
    const [verb = '', path = ''] = request.split(' ')
    const method = verb.toLowerCase() as ApiRequest['method']
    return ask(server, token, { method, path, body, idempotencyKey }) as never
  }
}

async function ordersOf(send: Send, query = ''): Promise<readonly OrderBody[]> {
  return (await send<PageBody<OrderBody>>(`GET /v1/orders${query}`)).body.items
}

export type Shop = Awaited<ReturnType<typeof newShop>>

/** A seller with ten units of one item, at 10.00. */
export async function newShop({ report }: TestCluster, terms?: object, price = 1_000) {
  const name = uniqueName('s')
  const client = await newSeller(report, name)
  const send = sendTo(report.sellers, client.token)
  const { id: itemId } = await offer(client, { price: usd(price), quantity: 10 })
  if (terms !== undefined) await send('PUT /v1/shipping', terms)
  return {
    name,
    client,
    send,
    itemId,
    orders: (query?: string) => ordersOf(send, query),
    units: (quantity: number) => ({ lines: [{ itemId, quantity }] }),
    forSale: async () => (await client.getItem(itemId)).item.quantity,
  }
}

export async function newShopper(market: TestCluster) {
  const { report } = market
  const client = await newBuyer(report)
  const send = sendTo(report.buyers, client.token)
  return {
    client,
    send,
    orders: (query?: string) => ordersOf(send, query),
    add: ({ itemId }: Shop, quantity: number) => client.addToCart(itemId, quantity),
    deliverTo: (address: object) => send<CartBody>('PUT /v1/cart/delivery', { address }),
    buy: (cartVersion?: string) =>
      send<PurchaseBody>('POST /v1/purchases', { card: goodCard, cartVersion }),
  }
}

/** An order of three units at 10.00, with 7.00 of postage. */
export function placed(market: TestCluster, address: object = inUs) {
  return ordered(market, { units: 3, price: 1_000, terms: termsOf(500, 100), address })
}

type Wanted = {
  readonly units: number
  readonly price?: number
  readonly terms?: object
  readonly address?: object
  readonly note?: string
  readonly email?: string
}

/** By default, a unit costs 20.00, and the postage nothing. */
export async function ordered(
  market: TestCluster,
  { units, price = 2_000, terms, address = inUs, note, email }: Wanted,
) {
  const [shop, shopper] = await Promise.all([newShop(market, terms, price), newShopper(market)])
  await shopper.add(shop, units)
  await shopper.deliverTo(address)
  const cart = await shopper.client.cart()
  const { id: purchaseId } = await shopper.client.buy(cart, goodCard, { note, email })
  const id = (await shop.orders())[0]?.id ?? 0
  const path = `/v1/orders/${id}`
  /** What the payment service has given back, and what the order says about that. */
  const repaid = async (): Promise<number[]> => [
    (await paymentOf(market, purchaseId))?.refunded ?? 0,
    (await shopper.send(`GET ${path}`)).body.refunded.amount,
  ]
  return { shop, shopper, purchaseId, id, path, repaid }
}

export const untilRepaid = (repaid: () => Promise<number[]>, amount: number): Promise<void> =>
  eventually(async () => expect(await repaid()).toEqual([amount, amount]))
