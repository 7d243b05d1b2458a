/**
 * Tables as the code that applies commands sees them: rows by primary key. A batch of commands
 * reads and writes through one TableSession, which loads missing rows, keeps all changes, and
 * writes them in a few statements at the end.
 */

export type ColumnType = 'text' | 'bigint' | 'integer' | 'boolean' | 'jsonb' | 'bytea'

/** In `Row`, bigint and integer are safe integers, jsonb is JSON, and bytea is a Uint8Array. */
export type Table<Row extends object, Key extends keyof Row & string = keyof Row & string> = {
  /** With its schema, such as `state.items`. */
  readonly name: string
  /** The columns of the primary key, in order. */
  readonly key: readonly Key[]
  readonly columns: Readonly<Record<keyof Row & string, ColumnType>>
  /** Its rows are rarely read again, so they are not cached between batches. */
  readonly isReadOnce?: boolean
}

export function defineTable<Row extends object>() {
  return <const Key extends keyof Row & string>(table: Table<Row, Key>): Table<Row, Key> => table
}

type Rows = { rows: Record<string, unknown>[] }

/** Lives for one batch, in one transaction. */
export interface TableSession {
  /** The row with all changes of the batch so far. Treat it as immutable: put() a copy. */
  get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined>
  /** Loads many rows together, so that get() finds them. Only for speed: it may leave some out. */
  prefetch<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    keys: readonly Pick<Row, Key>[],
  ): Promise<void>
  /** Inserts or replaces the row. */
  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void
  remove<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void
  /** Runs SQL that only reads. It sees all changes so far, and must be deterministic. */
  select(sql: string, parameters?: readonly unknown[]): Promise<Rows>
  /**
   * Runs SQL that changes rows. It must be deterministic. First writes all changes so far, and
   * drops the loaded rows of the tables that it `changes`. Without them, drops all loaded rows.
   */
  execute(
    sql: string,
    parameters?: readonly unknown[],
    changes?: readonly { readonly name: string }[],
  ): Promise<Rows>
}
