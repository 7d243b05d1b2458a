/** Collects the keys of rows that a batch of commands needs, to load them together. */
import type { Table, TableSession } from '../../platform/postgres/tables/tables.ts'

type KeysByTable = Map<Table<object, never>, object[]>

/** Keys of rows in several tables. */
export class RowKeys {
  readonly #keys: KeysByTable = new Map()
  readonly #newKeys: KeysByTable = new Map()

  /** The same key may be added many times. */
  add<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    ...keys: readonly Pick<Row, Key>[]
  ): void {
    addTo(this.#keys, table, keys)
  }

  /** For a row that only a repeated request finds. If there is one, the batch is applied twice. */
  addNew<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void {
    addTo(this.#newKeys, table, [key])
  }

  async load(tables: TableSession): Promise<void> {
    // Sent together, so that all answers come back in one round trip.
    await Promise.all([
      ...[...this.#newKeys].map(([table, keys]) => tables.prefetch(table, keys, 'new')),
      ...[...this.#keys].map(([table, keys]) => tables.prefetch(table, keys)),
    ])
  }
}

function addTo(byTable: KeysByTable, table: object, keys: readonly object[]): void {
  const untyped = table as Table<object, never>
  const known = byTable.get(untyped)
  if (known === undefined) byTable.set(untyped, [...keys])
  else known.push(...keys)
}
