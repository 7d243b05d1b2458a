/**
 * What a group remembers for the changes that follow a backup: its latest cut, and how far the store
 * is (docs/internals/decisions/0082).
 */
import { z } from 'zod'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  type TableSession,
} from '../../platform/postgres/tables/tables.ts'

const count = z.int().min(0)

/** The end of what the store has. */
export const headSchema = z.strictObject({
  /** The serial of the backup with which its stream began. */
  stream: count,
  /** Of the last piece, or else of that backup. */
  serial: count,
  /** Its name in the store. */
  file: z.string().max(200),
  positions: z.record(z.string().max(20), count),
  /** Tells whether the ledger is still the one that has reached its position. */
  ledgerMark: z.string().max(64),
  /** When it was stored, by the clock of `machine`. */
  atMs: count,
  /** The one that has sent the last piece, and goes on. Empty before the first piece. */
  machine: z.string().max(100),
  /** No piece can follow it, so a new stream must begin. */
  isBroken: z.boolean(),
})

export type Head = z.infer<typeof headSchema>

export const cutSchemaSql = `
  CREATE TABLE IF NOT EXISTS state.cut (
    one      boolean PRIMARY KEY CHECK (one),
    number   bigint NOT NULL,
    position bigint NOT NULL,
    head     jsonb
  ) WITH (fillfactor = 10);`

export const cutTable = defineTable({
  name: 'state.cut',
  key: ['one'],
  columns: {
    one: 'boolean',
    number: 'bigint',
    /** The last log index before the first entry with that number. */
    position: 'bigint',
    head: nullable(jsonb<Head>()),
  },
})

export type CutRow = RowOf<typeof cutTable>

export const noCut: CutRow = { one: true, number: 0, position: 0, head: null }

type News = { readonly index: number; readonly number: number; readonly head?: Head | undefined }

/** For an entry that carries a number. Neither the number nor the head ever goes back. */
export async function noteCut(
  { index, number, head }: News,
  tables: TableSession,
): Promise<CutRow> {
  const before = (await tables.get(cutTable, { one: true })) ?? noCut
  const isLater = number > before.number
  const hasMoved = head !== undefined && head.serial >= (before.head?.serial ?? 0)
  if (!isLater && !hasMoved) return before
  const after = {
    ...before,
    ...(isLater && { number, position: index - 1 }),
    ...(hasMoved && { head }),
  }
  tables.put(cutTable, after)
  return after
}
