/** The rows of one listing or single item, before their values are read. */
import type { Option } from '../../../../common/listings.ts'
import type { Row } from '../table.ts'

export type Variant = { readonly row: Row; readonly options: readonly Option[] }

/** A listing, or a single item. */
export type Product = {
  /** It says what the variants share. It is the first of them, or a parent that is no item. */
  readonly head: Row
  readonly variants: readonly Variant[]
  /** All of its rows, also those that only add a picture. */
  readonly rows: readonly Row[]
}

export type Group = [Row, ...Row[]]

export const single = (row: Row): Product => ({
  head: row,
  variants: [{ row, options: [] }],
  rows: [row],
})

export function withParent(head: Row, variants: readonly Variant[]): Product {
  if (variants.length === 0) return single(head)
  return { head, variants, rows: [head, ...variants.map(({ row }) => row)] }
}

/** The row that describes a listing, if it is none of its variants. */
export const parentOf = ({ head, variants }: Product): Row | undefined =>
  variants[0]?.row === head ? undefined : head

/** Whether one row lists all the variants. */
export const isOneRow = (variants: readonly Variant[]): boolean =>
  variants.length > 1 && variants[0]?.row === variants[1]?.row

/** Splits rows into groups of neighbours. */
export function runs(rows: readonly Row[], continues: (row: Row, first: Row) => boolean): Group[] {
  const groups: Group[] = []
  for (const row of rows) {
    const last = groups.at(-1)
    if (last !== undefined && continues(row, last[0])) last.push(row)
    else groups.push([row])
  }
  return groups
}
