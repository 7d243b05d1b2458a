/** What a seller has said about a file. All of it also holds for the next file with these columns. */
import { QUANTITY_MAX } from '../../../../common/money.ts'
import type { MappableField, ReadOptions } from '../../../../seller/import/read/catalogue.ts'
import { listFields } from '../../../../seller/import/read/layouts/header.ts'

export type ColumnAnswer = {
  readonly column: string
  /** Null: the column is ignored. */
  readonly field: MappableField | null
}

export type Answers = {
  /** The latest last. */
  readonly columns: readonly ColumnAnswer[]
  /** From a category of the file, folded, to the marketplace's. The latest last. */
  readonly categories: ReadonlyMap<string, number>
  /** For the new products that get no category otherwise. */
  readonly defaultCategory?: number | undefined
  /** As it was typed. */
  readonly quantity: string
  /** Undefined: the seller has not said. */
  readonly update?: boolean | undefined
  readonly subtractsOpenUnits?: boolean | undefined
}

export const noAnswers: Answers = { columns: [], categories: new Map(), quantity: '' }

/** Null ignores the column, and undefined takes the answer for it back. */
export type OnColumn = (column: string, field: MappableField | null | undefined) => void

export function withColumn(answers: Answers, ...[column, field]: Parameters<OnColumn>): Answers {
  const others = answers.columns.filter((one) => one.column !== column)
  return { ...answers, columns: field === undefined ? others : [...others, { column, field }] }
}

/**
 * The latest column that was chosen for a field takes it from the others. They get it back when that
 * column is changed again, because the arrow keys choose every field that they pass.
 */
export function columnsInForce({ columns }: Answers): ColumnAnswer[] {
  const slotOf = ({ field }: ColumnAnswer) => (field === 'price in cents' ? 'price' : field)
  const latest = new Map(columns.map((one) => [slotOf(one), one]))
  return columns.filter(
    (one) =>
      one.field === null || listFields.includes(one.field) || latest.get(slotOf(one)) === one,
  )
}

export const mapOf = (answers: Answers): ReadOptions['map'] =>
  Object.fromEntries(columnsInForce(answers).map(({ column, field }) => [column, field]))

/** Undefined unless the text is a whole number of units that an item can have. */
export function quantityIn(text: string): number | undefined {
  const digits = text.normalize('NFKC').trim()
  return /^\d+$/.test(digits) && Number(digits) <= QUANTITY_MAX ? Number(digits) : undefined
}
