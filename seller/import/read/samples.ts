/** Keeps the first values of each column, and describes the columns of a table by them. */
import type { Column } from './catalogue.ts'
import type { Sheet, SheetRow } from './formats/sheet.ts'
import { labelOf } from './layouts/headings.ts'
import { excerpt } from './report.ts'
import type { Table } from './table.ts'

export const COLUMNS_MAX = 2_000
const SAMPLES_MAX = 3

export class Samples {
  readonly #byPlace: (readonly string[] | undefined)[] = []
  readonly #filledAtFirst: ReadonlySet<number>
  readonly #sheet: Sheet

  /** `firstRows`: those below the header that are read even if the file is refused. */
  constructor(firstRows: readonly SheetRow[], sheet: Sheet) {
    this.#sheet = sheet
    for (const row of firstRows) this.take(row)
    this.#filledAtFirst = new Set(this.#filledPlaces())
  }

  take({ cells }: SheetRow): void {
    for (let place = 0; place < Math.min(cells.length, COLUMNS_MAX); place += 1) {
      const cell = cells[place]
      const known = this.#byPlace[place] ?? []
      if (!cell || known.length === SAMPLES_MAX || known.includes(cell)) continue
      const sample = excerpt(cell)
      if (sample !== '' && !known.includes(sample)) this.#byPlace[place] = [...known, sample]
    }
  }

  /** The places of the columns that have a value. */
  #filledPlaces(): number[] {
    return this.#byPlace.flatMap((_, place) => place)
  }

  /** The names of the columns that have a value, but no effect. */
  ignoredBy(table: Table): string[] {
    const used = new Set(table.usedSlots().map(({ place }) => place))
    const places = this.#filledPlaces().filter((place) => !used.has(place))
    return places.map((place) => labelOf(table.header.names[place], place))
  }

  /** A column without a name counts only if the first rows fill it, so a refusal has it, too. */
  columnsOf(table: Table): Column[] {
    const { names, cells } = table.header
    return Array.from({ length: Math.max(names.length, this.#byPlace.length) }, (_, at) => at)
      .filter((place) => cells[place] || this.#filledAtFirst.has(place))
      .map((place) => {
        const slot = table.slotAt(place)
        const field = slot?.isInCents ? 'price in cents' : slot?.field
        const samples = this.#byPlace[place] ?? []
        const [name, isHidden] = [labelOf(names[place], place), this.#sheet.isColumnHidden?.(place)]
        return { name, field, sample: samples[0] ?? '', samples, ...(isHidden && { isHidden }) }
      })
  }
}
