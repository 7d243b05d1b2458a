/**
 * The feed of a group: which of its rows it shows, and the two tables that hold it. Both are part
 * of the replicated state, so a change has the same number on every replica (docs/internals/decisions/0029).
 */
import type { Role } from '../../platform/secrets/cluster-secret.ts'
import type { AnyRow, AnyTable } from '../../platform/postgres/tables/table-sql.ts'
import {
  defineTable,
  nullable,
  type RowOf,
  type Table,
  text,
} from '../../platform/postgres/tables/tables.ts'

/** What an application contributes. */
export type Feed = {
  /** In the order in which a new reader gets their present state. */
  readonly kinds: readonly Kind[]
  /** Who may read all of it, besides the portals. */
  readonly callers?: readonly Role[]
  /** Who may read the rows of a single owner. */
  readonly ownerCallers: readonly Role[]
  /** Part of the rules of the group: replicas with other values would keep other rows. */
  readonly kept: { readonly changes: number; readonly characters: number; readonly forMs: number }
}

export const usuallyKept: Feed['kept'] = {
  changes: 250_000,
  characters: 250_000_000,
  forMs: 7 * 24 * 3_600_000,
}

/** One kind of thing that readers hear of: the rows of one table. */
export type Kind<Row extends object = AnyRow> = {
  /** Such as `item`. */
  readonly name: string
  readonly table: AnyTable
  /** What readers call the row. It never changes. */
  readonly keyOf: (row: Row) => string
  /**
   * What readers see of the row, as JSON. Undefined: to them it does not exist. The result is
   * replicated state, so old and new versions must return the same for the same row.
   */
  readonly show: (row: Row) => object | undefined
  /** A field of `show` whose text may be long, and the same in many rows (long-texts.ts). */
  readonly longField?: string
  /**
   * The column with the account that may read the row. The table needs an index on it and its key.
   */
  readonly owner?: keyof Row & string
}

export function defineKind<Row extends object, Key extends keyof Row & string>(
  table: Table<Row, Key>,
  kind: Omit<Kind<Row>, 'table'>,
): Kind {
  // The feed only ever passes it rows of `table`.
  return { ...kind, table } as unknown as Kind
}

export type Op = 'ADD' | 'UPDATE' | 'DELETE'

export const changes = defineTable({
  name: 'state.changes',
  key: ['number'],
  columns: {
    /** 1, 2, 3, … without gaps. */
    number: 'bigint',
    kind: 'text',
    op: text<Op>(),
    key: 'text',
    /** JSON: the row after the change, or before it was deleted. Read it through long-texts.ts. */
    data: 'text',
    owner: nullable('bigint'),
    /** Group time. */
    at_ms: 'bigint',
    /** Of the data of all changes before this one. */
    characters: 'bigint',
  },
})

export type ChangeRow = RowOf<typeof changes>

/** The changes from `first` to `last` are kept. No row: the feed has not begun. */
export const extent = defineTable({
  name: 'state.feed',
  key: ['one'],
  columns: {
    one: 'boolean',
    /** Tells this feed from that of another marketplace, and from its own before a restore. */
    epoch: 'bigint',
    first: 'bigint',
    last: 'bigint',
    /** Of the data of all changes so far, also of those that are no longer kept. */
    characters: 'bigint',
  },
})

export type Extent = RowOf<typeof extent>

export const theOne = { one: true } as const

export const feedSchemaSql = `
  CREATE TABLE IF NOT EXISTS state.changes (
    number     bigint PRIMARY KEY,
    kind       text COLLATE "C" NOT NULL,
    op         text COLLATE "C" NOT NULL,
    key        text COLLATE "C" NOT NULL,
    data       text COLLATE "C" NOT NULL,
    owner      bigint,
    at_ms      bigint NOT NULL,
    characters bigint NOT NULL
  );
  CREATE TABLE IF NOT EXISTS state.feed (
    one        boolean PRIMARY KEY CHECK (one),
    epoch      bigint NOT NULL,
    first      bigint NOT NULL,
    last       bigint NOT NULL,
    characters bigint NOT NULL
  ) WITH (fillfactor = 10);`
