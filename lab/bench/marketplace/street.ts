/** A seller with stores whose tills run in this process, on real disks and over real HTTP. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { SellerClient } from '../../../seller/api.ts'
import type { StoreSettings } from '../../../seller/api/store-bodies.ts'
import { connectTill, type OpenTill, openTill } from '../../../seller/till/connect.ts'

export type RunningStore = OpenTill & {
  readonly id: number
  readonly key: string
  readonly folder: string
}

export class Street {
  readonly seller: SellerClient
  readonly currency: string
  readonly #servers: readonly string[]
  readonly #folder = mkdtempSync(join(tmpdir(), 'agora-tills-'))
  readonly #stores: RunningStore[] = []
  /** What the disks of the tills have thrown. */
  readonly errors: unknown[] = []

  constructor(seller: SellerClient, servers: readonly string[], currency = 'USD') {
    this.seller = seller
    this.currency = currency
    this.#servers = servers
  }

  /** Its till keeps in touch from now on. */
  async open(settings: Partial<StoreSettings> = {}): Promise<RunningStore> {
    const name = `Store ${this.#stores.length + 1}`
    const { id, key } = await this.seller.openStore({ name, ...settings })
    const folder = join(this.#folder, String(id))
    await connectTill(folder, { storeId: id, key, servers: this.#servers })
    const store = { ...openTill(folder), id, key, folder }
    this.#stores.push(store)
    await store.link.catchUp()
    void store.link.keepInTouch((error) => this.errors.push(error))
    return store
  }

  close(): void {
    for (const store of this.#stores) store.close()
    rmSync(this.#folder, { recursive: true, force: true })
  }
}

/** Accepts each offer, and hands over what is accepted. */
export function serveOrders({ till, link }: OpenTill): void {
  for (const order of [...till.books.floor.orders.values()]) {
    if (!order.isAccepting) till.answer(order.state === 'offered' ? 'accept' : 'hand-over', order)
  }
  if (till.books.pending.length > 0) link.hurry()
}
