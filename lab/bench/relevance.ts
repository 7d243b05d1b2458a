/**
 * `./agora bench relevance`: how well the search orders products that people have judged. The
 * measure is nDCG@10 (Järvelin and Kekäläinen, 2002), where 1 is the best possible order.
 */
import { isUtf8 } from 'node:buffer'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Command } from 'commander'
import { parse } from 'csv-parse/sync'
import { messageOf } from '../../common/errors.ts'
import { seededRandom, shuffled } from '../../common/random.ts'
import { type Phrase, phraseOf } from '../../db-products/search/index/phrase.ts'
import { serialOf } from '../../db-products/search/ranking.ts'
import { SearchIndex } from '../../db-products/search/index/search-index.ts'
import { spellerFor, termsAskedFor } from '../../db-products/search/terms.ts'
import { RefusedFile, readBytes } from '../../platform/text-file.ts'
import { benchmark, type Report, type Scope } from './benchmark.ts'
import { positive } from './command-line.ts'
import { sum, table } from './report.ts'

export type Label = {
  readonly query: string
  /** Tells products apart. */
  readonly product: string
  readonly name: string
  readonly description: string
  /** The relevance less 1, so that an irrelevant product gains nothing. */
  readonly gain: number
}

const fileMaxBytes = 256 * 2 ** 20
const depth = 10

type Flags = { readonly labels: string; readonly labelsMin: number }

export function relevanceBench(): Command {
  const command = new Command('relevance')
    .description('measure how well the search orders its results')
    .requiredOption('--labels <file>', 'a CSV file of queries, products and their relevance')
    .option('--labels-min <n>', 'ask only the queries that have so many labels', positive, 1)
  const measure = ({ labels, labelsMin }: Flags, { signal }: Scope): Promise<Report> =>
    measureRelevance(readLabels(labels), labelsMin, signal)
  return benchmark(measure, command)
}

/** Reads the columns of CrowdFlower's and of Home Depot's train.csv. Throws RefusedFile. */
export function readLabels(path: string): Label[] {
  const bytes = readBytes(path, fileMaxBytes)
  let rows: Record<string, string | undefined>[]
  try {
    rows = parse(bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1'), { columns: true, bom: true })
  } catch (error) {
    throw new RefusedFile(`${path} is not CSV: ${messageOf(error)}`)
  }
  return rows.map((row, number) => {
    const { product_title: name, product_description: description = '' } = row
    const query = row.query ?? row.search_term
    const gain = Number(row.relevance ?? row.median_relevance) - 1
    if (query && name && Number.isFinite(gain) && gain >= 0)
      return { query, product: row.product_uid ?? name, name, description, gain }
    throw new RefusedFile(
      `Row ${number + 1} of ${path} needs a query, a product_title, and a relevance of 1 or more.`,
    )
  })
}

/** All products are in one index. Only queries with `labelsMin` labels or more are asked. */
export async function measureRelevance(
  labels: readonly Label[],
  labelsMin: number,
  signal: AbortSignal,
): Promise<Report> {
  const queries = [...Map.groupBy(labels, ({ query }) => query)].filter(
    ([, own]) => own.length >= labelsMin && own.some(({ gain }) => gain > 0),
  )
  if (queries.length === 0)
    throw new Error(`No query has a relevant product and ${labelsMin} or more labels.`)
  const distinct = new Map(labels.map((one) => [one.product, one]))
  // Age breaks ties, so the order of the file must not say anything.
  const products = shuffled([...distinct.values()], seededRandom(1))
  const index = indexOf(products)
  const whole: number[] = []
  const byWords: number[] = []
  for (const [query, own] of queries) {
    await nextTurn()
    signal.throwIfAborted()
    const gains = new Map(own.map(({ product, gain }) => [product, gain]))
    const ideal = discounted([...gains.values()].sort((a, b) => b - a))
    const terms = termsAskedFor([query]).sort()
    const speller = spellerFor([query])
    const quality = (phrase: Phrase | null): number => {
      const asked = { filters: {}, sort: 'best', after: undefined, count: depth, phrase } as const
      const found = index
        .find(terms, { ...asked, speller })
        .ranks.map((rank) => products[serialOf(rank) - 1])
      return discounted(found.map((one) => gains.get(one?.product ?? '') ?? 0)) / ideal || 0
    }
    whole.push(quality(phraseOf([query], terms)))
    byWords.push(quality(null))
  }
  const means = [whole, byWords].map((values) => (sum(values) / values.length).toFixed(3))
  const header = ['queries', 'products', 'nDCG@10', 'without the wording of names']
  return { paragraphs: [table(header, [[`${queries.length}`, `${products.length}`, ...means]])] }
}

function discounted(gains: readonly number[]): number {
  return sum(gains.slice(0, depth).map((gain, place) => gain / Math.log2(place + 2)))
}

function indexOf(products: readonly Label[]): SearchIndex {
  const index = new SearchIndex()
  const offer = { current_category: 0, condition: 'new', price: 1, quantity: 1 } as const
  for (const [place, { name, description }] of products.entries()) {
    const texts = { name, keywords: [], details: { description }, listing: null }
    index.add({ serial: place + 1, seller_id: place % 10, ...texts, ...offer, up: 0, down: 0 })
  }
  return index
}
