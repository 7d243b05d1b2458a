/** Collects the keys of rows that a batch of commands needs, to load them together. */
import type { Table, TableSession } from '../../platform/postgres/tables/tables.ts'

/** Keys of rows in several tables. */
export class RowKeys {
  readonly #keys = new Map<Table<object, never>, object[]>()

  /** The same key may be added many times. */
  add<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    ...keys: readonly Pick<Row, Key>[]
  ): void {
    const untyped = table as unknown as Table<object, never>
    const known = this.#keys.get(untyped)
    if (known === undefined) this.#keys.set(untyped, [...keys])
    else known.push(...keys)
  }

  async load(tables: TableSession): Promise<void> {
    // Sent together, so that all answers come back in one round trip.
    await Promise.all([...this.#keys].map(([table, keys]) => tables.prefetch(table, keys)))
  }
}
