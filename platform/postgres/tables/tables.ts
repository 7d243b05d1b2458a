/**
 * Tables as the code that applies commands sees them: rows by primary key. A batch of commands
 * reads and writes through one TableSession, which loads missing rows, keeps all changes, and
 * writes them in a few statements at the end.
 */

export type ColumnType = 'text' | 'bigint' | 'integer' | 'boolean' | 'jsonb' | 'bytea'

declare const holds: unique symbol

/** A column that says what it holds. At run time, it is only its type in SQL. */
type Column<Value> = ColumnType & { readonly [holds]: Value }

/** What the other columns hold. Numbers are safe integers. */
type Plain = { text: string; bigint: number; integer: number; boolean: boolean; bytea: Uint8Array }

type AnyColumn = keyof Plain | Column<unknown>

type ValueOf<Given> = Given extends { readonly [holds]: infer Value }
  ? Value
  : Plain[Given & keyof Plain]

export const jsonb = <Value>(): Column<Value> => 'jsonb' as Column<Value>

/** For a column with only certain texts. */
export const text = <Value extends string>(): Column<Value> => 'text' as Column<Value>

export const nullable = <const Given extends AnyColumn>(
  column: Given,
): Column<ValueOf<Given> | null> => column as Column<ValueOf<Given> | null>

export type Table<Row extends object, Key extends keyof Row & string = keyof Row & string> = {
  /** With its schema, such as `state.items`. */
  readonly name: string
  /** The columns of the primary key, in order. */
  readonly key: readonly Key[]
  readonly columns: Readonly<Record<keyof Row & string, ColumnType>>
  /** Its rows are rarely read again, so they are not cached between batches. */
  readonly isReadOnce?: boolean
  /** For rows that can be large: about their characters. Long work ends a step by these. */
  readonly weightOf?: (row: never) => number
}

type RowWith<Columns> = { -readonly [Name in keyof Columns]: ValueOf<Columns[Name]> }

/** The type of its rows follows from `columns`: see RowOf. */
export function defineTable<
  const Columns extends Readonly<Record<string, AnyColumn>>,
  const Key extends keyof Columns & string,
>(table: {
  readonly name: string
  readonly key: readonly Key[]
  readonly columns: Columns
  readonly isReadOnce?: boolean
  readonly weightOf?: (row: NoInfer<RowWith<Columns>>) => number
}): Table<RowWith<Columns>, Key> {
  return table
}

export type RowOf<Defined> = Defined extends Table<infer Row, infer _Key> ? Row : never

type Rows = { rows: Record<string, unknown>[] }

/** Lives for one batch, in one transaction. */
export interface TableSession {
  /** The row with all changes of the batch so far. Treat it as immutable: put() a copy. */
  get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined>
  /**
   * Loads many rows together, so that get() finds them. Only for speed: it may leave some out, and
   * for keys that are almost always `new`, it may guess that there are no rows (SqlTableSession).
   */
  prefetch<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    keys: readonly Pick<Row, Key>[],
    expected?: 'new',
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
