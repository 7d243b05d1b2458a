/**
 * Loads the rows that a batch of commands needs, in two round trips: first the rows that the
 * commands name, then the rows that the first ones refer to.
 */
import type { Table, TableSession } from '../../platform/postgres/tables/tables.ts'

export type PrefetchOptions<Command> = {
  /** Adds the keys that the command names. */
  readonly addNamed: (command: Command, keys: RowKeys) => void
  /** Adds the keys that are found in the rows of the first round trip. */
  readonly addFound: (command: Command, keys: RowKeys, tables: TableSession) => Promise<void>
}

/** It may miss rows. Those are loaded when a command asks for them. */
export function prefetchWith<Command>({ addNamed, addFound }: PrefetchOptions<Command>) {
  return async (commands: readonly Command[], tables: TableSession): Promise<void> => {
    const named = new RowKeys()
    for (const command of commands) addNamed(command, named)
    await named.load(tables)
    const found = new RowKeys()
    for (const command of commands) await addFound(command, found, tables)
    await found.load(tables)
  }
}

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
