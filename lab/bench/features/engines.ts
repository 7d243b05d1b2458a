/**
 * Agora's search index, and what it could have been built on. Each finds the best 20 items that have
 * any of the words. The others are used in the plain way that their manuals show.
 */
import { DatabaseSync } from 'node:sqlite'
import { join } from 'node:path'
import type { Client } from 'pg'
import { seededRandom } from '../../../common/random.ts'
import { SearchIndex } from '../../../db-products/search/index/search-index.ts'
import type { Filters, IndexedItem } from '../../../db-products/search/index/segment.ts'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { searches } from '../marketplace/mixes.ts'
import { sum } from '../report.ts'
import { type Row, type Side, timed } from './row.ts'

/** Resolves with the number of items on the first page. */
type Find = (words: readonly string[], filters: Filters) => Promise<number>
type Build = (items: readonly IndexedItem[], postgres: Client) => Promise<Find>

const builds: Readonly<Record<string, Build>> = {
  Agora: ownIndex,
  "PostgreSQL's text search": textSearch,
  'PostgreSQL, with trigrams on the vocabulary': textSearchWithVocabulary,
  'SQLite FTS5, in memory': embedded,
}

const correctsSpelling: readonly Build[] = [ownIndex, textSearchWithVocabulary]

const pageSize = 20
const rowsAtOnce = 20_000

/** Each call makes the same ten searches, of which the engine must answer some. */
const searchesPerCall = 10

/** Each engine has ten times as many items as a marketplace of this size. */
export async function engines({ size, folder, scope }: Side): Promise<Row[]> {
  const dataDir = join(folder, 'postgres')
  scope.stops.defer(() => removePostgresData(dataDir))
  const postgres = await startPostgres({ dataDir, runtimeName: `search-${size.items}` })
  scope.stops.defer(() => postgres.stop())
  const client = await postgres.connect('search')
  const items = Array.from({ length: 10 * size.items }, (_, number) => itemOf(number))
  const rows: Row[] = []
  for (const [engine, build] of Object.entries(builds)) {
    scope.signal.throwIfAborted()
    const find = await build(items, client)
    for (const [kind, draw] of searches) {
      if (kind === 'misspelt' && !correctsSpelling.includes(build)) continue
      const random = seededRandom(1)
      const queries = Array.from({ length: searchesPerCall }, () => draw(random))
      const searchAll = async (): Promise<number> => {
        const found: number[] = []
        for (const { keywords = [], ...filters } of queries)
          found.push(await find(keywords, filters))
        return sum(found)
      }
      rows.push(timed(`${engine}: ${searchesPerCall} × ${kind}`, searchAll, (found) => found > 0))
    }
  }
  return rows
}

function itemOf(number: number): IndexedItem {
  const { price, keywords = [], category, ...item } = generatedItem(number, 'USD')
  const texts = { keywords, details: null, listing: null }
  const offer = { seller_id: number % 10, current_category: category, price: price.amount }
  return { ...item, ...texts, ...offer, serial: number + 1, up: 0, down: 0 }
}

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
