/** The rows of a file below its header, and their cells by field. */
import { detailNames } from '../../../common/item-details.ts'
import type { Doubt, Field, Question } from './catalogue.ts'
import type { SheetRow } from './formats/sheet.ts'
import { type Header, listFields, type Source } from './layouts/header.ts'
import type { Heading } from './layouts/headings.ts'
import type { Layout } from './layouts/layout.ts'
import { ownLayout, tableLayout } from './layouts/tables.ts'
import { withoutEntities } from './values/html.ts'
import { isPlaceholder } from './values/words.ts'

/** It has one cell for each source of the header and for each of `unread`, but none for others. */
export type Row = Pick<SheetRow, 'line' | 'cells' | 'isHidden'>

/** A column whose cell is `at` this index of a row. */
export type Place = Heading & { readonly at: number }
export type Slot = Source & Place

/** Each takes memory in every row, and time. */
const UNREAD_MAX = 60
const FIRST_VALUES_MAX = 1_000
/** A list of updates changes none of these. */
const descriptiveFields = ['name', 'category', 'keywords', 'condition', 'pictures', ...detailNames]
const flagFields: readonly Field[] = ['status', 'availability', 'counted', 'oversold', 'sold out']

export class Table {
  readonly layout: Layout
  readonly isOwn: boolean
  /** It lacks names or prices, so it only updates items that the seller has. */
  readonly isList: boolean
  readonly header: Header
  /** The columns without a field that may raise a question. A platform's are known to raise none. */
  readonly unread: readonly Place[]
  /** By their messages. */
  readonly questions = new Map<string, Question>()
  /** If the file states one for all of its prices. */
  readonly currency: string | undefined
  rows: Row[] = []
  /** Of the whole sheet, once it is read. */
  fingerprint = ''
  readonly #slots = new Map<Field, Slot[]>()
  readonly #doubts = new Map<Row, Doubt[]>()

  constructor(header: Header, currency: string | undefined) {
    this.currency = currency
    this.header = header
    this.layout = header.layout
    this.isOwn = header.layout === ownLayout
    this.isList = header.missing.length > 0
    const mayAsk = this.layout === tableLayout || this.layout.isInventory
    this.unread = header.unread
      .slice(0, mayAsk ? UNREAD_MAX : 0)
      .map((heading, at) => ({ ...heading, at: header.sources.length + at }))
    for (const [at, source] of header.sources.entries()) {
      this.#slots.set(source.field, [...this.slots(source.field), { ...source, at }])
    }
  }

  slots(field: Field): readonly Slot[] {
    return this.#slots.get(field) ?? []
  }

  /** Ignores the field's other columns from now on. */
  choose(field: Field, ...slots: (Slot | undefined)[]): void {
    const chosen = slots.filter((slot) => slot !== undefined)
    if (chosen.length === 0) this.#slots.delete(field)
    else this.#slots.set(field, chosen)
  }

  allSlots(): Slot[] {
    return [...this.#slots.values()].flat()
  }

  /** The first field that a column is read as. */
  slotAt(place: number): Slot | undefined {
    const slots = this.allSlots().filter((slot) => slot.place === place)
    return slots.sort((a, b) => a.at - b.at)[0]
  }

  doubt(row: Row, doubt: Doubt): void {
    this.#doubts.set(row, [...(this.#doubts.get(row) ?? []), doubt])
  }

  /** The `field` of these rows is in doubt until the question is answered. */
  ask(rows: readonly Row[], field: Doubt['field'], question: Question): void {
    this.questions.set(question.message, question)
    for (const row of rows) this.doubt(row, { field, message: question.message })
  }

  /** The first cells of a column that say something: enough to tell what it holds. */
  firstValuesOf(place: Place): string[] {
    const cells: string[] = []
    for (const row of this.rows) {
      const cell = cellAt(row, place)
      if (cell && !isPlaceholder(cell) && cells.push(cell) === FIRST_VALUES_MAX) break
    }
    return cells
  }

  /** Undefined if the rows have none. */
  doubtsOf(...rows: Row[]): Doubt[] | undefined {
    const all = rows.flatMap((row) => this.#doubts.get(row) ?? [])
    const byCause = new Map(all.map((doubt) => [doubt.message, doubt]))
    return byCause.size === 0 ? undefined : [...byCause.values()]
  }

  has(field: Field): boolean {
    return this.#slots.has(field)
  }

  /** Whether any row has a value for the field. */
  isGiven(field: Field): boolean {
    return this.has(field) && this.rows.some((row) => this.filled(row, field) !== undefined)
  }

  /** The first column of the field that is filled in this row. */
  filled(row: Row, field: Field): Slot | undefined {
    return this.#slots.get(field)?.find(({ at }) => row.cells[at] !== '')
  }

  /** Empty if the row has no value for the field. */
  cell(row: Row, field: Field): string {
    return cellAt(row, this.filled(row, field))
  }

  /** All values that the row has for the field. */
  cells(row: Row, field: Field): string[] {
    return this.slots(field)
      .map((slot) => cellAt(row, slot))
      .filter(Boolean)
  }

  /** Without the columns that never count, because a better one for their field is always filled. */
  usedSlots(): Slot[] {
    const hasOneValue = (field: Field) => ![...listFields, 'category', 'keywords'].includes(field)
    return this.allSlots().filter((slot) => {
      if (this.isList && slot.field !== 'barcode' && descriptiveFields.includes(slot.field))
        return false
      return (
        !hasOneValue(slot.field) || this.rows.some((row) => this.filled(row, slot.field) === slot)
      )
    })
  }

  /** A cell's text, without what the platform or a spreadsheet has added to protect it. */
  unescaped(cell: string, field: Field): string {
    const text = cell.trim()
    if (text === '') return text
    // A spreadsheet writes -1 also as `'-1` or `-1.0`.
    if (flagFields.includes(field) && /\d/.test(text))
      return text.replace(/^'?(-?\d)[.,]0+$|^'/, '$1')
    if (this.isOwn) return text.startsWith("'") ? cell.trimStart().slice(1) : text
    // Items are known again by these, so they must not change between two imports of a table.
    if (this.layout === tableLayout && (field === 'sku' || field === 'name')) return text
    const escapes = this.layout.escapes ?? []
    const isCode = field === 'sku' || field === 'barcode'
    const isGuarded = isCode && /^'\d/.test(text)
    const isFormula = escapes.includes('apostrophe') && /^'[=+\-@]/.test(text)
    const bare = isGuarded || isFormula ? text.slice(1) : text.replace(/^="([^"]*)"$/, '$1')
    if (field === 'option value' && escapes.includes('backslash'))
      return withoutEntities(bare.replaceAll('\\,', ','))
    if (field === 'option value' && escapes.includes('swatches'))
      return bare.replace(/(?<=^|;)(#\w+|rgba?\([^()]*\)):/gi, '')
    if (field !== 'description') return escapes.includes('entities') ? withoutEntities(bare) : bare
    return escapes.includes('backslash') ? withLineBreaks(bare) : bare
  }
}

export function cellAt(row: Row, slot: Place | undefined): string {
  return slot === undefined ? '' : (row.cells[slot.at] ?? '')
}

/** `\n` is a line break, and `\\n` is a backslash and an n. */
function withLineBreaks(text: string): string {
  return text.replace(/\n?\\(\\?)n/g, (all, escaped) => (escaped ? all.replace('\\', '') : '\n'))
}
