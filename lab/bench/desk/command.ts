/**
 * `./agora bench desk`: how long a search among a seller's items takes, in a marketplace with many
 * and in one with few. They are measured in turns.
 */
import { Command } from 'commander'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { ItemsQuery } from '../../../seller/api/items.ts'
import { basePortOption, benchmark, type Report, type Scope } from '../benchmark.ts'
import { positive, say } from '../command-line.ts'
import type { NewCluster } from '../marketplace/cluster.ts'
import { portsApart } from '../marketplace/turns.ts'
import { newSmallestCluster, type Probe, timeInTurns } from '../marketplace/two-sizes.ts'
import { machineLine, table } from '../report.ts'

type Flags = Readonly<Record<'items' | 'beside' | 'calls' | 'repeat' | 'basePort', number>>

/** As in the desk. */
const PAGE_ROWS = 50
/** With fewer, a common word would not fill a page. */
const ITEMS_MIN = 500

const skuOf = (number: number): string => `SKU-${String(number).padStart(6, '0')}`
const barcodeOf = (number: number): string => String(4_000_000_000_000 + 7_919 * number)

/** The first item is the oldest, where a walk from the newest finds it last. */
function itemOf(number: number, currency: string) {
  const item = generatedItem(number, currency)
  const name = number === 0 ? 'Zinnia seeds' : item.name
  return { ...item, name, sku: skuOf(number), barcode: barcodeOf(number) }
}

type Search = {
  readonly title: string
  readonly query: ItemsQuery
  /** The same on both sides, so that neither is timed with a shorter answer. */
  readonly rows: number
  readonly followsEdit?: true
}

const searches: readonly Search[] = [
  { title: 'an SKU', query: { search: skuOf(0) }, rows: 1 },
  { title: 'a barcode', query: { search: barcodeOf(0) }, rows: 1 },
  { title: 'a rare word', query: { search: 'zinnia' }, rows: 1 },
  { title: 'a rare word, by price', query: { search: 'zinnia', sort: 'priceAsc' }, rows: 1 },
  { title: 'a rare word, after an edit', query: { search: 'zinnia' }, rows: 1, followsEdit: true },
  { title: 'a common word', query: { search: 'black' }, rows: PAGE_ROWS },
  { title: 'a common word, by name', query: { search: 'black', sort: 'nameAsc' }, rows: PAGE_ROWS },
  { title: 'one letter', query: { search: 'b' }, rows: PAGE_ROWS },
  { title: 'no match', query: { search: 'quokka' }, rows: 0 },
  { title: 'two common words, no match', query: { search: 'black white' }, rows: 0 },
  { title: 'a common word, no draft', query: { search: 'black', availability: 'draft' }, rows: 0 },
  { title: 'all, by stock', query: { sort: 'stockAsc' }, rows: PAGE_ROWS },
]

export function deskBench(): Command {
  const command = new Command('desk')
    .description("measure a seller's searches, among many items and among few")
    .option('--items <n>', 'items of the seller', positive, 20_000)
    .option('--beside <n>', 'items of the seller in the other marketplace', positive, 500)
    .option('--calls <n>', 'how often each search is made in a run; reports medians', positive, 30)
    .option('--repeat <n>', 'runs in each marketplace', positive, 9)
    .addOption(basePortOption('the first cluster'))
  return benchmark(compare, command)
}

type Side = {
  readonly cluster: NewCluster
  readonly seller: SellerClient
  readonly firstId: string
  /** It builds the index. */
  readonly firstSearchMs: number
}

/** Leaves the marketplace paused. */
async function openSide(items: number, basePort: number, scope: Scope): Promise<Side> {
  say(`Starting a marketplace with ${items} items ...`)
  const cluster = newSmallestCluster(scope)
  const { sellers, ca, currency } = await cluster.start(basePort)
  const seller = createSellerClient({ servers: sellers, ca, signal: () => scope.signal })
  scope.stops.add(() => seller.close())
  await signUp(seller, 'bench')
  const { item } = await seller.createItem(itemOf(0, currency))
  for (let first = 1; first < items; first += batchLimits.items) {
    const length = Math.min(batchLimits.items, items - first)
    const batch = Array.from({ length }, (_, place) => itemOf(first + place, currency))
    const refused = (await seller.createItems(batch)).find(({ status }) => status !== 'created')
    if (refused) throw new Error(`An item was not put up: ${JSON.stringify(refused)}`)
  }
  const startedAtMs = performance.now()
  await seller.listItems({ search: 'zinnia' })
  const firstSearchMs = performance.now() - startedAtMs
  await cluster.pause()
  return { cluster, seller, firstId: item.id, firstSearchMs }
}

function probeOf({ title, query, rows, followsEdit }: Search): Probe<Side> {
  return {
    title,
    async time({ seller, firstId }) {
      if (followsEdit) await seller.changeUnits(firstId, 1)
      const startedAtMs = performance.now()
      const { items } = await seller.listItems({ ...query, limit: PAGE_ROWS })
      if (items.length !== rows) throw new Error(`"${title}" has found ${items.length} items.`)
      return performance.now() - startedAtMs
    },
  }
}

async function compare(flags: Flags, scope: Scope): Promise<Report> {
  const { items, beside, basePort } = flags
  if (Math.min(items, beside) < ITEMS_MIN) throw new Error(`It takes at least ${ITEMS_MIN} items.`)
  const sides = [
    await openSide(items, basePort, scope),
    await openSide(beside, basePort + portsApart, scope),
  ] as const
  const rows = await timeInTurns(sides, searches.map(probeOf), flags)
  const first = [
    'the first search, once',
    ...sides.map((side) => side.firstSearchMs.toFixed(0)),
    '',
  ]
  const header = ['median, ms', `${items} items`, `${beside} items`, 'ratio']
  return { paragraphs: [machineLine(), table(header, [...rows, first])] }
}
