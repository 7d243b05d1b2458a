/**
 * A program: two buyers buy until its input ends, and repeat each call until they know its outcome.
 * It prints a line for each purchase, and last a Verdict as JSON.
 *
 *   trade.js CA.pem SELLER-URL,… BUYER-URL,…
 */
import { readFileSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { createBuyerClient } from '../../../buyer/api.ts'
import { AppError } from '../../../common/errors.ts'
import { allPages } from '../../../common/pages.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { History } from '../../../lab/torture/clients/history.ts'

export type Verdict = {
  /** The ids of the purchases that were acknowledged, and of those that have an order. */
  readonly bought: readonly string[]
  readonly ordered: readonly string[]
  /** The codes of the purchases that were not made. */
  readonly refused: readonly string[]
  readonly unitsGone: number
  readonly slowestMs: number
}

const units = 100_000
const pauseMs = 500

const [, , caPath = '', sellers = '', buyers = ''] = process.argv
const options = { ca: readFileSync(caPath, 'utf8'), giveUpAfterMs: 60_000, probeIntervalMs: 2_000 }
const history = new History()
const seller = createSellerClient({ ...options, servers: sellers.split(',') })
await signUp(seller, 'seller')
const { item } = await seller.createItem({ ...lamp, quantity: units })

const bought: string[] = []
const refused: string[] = []
let isOver = false
process.stdin.resume().on('end', () => {
  isOver = true
})

async function buyAs(username: string): Promise<void> {
  const buyer = createBuyerClient({ ...options, servers: buyers.split(',') })
  await signUp(buyer, username)
  for (; !isOver; await sleep(pauseMs)) {
    await history.require('clear a cart', (key) => buyer.clearCart(key))
    const cart = await history.require('add to a cart', (key) => buyer.addToCart(item.id, 1, key))
    const { outcome } = await history.call('buy', async (key) => {
      // Servers store no card, so a purchase outlasts a long outage only by repeats (rule P4).
      const purchase = await buyer.startPurchase(cart, goodCard, key)
      if (purchase.state !== 'completed') throw new AppError('DEADLINE_EXCEEDED')
      return purchase
    })
    if (outcome.ok) bought.push(outcome.value.id)
    else refused.push(outcome.code)
    process.stdout.write(outcome.ok ? 'bought\n' : `refused: ${outcome.code}\n`)
  }
}

await Promise.all(['first', 'second'].map(buyAs))
const orders = await allPages(await seller.listOrders({ limit: 100 }), (next) =>
  seller.nextPage<OrderBody>(next),
)
const verdict: Verdict = {
  bought: bought.toSorted(),
  ordered: orders.map(({ purchaseId }) => purchaseId).toSorted(),
  refused,
  unitsGone: units - (await seller.getItem(item.id)).item.quantity,
  slowestMs: history.calls.reduce(
    (most, one) => Math.max(most, one.returnedAtMs - one.invokedAtMs),
    0,
  ),
}
process.stdout.write(`${JSON.stringify(verdict)}\n`)
