/**
 * One seller with one item. The products group's commands run on tables in memory, and imports and
 * their Undo take the same steps as at the desk.
 */
import { assert } from '../../../common/assert.ts'
import { itemLimits } from '../../../common/listings.ts'
import { openUnits } from '../../../common/orders/orders.ts'
import { apply, parse } from '../../../db-products/calls.fixture.ts'
import { type ProductsCommand, productsCalls } from '../../../db-products/calls.ts'
import { catalogueList } from '../../../db-products/items/messages.ts'
import { items } from '../../../db-products/items/tables.ts'
import { ordersOfPurchaseSql } from '../../../db-products/orders/access.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import { salesOfPurchaseSql } from '../../../db-products/sales/restock.ts'
import { sales } from '../../../db-products/sales/tables.ts'
import { ordersSql } from '../../../db-products/stores/orders.ts'
import { storeOrders } from '../../../db-products/stores/tables.ts'
import { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import type { EditResult } from '../../../seller/api/bodies.ts'
import { batchEdit } from '../../../seller/api/item-requests.ts'
import type { BatchEdit, CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { plan } from '../../../seller/import/plan/testing.ts'
import type { PlanOptions } from '../../../seller/import/plan/types.ts'
import type { ReadOptions } from '../../../seller/import/read/catalogue.ts'
import { type Reversal, reversalsOf, type Undone, undoEdits } from '../../../seller/import/undo.ts'
import { catalogueBody } from '../../../seller/server/items/catalogue.ts'
import { editMessage } from '../../../seller/server/items/messages.ts'

const [sellerId, buyerId, currency] = [7, 4, 'USD']
const item = { category: 3, serial: 1 }
const editRules = batchEdit({ currency, itemLimits })

export type Preview = Awaited<ReturnType<typeof plan>> & { readonly own: OwnItem[] }
export type Answers = Pick<PlanOptions, 'subtractsOpenUnits' | 'isNewCount' | 'countsAgain'> &
  Pick<ReadOptions, 'map' | 'sheets'>
type Sending = { readonly continues?: boolean; readonly arrives?: boolean }

/** Lists with another `week` are other files. */
export const listOf = (quantity: number, week: number = 1): string =>
  `sku,quantity,week\nJAM,${quantity},${week}`

export class Shop {
  readonly tables: MemoryTables = new MemoryTables((sql, [id]) => ({ rows: this.#find(sql, id) }))
  #clockMs = 1_700_000_000_000
  #purchases = 0
  /** As a browser keeps them. */
  #reversals = '[]'

  static async with(quantity: number, version: number = stateVersion): Promise<Shop> {
    const shop = new Shop()
    shop.upgradeTo(version)
    const jam = { name: 'Jam', sku: 'JAM', category: 3, keywords: [], price: 400, details: {} }
    await shop.must({ type: 'createItem', sellerId, ...jam, condition: 'new', quantity })
    return shop
  }

  upgradeTo(version: number): void {
    this.tables.put(groupVersionTable, { one: true, version })
  }

  #find(sql: string, purchaseId: unknown) {
    const isOfPurchase = (row: { purchase_id: string }): boolean => row.purchase_id === purchaseId
    if (sql === salesOfPurchaseSql) return this.tables.all(sales).filter(isOfPurchase)
    if (sql === ordersOfPurchaseSql) return this.tables.all(sellerOrders).filter(isOfPurchase)
    return sql === ordersSql.ofPurchase ? this.tables.all(storeOrders).filter(isOfPurchase) : []
  }

  async must(command: ProductsCommand): Promise<unknown> {
    this.#clockMs += 1
    const outcome = await apply(command, this.tables, this.#clockMs)
    assert(outcome.ok, `${command.type} is not refused: ${JSON.stringify(outcome)}`)
    return outcome.value
  }

  catalogue(): OwnItem[] {
    const page = { items: this.tables.all(items), nextCursor: '' }
    const list = catalogueList(page, { currency })
    return list.items.map(catalogueBody)
  }

  get forSale(): number {
    return this.tables.all(items)[0]?.quantity ?? 0
  }

  /** Returns the id of the purchase. */
  async hold(quantity: number): Promise<string> {
    this.#purchases += 1
    const purchaseId = `p${this.#purchases}`
    const lines = [{ item, quantity, ceiling: 1_000 }]
    await this.must({ type: 'reserve', purchaseId, buyerId, currency, lines })
    return purchaseId
  }

  async fail(purchaseId: string): Promise<void> {
    await this.must({ type: 'release', purchaseId })
  }

  /** Returns the id of the order. */
  async pay(purchaseId: string): Promise<number> {
    await this.must({ type: 'confirm', purchaseId, makesOrders: true })
    return this.tables.all(sellerOrders).find((one) => one.purchase_id === purchaseId)?.id ?? 0
  }

  async sell(quantity: number): Promise<number> {
    return await this.pay(await this.hold(quantity))
  }

  async ship(orderId: number): Promise<void> {
    const tracking = { carrier: '', trackingNumber: '' }
    await this.must({ type: 'shipOrder', orderId, sellerId, lines: [], ...tracking })
  }

  async cancel(orderId: number): Promise<void> {
    await this.must({ type: 'cancelOrder', orderId, buyerId, lines: [], reason: '' })
  }

  /** The first part of an order has the order's id. */
  async cancelPart(id: number): Promise<void> {
    await this.must({ type: 'endOrder', sellerId, id, state: 'cancelled', restock: true })
  }

  /** The seller refunds shipped units, and puts them on sale again. */
  async takeBack(orderId: number, quantity: number): Promise<void> {
    const units = { shipped: [{ itemId: item, quantity }], open: [], restock: true }
    const rest = { postage: 0, amount: 0, remark: '' }
    await this.must({ type: 'refundOrder', orderId, sellerId, ...units, ...rest })
  }

  async changeByHand(change: number): Promise<void> {
    await this.must({ type: 'changeUnits', sellerId, item, ifVersion: 0, change })
  }

  async stockStore(units: { readonly own?: number; readonly online?: number }): Promise<void> {
    if (this.tables.all(items)[0]?.stores === null) {
      const store = { name: 'Quay', keyHash: 'a'.repeat(64), answerWithinSeconds: 60 }
      await this.must({ type: 'openStore', sellerId, ...store, waitSeconds: 600 })
    }
    await this.must({ type: 'setStock', sellerId, storeId: 1, itemId: item, ...units })
  }

  readonly editItems = async (given: readonly BatchEdit[]): Promise<EditResult[]> => {
    const edits = given.map((one) => {
      const { id, ifPrice, ...edit } = editRules.parse(one)
      return { ...editMessage(id, edit), ifPrice }
    })
    const command = parse(productsCalls.editItems, { sellerId, picturesMaxBytes: 0, edits })
    const { refused } = (await this.must(command)) as { refused: { place: number }[] }
    return given.map((_, at) =>
      refused.some(({ place }) => place === at)
        ? { status: 'invalid', errors: [] }
        : { status: 'edited' },
    )
  }

  async preview(text: string | Uint8Array, answers: Answers = {}): Promise<Preview> {
    const own = this.catalogue()
    const lines = this.tables.all(sellerOrders).flatMap((order) => order.lines)
    const open = new Map([['3-1', lines.reduce((sum, line) => sum + openUnits(line), 0)]])
    return { ...(await plan(text, own, { openUnits: open, ...answers })), own }
  }

  /** Undo gets nothing from the answers, so each import is one whose answer was lost. */
  async send(preview: Preview, { continues, arrives = true }: Sending = {}): Promise<void> {
    const begun = continues ? this.reversals() : []
    this.#reversals = JSON.stringify(reversalsOf(preview, preview.own, begun))
    if (arrives && preview.changes.length > 0) await this.editItems(preview.changes)
  }

  async import(text: string | Uint8Array, answers: Answers = {}): Promise<Preview> {
    const preview = await this.preview(text, answers)
    await this.send(preview)
    return preview
  }

  reversals(): Reversal[] {
    return JSON.parse(this.#reversals)
  }

  /** It can be repeated, as after a lost answer. `own`: what it has read before it sends. */
  undo(own: readonly OwnItem[] = this.catalogue()): Promise<Undone> {
    return undoEdits(this, this.reversals(), own)
  }
}
