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

async function buy(itemId: string): Promise<void> {
  await buyer.clearCart()
  print((await buyer.buy(await buyer.addToCart(itemId, 1), goodCard)).id)
}

const errands = {
  /** Prints the id of the item. */
  async offer(currency: string) {
    await signUp(seller, 'sam')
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
  async keepBuying(itemId: string) {
    await buyer.login({ username: 'bea', password })
    for (; ; await sleep(pauseMs)) await buy(itemId)
  },
  async books(itemId: string) {
    await seller.login({ username: 'sam', password })
    const first = await seller.listOrders({ limit: 100 })
    const orders = await allPages(first, (next) => seller.nextPage<OrderBody>(next))
    const books: Books = {
      purchases: orders.map(({ purchaseId }) => purchaseId),
      unitsGone: units - (await seller.getItem(itemId)).item.quantity,
    }
    print(JSON.stringify(books))
  },
}

await errands[errand as Errand](argument)
