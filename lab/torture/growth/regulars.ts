/**
 * A seller and a buyer who are there from the first day. They never log in again, and the seller
 * follows the feed with the cursor of that day.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { allPages } from '../../../common/pages.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { expectEqual } from '../checks/agreement.ts'
import { type Check, counted } from '../checks/check.ts'
import { History } from '../clients/history.ts'

export class Regulars {
  readonly #seller: SellerClient
  readonly #buyer: BuyerClient
  /** The ids of the purchases that were acknowledged, and of those that the feed has shown. */
  readonly #bought: string[] = []
  readonly #shown = new Set<string>()
  #itemId = ''
  #cursor: string | undefined

  constructor({ sellers, buyers }: ReadyReport) {
    this.#seller = createSellerClient({ servers: sellers, giveUpAfterMs: 60_000 })
    this.#buyer = createBuyerClient({ servers: buyers, giveUpAfterMs: 60_000 })
  }

  async begin(currency: string): Promise<void> {
    await signUp(this.#seller, 'founder')
    await signUp(this.#buyer, 'regular')
    const bread = { name: 'Bread', keywords: [], price: { amount: 300, currency }, quantity: 9_000 }
    this.#itemId = (await this.#seller.createItem({ ...lamp, ...bread })).item.id
    while (this.#bought.length === 0) await this.round(new History())
  }

  /** Rejects if a session or the cursor is refused. */
  async round(history: History): Promise<void> {
    const buyer = this.#buyer
    await history.call('clear a cart', (key) => buyer.clearCart(key))
    const cart = await history.require('add to a cart', (key) =>
      buyer.addToCart(this.#itemId, 1, key),
    )
    const { outcome } = await history.call('buy bread', (key) => buyer.buy(cart, goodCard, key))
    if (outcome.ok) this.#bought.push(outcome.value.id)
    await this.#readFeed(history)
    await sleep(1_000)
  }

  /** After the last round. */
  async check(history: History): Promise<Check> {
    await this.#readFeed(history)
    const seller = this.#seller
    const orders = await allPages(await seller.listOrders({ limit: 100 }), (next) =>
      seller.nextPage<OrderBody>(next),
    )
    const wrong: string[] = []
    const sorted = (ids: Iterable<string>): string => [...ids].sort().join()
    const [bought, ordered] = [sorted(this.#bought), orders.map(({ purchaseId }) => purchaseId)]
    expectEqual(wrong, 'the purchases that have an order', sorted(ordered), bought)
    expectEqual(wrong, 'the purchases that the feed has shown', sorted(this.#shown), bought)
    for (const [place, { id, sellerId }] of orders.toSorted((a, b) => a.id - b.id).entries()) {
      const { number } = await history.require('read a receipt', () => seller.receipt(id))
      const next = `${sellerId}-${String(place + 1).padStart(6, '0')}`
      expectEqual(wrong, `the number of the receipt of order ${id}`, number, next)
    }
    return {
      claim: 'The logins, receipt numbers and feed cursor of the first day go on',
      covered: counted(this.#bought.length, 'purchases'),
      findings: wrong.map((text) => ({ text })),
    }
  }

  async #readFeed(history: History): Promise<void> {
    for (let hasMore = true; hasMore;) {
      const from = this.#cursor === undefined ? {} : { cursor: this.#cursor }
      const page = await history.require('read the feed', () => this.#seller.listChanges(from))
      for (const { kind, data } of page.items) if (kind === 'sale') this.#shown.add(data.purchaseId)
      this.#cursor = page.cursor
      hasMore = page.next !== null
    }
  }
}
