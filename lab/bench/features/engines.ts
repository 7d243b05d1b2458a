/**
 * Agora's search index, and what it could have been built on. Each finds the best 20 items that have
 * any of the words. The others are used in the plain way that their manuals show.
 */
import { DatabaseSync } from 'node:sqlite'
import type { Client } from 'pg'
import { SearchIndex } from '../../../db-products/search/index/search-index.ts'
import type { Filters, IndexedItem } from '../../../db-products/search/index/segment.ts'

/** Resolves with the number of items on the first page. */
export type Find = (words: readonly string[], filters: Filters) => Promise<number>
type Build = (items: readonly IndexedItem[], postgres: Client) => Promise<Find>

export const engines: Readonly<Record<string, Build>> = {
  Agora: ownIndex,
  "PostgreSQL's text search": textSearch,
  'the same, with trigrams on the vocabulary': textSearchWithVocabulary,
  'SQLite FTS5, in memory': embedded,
}

const pageSize = 20
const rowsAtOnce = 20_000

const textOf = ({ name, keywords }: IndexedItem): string => [name, ...keywords].join(' ')

function where({ category, condition, maxPrice }: Filters): string {
  return [
    'quantity > 0',
    ...(category === undefined ? [] : [`category = ${category}`]),
    ...(condition === undefined ? [] : [`condition = '${condition}'`]),
    ...(maxPrice === undefined ? [] : [`price <= ${maxPrice}`]),
  ].join(' AND ')
}

async function ownIndex(items: readonly IndexedItem[]): Promise<Find> {
  const index = new SearchIndex()
  for (const item of items) index.add(item)
  return async (words, filters) =>
    index.find(words, { filters, sort: 'best', after: undefined, count: pageSize }).ranks.length
}

async function textSearch(items: readonly IndexedItem[], postgres: Client): Promise<Find> {
  const columns = 'serial int, category int, condition text, price int, quantity int'
  await postgres.query(`CREATE UNLOGGED TABLE items (${columns}, words tsvector)`)
  for (let from = 0; from < items.length; from += rowsAtOnce) {
    const rows = items
      .slice(from, from + rowsAtOnce)
      .map((one) => ({ ...one, category: one.current_category, text: textOf(one) }))
    await postgres.query(
      `INSERT INTO items SELECT serial, category, condition, price, quantity, to_tsvector(text)
       FROM json_to_recordset($1) AS given (${columns}, text text)`,
      [JSON.stringify(rows)],
    )
  }
  await postgres.query('CREATE INDEX ON items USING gin (words); ANALYZE items')
  return (words, filters) => selectBest(postgres, words, filters)
}

async function selectBest(postgres: Client, words: readonly string[], filters: Filters) {
  const { rows } = await postgres.query(
    `SELECT serial FROM items WHERE words @@ $1::tsquery AND ${where(filters)}
     ORDER BY ts_rank(words, $1::tsquery) DESC, serial DESC LIMIT ${pageSize}`,
    [words.join(' | ')],
  )
  return rows.length
}

/** Uses the table of textSearch(). Each word is replaced by the most similar one that items have. */
async function textSearchWithVocabulary(_items: unknown, postgres: Client): Promise<Find> {
  await postgres.query(`
    CREATE EXTENSION pg_trgm;
    CREATE TABLE vocabulary AS SELECT word FROM ts_stat('SELECT words FROM items');
    CREATE INDEX ON vocabulary USING gin (word gin_trgm_ops); ANALYZE vocabulary`)
  return async (words, filters) => {
    const { rows } = await postgres.query<{ word: string }>(
      `SELECT word FROM unnest($1::text[]) AS asked,
       LATERAL (SELECT word FROM vocabulary WHERE word % asked ORDER BY word <-> asked LIMIT 1) AS best`,
      [words],
    )
    return await selectBest(
      postgres,
      rows.map(({ word }) => word),
      filters,
    )
  }
}

async function embedded(items: readonly IndexedItem[]): Promise<Find> {
  const database = new DatabaseSync(':memory:')
  database.exec(`BEGIN; CREATE VIRTUAL TABLE items USING fts5
    (text, category UNINDEXED, condition UNINDEXED, price UNINDEXED, quantity UNINDEXED)`)
  const insert = database.prepare('INSERT INTO items VALUES (?, ?, ?, ?, ?)')
  for (const one of items)
    insert.run(textOf(one), one.current_category, one.condition, one.price, one.quantity)
  database.exec('COMMIT')
  return async (words, filters) =>
    database
      .prepare(`SELECT rowid FROM items(?) WHERE ${where(filters)} ORDER BY rank LIMIT ${pageSize}`)
      .all(words.join(' OR ')).length
}
