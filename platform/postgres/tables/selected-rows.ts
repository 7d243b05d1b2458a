/**
 * Keeps rows that queries have selected. In an old marketplace, the items and sellers that everybody
 * looks at are no longer among the rows that commands have used last.
 *
 * A row is kept only if no batch was changing its table at any time during the SELECT, and is dropped
 * before a batch changes it. So it is always that of the last applied batch. Commands never read these
 * rows, so a fault here cannot make replicas differ.
 */
import {
  type CommittedRow,
  findRows,
  type Form,
  type KeptRows,
  type ReadSource,
  RowCache,
} from './committed-rows.ts'
import { type AnyRow, type AnyTable, frozenRow, keyText } from './table-sql.ts'
import type { Table } from './tables.ts'

const rowsPerTableMax = 8_192
const bytesMax = 16 * 2 ** 20

const forms: readonly Form[] = ['whole', 'brief']

export class SelectedRows implements KeptRows {
  readonly #rows = new RowCache(rowsPerTableMax, bytesMax)
  /** By table, the SELECTs under way whose rows may be kept. A table never leaves this map. */
  readonly #undisturbed = new Map<string, Set<object>>()
  /** The tables that the current batch changes. */
  #changing: Set<string> | 'all' = new Set()

  find(table: AnyTable, key: AnyRow, form: Form): CommittedRow<AnyRow> | undefined {
    return this.#rows.get(table, `${form} ${keyText(table, key)}`)
  }

  async keep<Row extends object>(
    table: AnyTable,
    form: Form,
    select: () => Promise<Row[]>,
  ): Promise<Row[]> {
    if (this.#changing === 'all' || this.#changing.has(table.name)) return await select()
    const selects = this.#undisturbed.get(table.name) ?? new Set()
    const own = {}
    this.#undisturbed.set(table.name, selects.add(own))
    try {
      const rows = await select()
      for (const row of selects.has(own) ? (rows as AnyRow[]) : []) {
        this.#rows.set(table, `${form} ${keyText(table, row)}`, frozenRow(row))
      }
      return rows
    } finally {
      selects.delete(own)
    }
  }

  /** Before the database hears of it. `key`: keyText(). Without one, any row may change. */
  willChange(table: { readonly name: string }, key?: string): void {
    if (this.#changing !== 'all') this.#changing.add(table.name)
    const selects = this.#undisturbed.get(table.name)
    // No row of this table was ever kept.
    if (selects === undefined) return
    selects.clear()
    if (key === undefined) this.#rows.clearTable(table)
    else for (const form of forms) this.#rows.delete(table, `${form} ${key}`)
  }

  willChangeAll(): void {
    this.#changing = 'all'
    for (const selects of this.#undisturbed.values()) selects.clear()
    this.#rows.clear()
  }

  /** After a batch that was abandoned, the next one's commit counts. */
  committed(): void {
    this.#changing = new Set()
  }
}

/** Undefined: ask the database. A brief row may be whole. */
export function findInMemory<Row extends object, Key extends keyof Row & string>(
  { rows, selected }: ReadSource,
  table: Table<Row, Key>,
  key: Pick<Row, Key>,
  form: Form,
): CommittedRow<Row> | undefined {
  const known = rows.find(table, key) ?? selected?.find(table, key, form)
  return known as CommittedRow<Row> | undefined
}

/** Runs `select`, and keeps its rows for findInMemory(). */
export function selectAndKeep<Row extends object>(
  { selected }: ReadSource,
  table: AnyTable,
  form: Form,
  select: () => Promise<Row[]>,
): Promise<Row[]> {
  return selected?.keep(table, form, select) ?? select()
}

/** Like findRows(), for a row that is read much more often than written. */
export async function findPopularRow<Row extends object, Key extends keyof Row & string>(
  source: ReadSource,
  table: Table<Row, Key>,
  key: Pick<Row, Key>,
): Promise<Row | undefined> {
  const known = findInMemory(source, table, key, 'whole')
  if (known !== undefined) return known.row
  const select = async (): Promise<Row[]> =>
    (await findRows(source, table, [key])).filter((row) => row !== undefined)
  return (await selectAndKeep(source, table, 'whole', select))[0]
}
