/**
 * The feed of a group: which of its rows it shows, and the two tables that hold it. Both are part
 * of the replicated state, so a change has the same number on every replica (docs/internals/decisions/0029).
 */
import type { Role } from '../../platform/secrets/cluster-secret.ts'
import type { AnyRow, AnyTable } from '../../platform/postgres/tables/table-sql.ts'
import { defineTable, type Table } from '../../platform/postgres/tables/tables.ts'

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

export type ChangeRow = {
  /** 1, 2, 3, … without gaps. */
  readonly number: number
  readonly kind: string
  readonly op: Op
  readonly key: string
  /** JSON: the row after the change, or before it was deleted. Read it through long-texts.ts. */
  readonly data: string
  readonly owner: number | null
  /** Group time. */
  readonly at_ms: number
  /** Of the data of all changes before this one. */
  readonly characters: number
}

export const changes = defineTable<ChangeRow>()({
  name: 'state.changes',
  key: ['number'],
  columns: {
    number: 'bigint',
    kind: 'text',
    op: 'text',
    key: 'text',
    data: 'text',
    owner: 'bigint',
    at_ms: 'bigint',
    characters: 'bigint',
  },
})

/** The changes from `first` to `last` are kept. No row: the feed has not begun. */
export type Extent = {
  readonly one: boolean
  /** Tells this feed from that of another marketplace, and from its own before a restore. */
  readonly epoch: number
  readonly first: number
  readonly last: number
  /** Of the data of all changes so far, also of those that are no longer kept. */
  readonly characters: number
}

export const extent = defineTable<Extent>()({
  name: 'state.feed',
  key: ['one'],
  columns: {
    one: 'boolean',
    epoch: 'bigint',
    first: 'bigint',
    last: 'bigint',
    characters: 'bigint',
  },
})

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
