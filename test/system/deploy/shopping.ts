/**
 * A program: does one thing that people do at https://shop.example and https://desk.example, and
 * prints the result.
 *
 *   shopping.js CA.pem ERRAND [ARGUMENT]
 */
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { createBuyerClient } from '../../../buyer/api.ts'
import { allPages } from '../../../common/pages.ts'
import { goodCard, lamp, password, signUp } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient } from '../../../seller/api.ts'

export type Errand = keyof typeof errands
export type Books = { readonly purchases: readonly string[]; readonly unitsGone: number }

const units = 100_000
const pauseMs = 200

const [, , caPath = '', errand = '', argument = ''] = process.argv
const options = { ca: readFileSync(caPath, 'utf8'), giveUpAfterMs: 180_000 }
const seller = createSellerClient({ ...options, servers: ['https://desk.example'] })
const buyer = createBuyerClient({ ...options, servers: ['https://shop.example'] })
const print = (line: string): void => void process.stdout.write(`${line}\n`)

async function fillCart(itemId: string, quantity: number) {
  await buyer.clearCart()
  await buyer.addToCart(itemId, quantity)
  const address = { name: 'Bea', line1: 'Am Markt 1', city: 'Bonn', postalCode: '53111' }
  return await buyer.setDelivery({ address: { ...address, country: 'DE' }, pickup: [] })
}

async function buy(itemId: string): Promise<void> {
  print((await buyer.buy(await fillCart(itemId, 1), goodCard)).id)
}

async function allOrders(): Promise<OrderBody[]> {
  await seller.login({ username: 'sam', password })
  const first = await seller.listOrders({ limit: 100 })
  return await allPages(first, (next) => seller.nextPage<OrderBody>(next))
}

const errands = {
  /** Signs a seller up, with all of the setup. */
  async apply(currency: string) {
    await signUp(seller, 'sam')
    const free = { amount: 0, currency }
    await seller.setShipping({
      zones: [{ countries: ['*'], first: free, further: free }],
      pickup: [],
    })
    await seller.setLegalDetails({ name: 'Sam', addressLines: ['Bonn'], taxId: '', taxPercent: 0 })
    await seller.setBankAccount({ holder: 'Sam', number: 'DE89370400440532013000', password })
  },
  /** Prints the id of the item. */
  async offer(currency: string) {
    await seller.login({ username: 'sam', password })
    const price = { ...lamp.price, currency }
    print((await seller.createItem({ ...lamp, price, quantity: units })).item.id)
  },
  async signUp(email: string) {
    await signUp(buyer, 'bea')
    await buyer.setEmail({ email, password })
  },
  confirm: (token: string) => buyer.confirmEmail({ token }),
  /** Prints the id of the purchase. */
  async buy(itemId: string) {
    await buyer.login({ username: 'bea', password })
    await buy(itemId)
  },
  /** Prints the address of Stripe's page, and waits until somebody has paid there. */
  async buyTwoAtStripe(itemId: string) {
    await buyer.login({ username: 'bea', password })
    await buyer.buy(await fillCart(itemId, 2), undefined, {
      onUnpaid: ({ payment }) => print(payment?.url ?? ''),
    })
  },
  async shipAll() {
    for (const { id, state } of await allOrders()) {
      if (state === 'open') await seller.shipOrder(id, {})
    }
  },
  async keepBuying(itemId: string) {
    await buyer.login({ username: 'bea', password })
    for (; ; await sleep(pauseMs)) await buy(itemId)
  },
  async books(itemId: string) {
    const orders = await allOrders()
    const books: Books = {
      purchases: orders.map(({ purchaseId }) => purchaseId),
      unitsGone: units - (await seller.getItem(itemId)).item.quantity,
    }
    print(JSON.stringify(books))
  },
}

await errands[errand as Errand](argument)
