/** `./agora bench search`: the search index alone, beside other engines. They take turns. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Command } from 'commander'
import type { Client } from 'pg'
import { seededRandom } from '../../../common/random.ts'
import type { IndexedItem } from '../../../db-products/search/index/segment.ts'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import { searches } from '../marketplace/mixes.ts'
import { machineLine, median, table } from '../report.ts'
import { engines, type Find } from '../features/engines.ts'
import { measureRelevance, readLabels } from '../relevance.ts'

type SearchFlags = {
  readonly items: number
  readonly repeat: number
  readonly labels?: string
  readonly labelsMin: number
}

export function searchBench(): Command {
  const command = new Command('search')
    .description("measure the search index alone, beside PostgreSQL's text search and SQLite")
    .option('--items <n>', 'how many generated items to search', positive, 200_000)
    .option('--repeat <n>', 'searches of each kind; reports medians', positive, 25)
    .option('--labels <file>', 'measure the order of results instead, by a CSV file of judgements')
    .option('--labels-min <n>', 'ask only the queries that have so many labels', positive, 1)
  return benchmark(measure, command)
}

async function measure(flags: SearchFlags, scope: Scope): Promise<Report> {
  if (flags.labels === undefined) return await compare(flags, scope)
  return await measureRelevance(readLabels(flags.labels), flags.labelsMin, scope.signal)
}

async function newPostgres({ stops }: Scope): Promise<Client> {
  const dataDir = mkdtempSync(join(tmpdir(), 'agora-bench-'))
  stops.add(() => rmSync(dataDir, { recursive: true }))
  stops.add(() => removePostgresData(dataDir))
  const postgres = await startPostgres({ dataDir, runtimeName: 'search' })
  stops.add(() => postgres.stop())
  return await postgres.connect('search')
}

async function compare(flags: SearchFlags, scope: Scope): Promise<Report> {
  const { signal } = scope
  const postgres = await newPostgres(scope)
  const items = Array.from({ length: flags.items }, (_, number) => itemOf(number))
  const finds: Find[] = []
  for (const [name, build] of Object.entries(engines)) {
    signal.throwIfAborted()
    say(`${name}: reading ${flags.items} items ...`)
    finds.push(await build(items, postgres))
  }
  const rows: string[][] = []
  const random = seededRandom(1)
  for (const [kind, draw] of searches) {
    say(`Searching: ${kind} ...`)
    const sides = finds.map((find) => ({ find, tookMs: [] as number[], found: [] as number[] }))
    for (let round = 0; round < flags.repeat; round += 1) {
      signal.throwIfAborted()
      const { keywords = [], ...filters } = draw(random)
      for (const { find, tookMs, found } of sides) {
        const startedAtMs = performance.now()
        found.push(await find(keywords, filters))
        tookMs.push(performance.now() - startedAtMs)
      }
    }
    const cells = sides.map(({ tookMs, found }) =>
      median(found) > 0 ? median(tookMs).toFixed(1) : 'finds nothing',
    )
    rows.push([kind, ...cells])
  }
  return { paragraphs: [machineLine(), table(['median, ms', ...Object.keys(engines)], rows)] }
}

function itemOf(number: number): IndexedItem {
  const { price, keywords = [], name, category, condition, quantity } = generatedItem(number, 'USD')
  return {
    serial: number + 1,
    seller_id: number % 10,
    name,
    keywords,
    details: null,
    listing: null,
    current_category: category,
    condition,
    price: price.amount,
    quantity,
    up: 0,
    down: 0,
  }
}
