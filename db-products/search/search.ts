/**
 * Search, the most frequent call. It finds only items with units for sale. An item is found if it
 * has one of the terms, or another form of it (`shoes` for `shoe`). For a term that no item has, it
 * is found if it has a word that resembles it: pg_trgm's word similarity is at least 0.4, or 0.5
 * for a short word. So typing errors are forgiven, and right words do not bring unrelated items.
 * Words of three letters resemble too many others: `bed` and `beeswax` are at 0.5. Words are
 * compared with the vocabulary, not with every item.
 *
 * The order is: terms that the item has, then the sum of the similarities in hundredths, then votes
 * up minus down, then newest first. A cursor holds these values.
 */
import type { Pool } from 'pg'
import { cutPage } from '../../platform/postgres/tables/committed-rows.ts'
import type { ItemView } from '../apply/outcomes.ts'
import { encodeCursor } from '../cursor.ts'
import type { Search } from '../read-requests.ts'
import { items } from '../tables.ts'

/**
 * Settings of the read connections. The operator %>, which uses the index, reads the threshold.
 * Comparing words costs far more than the planner assumes. Without the next two settings it would
 * compare every word of the vocabulary. The timeout keeps a slow search from holding up others:
 * with 100,000 items, searches take up to 1.3 s of processor time, and usual ones 0.1 s.
 */
export const readSettings = {
  'pg_trgm.word_similarity_threshold': '0.4',
  enable_seqscan: 'off',
  random_page_cost: '1.1',
  statement_timeout: '1s',
} as const

const internalColumns: ReadonlySet<string> = new Set<
  Exclude<keyof typeof items.columns, keyof ItemView>
>(['held'])

/** The columns of an ItemView: `items.serial, items.category, …` */
export const itemColumns = Object.keys(items.columns)
  .filter((column) => !internalColumns.has(column))
  .map((column) => `items.${column}`)
  .join(', ')

export type ItemPage = {
  readonly items: readonly ItemView[]
  /** Empty on the last page. */
  readonly nextCursor: string
}

type Found = ItemView & { readonly matches: number; readonly similarity: number }

export async function searchItems(pool: Pool, search: Search): Promise<ItemPage> {
  const { filters, limit } = search
  const byRank = filters.terms !== undefined
  const { rows } = await pool.query<Found>(byRank ? rankedQuery(search) : newestQuery(search))
  const { page, last } = cutPage(rows, limit)
  if (last === undefined) return { items: page, nextCursor: '' }
  const { matches, similarity, up, down, serial } = last
  const position = byRank ? [matches, similarity, up - down, serial] : [serial]
  return { items: page, nextCursor: encodeCursor(filters, position) }
}

/** Named after its shape, so that each connection parses and plans each shape once. */
type Statement = { readonly name: string; readonly text: string; readonly values: unknown[] }

function newestQuery({ filters, after, limit }: Search): Statement {
  const parts = new Conditions(filters)
  if (after !== undefined) parts.add('after', 'serial < ?', after[0])
  const text = `
    SELECT ${itemColumns} FROM state.items
    WHERE ${parts.sql}
    ORDER BY serial DESC LIMIT ${parts.value(limit + 1)}`
  return { name: `newest ${parts.shape}`, text, values: parts.values }
}

/** Shorter words resemble many others. */
const longWordMin = 6
/** How many similar words of the vocabulary stand for a term. */
const similarWordsMax = 20
/**
 * How many words that resemble a term are compared with it: the oldest. A seller can add as many as
 * there are letters to add, and would make the search for a usual word too slow for everybody.
 */
const comparedWordsMax = 5_000

/** Whether one word is the English plural of the other: `boxes`, `batteries`, `knives`. */
function isPlural(plural: string, singular: string): string {
  return `(${plural} IN (${singular} || 's', ${singular} || 'es')
    OR ${plural} = regexp_replace(${singular}, 'y$', 'ies')
    OR ${plural} = regexp_replace(${singular}, 'fe?$', 'ves'))`
}

/** An item gets, for each term, the similarity of its best word: 100 if it has the term itself. */
function rankedQuery({ filters, after, limit }: Search): Statement {
  const parts = new Conditions(filters)
  const terms = parts.value(filters.terms)
  const places = after?.map((value) => `${parts.value(value)}::bigint`)
  const text = `
    WITH asked AS (
      SELECT term, NOT EXISTS (SELECT FROM search.words WHERE word = term) AS is_unknown
      FROM unnest(${terms}::text[]) AS asked(term)
    ),
    wanted AS (
      SELECT term, term AS word, 100 AS similarity, 1 AS matches FROM asked
      UNION ALL
      SELECT term, word, similarity, 0 FROM asked CROSS JOIN LATERAL (
        SELECT word, (public.word_similarity(term, word) * 100)::integer AS similarity
        FROM (
          SELECT word FROM search.words
          WHERE length(term) > 2 AND word OPERATOR(public.%>) term AND word <> term
          LIMIT ${comparedWordsMax}
        ) AS resembling
        WHERE (is_unknown AND length(term) > 3 OR starts_with(word, term)
            OR ${isPlural('term', 'word')} OR ${isPlural('word', 'term')})
          AND (length(term) >= ${longWordMin} OR public.word_similarity(term, word) >= 0.5)
        ORDER BY similarity DESC, word LIMIT ${similarWordsMax}
      ) AS similar_words
    ), found AS (
      SELECT serial, term, max(matches) AS matches, max(similarity) AS similarity
      FROM wanted CROSS JOIN LATERAL (
        SELECT serial FROM search.items WHERE terms ? word
      ) AS having_word
      GROUP BY serial, term
    ), compared AS (
      SELECT serial, sum(matches) AS matches, sum(similarity) AS similarity
      FROM found GROUP BY serial
    ), ranked AS (
      SELECT serial, up - down AS score, matches, similarity
      FROM compared JOIN state.items USING (serial)
      WHERE ${parts.sql}
    ), page AS (
      SELECT * FROM ranked
      ${places ? `WHERE (matches, similarity, score, serial) < (${places.join(', ')})` : ''}
      ORDER BY matches DESC, similarity DESC, score DESC, serial DESC
      LIMIT ${parts.value(limit + 1)}
    )
    SELECT ${itemColumns}, matches, similarity
    FROM page JOIN state.items USING (serial)
    ORDER BY matches DESC, similarity DESC, score DESC, serial DESC`
  const name = `ranked ${places ? 'after ' : ''}${parts.shape}`
  return { name, text, values: parts.values }
}

/**
 * The filters as SQL conditions. Their values are parameters, so there are few different texts.
 */
class Conditions {
  readonly values: unknown[] = []
  readonly #conditions = ['quantity > 0']
  readonly #names: string[] = []

  constructor({ category, condition, minPrice, maxPrice }: Search['filters']) {
    if (category !== undefined) this.add('category', 'category = ?', category)
    if (condition !== undefined) this.add('condition', 'condition = ?', condition)
    if (minPrice !== undefined) this.add('min', 'price >= ?', minPrice)
    if (maxPrice !== undefined) this.add('max', 'price <= ?', maxPrice)
  }

  /** `sql` has one `?`, which stands for the value. */
  add(name: string, sql: string, value: unknown): void {
    this.#names.push(name)
    this.#conditions.push(sql.replace('?', this.value(value)))
  }

  /** Adds a parameter, and returns its name in the statement. */
  value(value: unknown): string {
    return `$${this.values.push(value)}`
  }

  get sql(): string {
    return this.#conditions.join(' AND ')
  }

  get shape(): string {
    return this.#names.join(' ')
  }
}
