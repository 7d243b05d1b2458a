/** Compares what a reader has got with what a replica's PostgreSQL has. */
import { isDeepStrictEqual } from 'node:util'
import { customersFeed } from '../../../db-customers/feed.ts'
import { productsFeed } from '../../../db-products/feed.ts'
import { messageOf } from '../../../portals/feed/topics.ts'
import type { ChangeRow } from '../../../replication/feed/feed.ts'
import { changeBody } from '../../../seller/server/changes/event-stream.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { copyFrom, entriesOf, type Received } from './journal.ts'
import type { ReaderPlan } from './reader.ts'

type Stored = Pick<ChangeRow, 'kind' | 'op' | 'key' | 'data' | 'owner'>

/** `rows`: the present state, from the tables themselves. `changes`: as far as they are kept. */
export type Truth = { readonly rows: Stored[]; readonly changes: Stored[] }

const feeds = { customers: customersFeed, products: productsFeed('USD') }

export async function readTruth(dataDir: string): Promise<Truth> {
  const truth: { rows: Stored[]; changes: Stored[] } = { rows: [], changes: [] }
  for (const [group, { kinds }] of Object.entries(feeds)) {
    await withDatabase(dataDir, `${group}-0`, async (database) => {
      for (const { name: kind, table, keyOf, show, owner = '' } of kinds) {
        for (const row of (await database.query(`SELECT * FROM ${table.name}`)).rows) {
          const data = JSON.stringify(show(row))
          if (data) truth.rows.push({ kind, op: 'ADD', key: keyOf(row), data, owner: row[owner] })
        }
      }
      const { rows } = await database.query('SELECT * FROM state.changes')
      truth.changes = truth.changes.concat(rows)
    })
  }
  return truth
}

export type Verdict = {
  readonly messages: number
  /** Rows of its copy. */
  readonly rows: number
  /** Keys whose data differs from that of the database, or which only one of them has. */
  readonly differing: readonly string[]
  /** Changes that it has never got. */
  readonly missed: number
}

/** The reader must have been ready before anything but accounts was written. */
export function judge({ kind, journal }: ReaderPlan, truth: Truth, sellerId: number): Verdict {
  const asSeenBy = (stored: readonly Stored[]): Received[] =>
    stored.flatMap((one) => {
      if (kind === 'seller events' && one.owner !== sellerId) return []
      if (!kind.endsWith('broker')) {
        const data = kind === 'seller events' ? changeBody(one).data : JSON.parse(one.data)
        return { op: one.op, key: `${one.kind} ${one.key}`, data }
      }
      if (!['client', 'item', 'order'].includes(one.kind)) return []
      const { topic, payload } = messageOf(one, 2)
      const { op, key, data } = JSON.parse(payload)
      return { op, key: `${topic} ${key}`, data }
    })
  const entries = entriesOf(journal)
  const [copy, expected] = [copyFrom(entries), copyFrom(asSeenBy(truth.rows))]
  const keys = new Set([...copy.keys(), ...expected.keys()])
  const got = entries.flatMap((entry) => ('op' in entry ? JSON.stringify(entry) : []))
  const distinct = new Set(got)
  return {
    messages: got.length,
    rows: copy.size,
    differing: [...keys].filter((key) => !isDeepStrictEqual(copy.get(key), expected.get(key))),
    missed: asSeenBy(truth.changes).filter((one) => !distinct.has(JSON.stringify(one))).length,
  }
}
