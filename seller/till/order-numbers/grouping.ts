/** Gathers the rows of a file into orders by their numbers, wherever in the file they stand. */
import { createHash } from 'node:crypto'
import { signOfDamage } from '../../../common/spreadsheet.ts'
import type { Units } from '../../../common/stores.ts'
import type { OrderNote, SoldOrder } from '../booked.ts'
import type { TableRow } from '../order-file.ts'
import { addedUp } from '../sales.ts'
import { keyOf } from './memory.ts'

export type Group = {
  readonly line: number
  /** The positions of its first and its last row among the rows of the file. */
  readonly first: number
  readonly last: number
  readonly rows: readonly TableRow[]
  readonly note: Omit<OrderNote, 'goods'>
  /** The sale of these very rows, from a file that began like this one. */
  readonly sale: SoldOrder | undefined
}

/** Journals have these hashes. */
const hashOf = (value: unknown, length: number): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, length)

export const goodsHash = (lines: readonly Units[]): string =>
  hashOf(
    addedUp(lines)
      .map(({ itemId, quantity }) => `${itemId}=${quantity}`)
      .sort(),
    8,
  )

/** What a spreadsheet changes in a short code or in a quantity does not count. */
const cellsOf = ({ code, quantity }: TableRow): string =>
  `${code.replace(/^0+(?=\d+$)/, '')}\n${quantity.replace(/[.,]00?$/, '')}`

const textHash = (rows: readonly TableRow[]): string => hashOf(rows.map(cellsOf).sort(), 8)

/** The hash of the first n rows with their numbers and days, at n. */
export function rowHashes(rows: readonly TableRow[]): string[] {
  const hashes = ['']
  for (const row of rows) {
    hashes.push(hashOf([hashes.at(-1), keyOf(row), row.days, cellsOf(row)], 12))
  }
  return hashes
}

/** A long number may end in zeros by chance. It does if another long number has kept its end. */
function spoiltAmong(rows: readonly TableRow[]): (number: string) => boolean {
  const isWhole = rows.some(({ number }) => /^\d{16,}$/.test(number) && !signOfDamage(number))
  return (number) => {
    const sign = signOfDamage(number)
    return sign === 'scientific' || (sign === 'rounded' && !isWhole)
  }
}

type Options = {
  readonly hashes: readonly string[]
  /** The sale of an order that began with the row at this position. */
  readonly saleAt: (first: number) => SoldOrder | undefined
  /** An order that begins at this position has no rows from the returned position on. */
  readonly endFor: (first: number) => number
}

/**
 * A row without a number is an order of its own. So is one whose number has lost digits, because
 * several numbers may have become the same. Rows that were added far below an order that is sold
 * are another order, which has the same number.
 */
export function groupRows(rows: readonly TableRow[], options: Options): Group[] {
  const { hashes, saleAt, endFor } = options
  const isSpoilt = spoiltAmong(rows)
  const placed = rows.map((row, at) => {
    const isAlone = row.number === '' || isSpoilt(row.number)
    return { row, at, key: isAlone ? at : `${keyOf(row)}\n${row.days}` }
  })
  const groups: Group[] = []
  for (const open of Map.groupBy(placed, ({ key }) => key).values()) {
    for (let [head] = open; open.length > 0; [head] = open) {
      const { row, at: first } = head
      const sale = saleAt(first)
      const sold = open.slice(0, sale?.rows ?? 0)
      const isContinued = open[sold.length]?.at === (sold.at(-1)?.at ?? 0) + 1
      const isSold = sale && !isContinued && textHash(sold.map((one) => one.row)) === sale.text
      const end = endFor(first)
      const taken = open.splice(0, isSold ? sold.length : open.filter(({ at }) => at < end).length)
      const own = taken.map((one) => one.row)
      const note = {
        number: row.number,
        ...(row.days && { days: row.days }),
        ...(isSpoilt(row.number) && { isSpoilt: true as const }),
        text: textHash(own),
        place: hashes[first + 1] ?? '',
        rows: own.length,
      }
      const last = taken.at(-1)?.at ?? first
      groups.push({ line: row.line, first, last, rows: own, note, sale: isSold ? sale : undefined })
    }
  }
  return groups.sort((a, b) => a.first - b.first)
}
