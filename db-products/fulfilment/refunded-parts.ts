/** What the refund of a sale does to the parts that were to deliver it. */
import { unitsIn } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import {
  listAtStore,
  ordersSql,
  putBackOnSale,
  selectOrders,
  setAside,
  split,
  unassigned,
} from '../stores/orders.ts'
import { isOpen, shelves, type StoreOrderRow, storeOrders } from '../stores/tables.ts'
import { type Fate, lowerOwed, writeOff } from './units.ts'

/** The open parts of a purchase. A refund reads and stores each once, for all its lines. */
export class RefundedParts {
  readonly #tables: TableSession
  /** The newest first. Undefined until a line needs them. */
  #open: readonly StoreOrderRow[] | undefined
  readonly #changed = new Map<number, StoreOrderRow>()

  constructor(tables: TableSession) {
    this.#tables = tables
  }

  /**
   * Shrinks a sale's parts to at most `owed` units. Those that leave meet their `fate`, unless the
   * warehouse had them: it may have sent them already.
   */
  async drop({ purchase_id, serial }: SaleRow, owed: number, fate: Fate): Promise<Dropped> {
    this.#open ??= await selectOrders(ordersSql.ofPurchase, purchase_id, this.#tables)
    const open = this.#open.map((part) => this.#changed.get(part.id) ?? part).filter(isOpen)
    const { changed, ...dropped } = await dropFrom(open, { serial, owed, fate }, this.#tables)
    for (const part of changed) this.#changed.set(part.id, part)
    return dropped
  }

  /** Call it after the last line. */
  store(): void {
    for (const part of this.#changed.values()) this.#tables.put(storeOrders, part)
  }
}

type Dropped = { readonly backOnSale: number; readonly stillOpen: number }

async function dropFrom(
  orders: readonly StoreOrderRow[],
  { serial, owed, fate }: { readonly serial: number; readonly owed: number; readonly fate: Fate },
  tables: TableSession,
): Promise<Dropped & { readonly changed: readonly StoreOrderRow[] }> {
  const keys = orders.flatMap(({ store_id }) => (store_id === null ? [] : { store_id, serial }))
  await tables.prefetch(shelves, keys)
  const changed: StoreOrderRow[] = []
  const open = unitsIn(
    orders.flatMap(({ lines }) => lines.filter((line) => line.serial === serial)),
  )
  const stillOpen = Math.min(open, owed)
  let [left, backOnSale] = [open - stillOpen, 0]
  // A till may have handed over what it has accepted. Rows without an order keep the older rule.
  const isLast = ({ state, order_id }: StoreOrderRow) => state === 'accepted' && order_id !== null
  for (const order of orders.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)))) {
    const [dropped, kept] = split(order.lines, new Map([[serial, left]]))
    if (dropped.length === 0) continue
    left -= unitsIn(dropped)
    if (order.store_id !== null) await setAside(order.store_id, dropped, -1, tables)
    await listAtStore({ ...order, lines: kept }, tables)
    if (order.state !== 'warehouse' && fate === 'write off') {
      await lowerOwed(await writeOff({ ...order, lines: dropped }, tables), tables)
    } else if (order.state !== 'warehouse') {
      await putBackOnSale(dropped, tables)
      backOnSale += unitsIn(dropped)
    }
    const cancelled = { ...order, ...unassigned, state: 'cancelled', setback: 'refunded' } as const
    changed.push(kept.length === 0 ? cancelled : { ...order, lines: kept })
  }
  return { backOnSale, stillOpen, changed }
}
