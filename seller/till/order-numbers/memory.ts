/**
 * The orders that a till has sold from files with order numbers. Beyond a limit, the oldest leave
 * only a trace in a Bloom filter. It may take a new number for a sold one, but never the reverse.
 */
import { createHash } from 'node:crypto'
import type { OrderNote, SoldOrder, SoldOrdersSummary } from '../booked.ts'

/** As JSON. That is about 150,000 orders, and so more than the largest file has. */
export const SOLD_ORDERS_MAX_BYTES = 20 * 2 ** 20
/** With 500,000 entries, it errs about 4 numbers in a million. Journals depend on this size. */
const FILTER_BYTES = 2 * 2 ** 20

type Numbered = Pick<OrderNote, 'number'>

/** A number stays the same when it loses its zeros in front. */
export const keyOf = ({ number }: Numbered): string => number.replace(/^0+(?=\d+$)/, '')

const bytesOf = (order: SoldOrder): number => Buffer.byteLength(JSON.stringify(order)) + 1

function bitsOf(key: string, day: string): number[] {
  const digest = createHash('sha256').update(`${key}\n${day}`).digest()
  return Array.from({ length: 8 }, (_, at) => digest.readUInt32BE(4 * at) % (8 * FILTER_BYTES))
}

export class SoldOrders {
  #kept: SoldOrder[]
  #keptBytes: number
  #filter: Buffer | undefined
  /** It is built on demand, because most commands of a till need no order numbers. */
  #byKey: Map<string, SoldOrder[]> | undefined

  constructor({ kept, keptBytes, filter }: SoldOrdersSummary = { kept: [], keptBytes: 0 }) {
    this.#kept = [...kept]
    this.#keptBytes = keptBytes
    this.#filter = filter === undefined ? undefined : Buffer.from(filter, 'base64')
  }

  /** Oldest first. */
  get all(): readonly SoldOrder[] {
    return this.#kept
  }

  get hasForgotten(): boolean {
    return this.#filter !== undefined
  }

  /** Oldest first. */
  withNumberOf(order: Numbered): readonly SoldOrder[] {
    this.#byKey ??= Map.groupBy(this.#kept, keyOf)
    return this.#byKey.get(keyOf(order)) ?? []
  }

  mayHaveForgotten(order: OrderNote): boolean {
    const filter = this.#filter
    if (filter === undefined) return false
    const isSet = (bit: number): boolean => (filter.readUInt8(bit >> 3) & (1 << (bit & 7))) !== 0
    const days = order.days === undefined ? ['any'] : [...order.days, 'unknown']
    return days.some((day) => bitsOf(keyOf(order), day).every(isSet))
  }

  add(order: SoldOrder): void {
    this.#kept.push(order)
    this.#keptBytes += bytesOf(order)
    const others = this.#byKey?.get(keyOf(order))
    if (others === undefined) this.#byKey?.set(keyOf(order), [order])
    else others.push(order)
    if (this.#keptBytes > SOLD_ORDERS_MAX_BYTES) this.#forgetOldest()
  }

  summary(): SoldOrdersSummary {
    const filter = this.#filter && { filter: this.#filter.toString('base64') }
    return { kept: this.#kept, keptBytes: this.#keptBytes, ...filter }
  }

  /** It frees a twentieth at once, so that few sales have to build the index again. */
  #forgetOldest(): void {
    const filter = this.#filter ?? Buffer.alloc(FILTER_BYTES)
    let forgotten = 0
    for (const order of this.#kept) {
      if (this.#keptBytes <= 0.95 * SOLD_ORDERS_MAX_BYTES) break
      const days = ['any', ...(order.days ?? ['unknown'])]
      for (const bit of days.flatMap((day) => bitsOf(keyOf(order), day))) {
        filter.writeUInt8(filter.readUInt8(bit >> 3) | (1 << (bit & 7)), bit >> 3)
      }
      this.#keptBytes -= bytesOf(order)
      forgotten += 1
    }
    this.#kept = this.#kept.slice(forgotten)
    this.#filter = filter
    this.#byKey = undefined
  }
}
