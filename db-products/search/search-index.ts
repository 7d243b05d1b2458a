/**
 * The search index: the terms of each item, and the vocabulary of all words. It follows from the
 * rows of `state.items`, so it is not part of the replicated state: each replica makes its own. An
 * item never changes its name or keywords, and never goes away, so its entry stays valid for ever.
 */
import { defineTable, type TableSession } from '../../platform/postgres/tables/tables.ts'
import type { ItemRow } from '../tables.ts'
import { termsOfItem, termsVersion, wordsOfItem } from './terms.ts'

const indexedItems = defineTable<{ serial: number; terms: readonly string[] }>()({
  name: 'search.items',
  key: ['serial'],
  columns: { serial: 'bigint', terms: 'jsonb' },
  isReadOnce: true,
})

/** A table of nothing but keys: a word that is there already stays as it is. */
const words = defineTable<{ word: string }>()({
  name: 'search.words',
  key: ['word'],
  columns: { word: 'text' },
  isReadOnce: true,
})

const version = defineTable<{ one: boolean; version: number }>()({
  name: 'search.version',
  key: ['one'],
  columns: { one: 'boolean', version: 'integer' },
})

type NamedItem = Pick<ItemRow, 'serial' | 'name' | 'keywords'>

export function indexItem({ serial, name, keywords }: NamedItem, tables: TableSession): void {
  tables.put(indexedItems, { serial, terms: termsOfItem(name, keywords) })
  for (const word of wordsOfItem(name, keywords)) tables.put(words, { word })
}

const itemsAtOnce = 2_000

const missingSql = `
  SELECT serial, name, keywords FROM state.items
  WHERE serial > (SELECT coalesce(max(serial), 0) FROM search.items)
  ORDER BY serial LIMIT ${itemsAtOnce}`

/**
 * Indexes the next items that are missing: all of them after a change of termsVersion, and those of
 * another member's state after that was installed. Resolves with false when none are left.
 */
export async function indexMissing(tables: TableSession): Promise<boolean> {
  const indexed = await tables.get(version, { one: true })
  if (indexed?.version !== termsVersion) {
    await tables.execute('TRUNCATE search.items, search.words')
    tables.put(version, { one: true, version: termsVersion })
  }
  const { rows } = await tables.select(missingSql)
  for (const row of rows as NamedItem[]) indexItem(row, tables)
  return rows.length === itemsAtOnce
}
