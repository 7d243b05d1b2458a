/**
 * The items of one seller in memory, in each order that a list can have. PostgreSQL cannot keep these
 * orders: with an index on the price or the units, a sale would no longer be a heap-only update.
 */
import { fold } from '../../../common/fold.ts'
import { termsOfItem } from '../../search/terms.ts'
import type { ItemRow } from '../../items/tables.ts'
import { type Signature, type State, signatureOf } from './signature.ts'
import { SortedList } from './sorted-list.ts'

/** What filters see, in an entry as in a row. */
export type Facts = Pick<ItemRow, 'seller_id' | 'current_category' | 'quantity' | 'hidden'>

export const states: Readonly<Record<State, (item: Facts) => boolean>> = {
  onSale: ({ quantity, hidden }) => quantity > 0 && hidden?.isDraft !== true,
  soldOut: ({ quantity }) => quantity === 0,
  draft: ({ hidden }) => hidden?.isDraft === true,
  hidden: ({ hidden }) => hidden?.by === 'item' || hidden?.by === 'seller',
}

export const stateNames = Object.keys(states) as State[]

export type Entry = Facts &
  Pick<ItemRow, 'serial' | 'price' | 'sku'> & {
    readonly nameKey: string
    /** The terms of its name, SKU and barcode, each after a space. */
    readonly words: string
    readonly signature: Signature
  }

export type SortKey = 'serial' | 'nameKey' | 'price' | 'quantity'

/** A place in an order: the serial, and the value of its key. */
export type Place = Pick<Entry, 'serial'> & Partial<Record<SortKey, number | string>>

/** So that a cursor has room for it. Names that differ only after this are ordered by their age. */
const NAME_KEY_LENGTH_MAX = 100

/** Case and accents do not count. Each number gets its length before it, so 9 comes before 10. */
function nameKeyOf(name: string): string {
  const numbered = fold(name).replace(/\d+/g, (digits) => Math.min(9, digits.length) + digits)
  return numbered.slice(0, NAME_KEY_LENGTH_MAX)
}

function entryOf(item: ItemRow): Entry {
  const { serial, seller_id, current_category, quantity, hidden, price, sku, name } = item
  const terms = termsOfItem(name, [sku ?? '', item.details?.barcode ?? ''])
  const own = stateNames.filter((state) => states[state](item))
  return {
    serial,
    seller_id,
    current_category,
    quantity,
    hidden,
    price,
    sku,
    nameKey: nameKeyOf(name),
    words: ['', ...terms].join(' '),
    signature: signatureOf({ terms, category: current_category, states: own }),
  }
}

/** An estimate, with its places in the orders and the maps. */
const bytesOf = ({ words, nameKey }: Entry): number => 500 + 2 * (words.length + nameKey.length)

function orderBy(key: SortKey): SortedList<Entry, Place> {
  return new SortedList((a, b) => {
    const [one = 0, other = 0] = [a[key], b[key]]
    return one === other ? a.serial - b.serial : one < other ? -1 : 1
  })
}

export class SellerIndex {
  readonly orders: Readonly<Record<SortKey, SortedList<Entry, Place>>> = {
    serial: orderBy('serial'),
    nameKey: orderBy('nameKey'),
    price: orderBy('price'),
    quantity: orderBy('quantity'),
  }
  readonly #bySerial = new Map<number, Entry>()
  readonly #bySku = new Map<string, Entry>()
  #bytes = 0

  get size(): number {
    return this.#bySerial.size
  }

  get bytes(): number {
    return this.#bytes
  }

  withSku(sku: string): Entry | undefined {
    return this.#bySku.get(sku)
  }

  /** Adds the item, or replaces it. A removed one leaves the index. */
  set(item: ItemRow): void {
    const before = this.#bySerial.get(item.serial)
    if (before !== undefined) this.#delete(before)
    if (item.is_removed) return
    const entry = entryOf(item)
    this.#bySerial.set(entry.serial, entry)
    if (entry.sku !== null) this.#bySku.set(entry.sku, entry)
    for (const order of Object.values(this.orders)) order.add(entry)
    this.#bytes += bytesOf(entry)
  }

  #delete(entry: Entry): void {
    this.#bySerial.delete(entry.serial)
    // Another item may have taken its SKU already.
    if (entry.sku !== null && this.withSku(entry.sku) === entry) this.#bySku.delete(entry.sku)
    for (const order of Object.values(this.orders)) order.delete(entry)
    this.#bytes -= bytesOf(entry)
  }
}
