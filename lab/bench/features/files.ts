/**
 * `./agora bench catalogue --rows`: how the time to read a file grows with its length. A long file
 * and one of a tenth of its rows take turns. It needs no cluster.
 */
import process from 'node:process'
import { itemLimits, variantName } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { planImport } from '../../../seller/import/plan/plan.ts'
import { readCatalogue } from '../../../seller/import/read/read.ts'
import type { Report } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { formatRatios, machineLine, median, table } from '../report.ts'
import { fileOf, type Shape, shapes } from './file-shapes.ts'

const FACTOR = 10
const options = {
  currency: 'USD',
  currencyDecimals: 2,
  categoryNames: { 0: 'Other', 3: 'Kitchen' },
  limits: itemLimits,
  update: true,
  asks: true,
}

export async function measureReading(
  { rows, repeat }: Readonly<Record<'rows' | 'repeat', number>>,
  signal: AbortSignal,
): Promise<Report> {
  const fewRows = Math.ceil(rows / FACTOR)
  const results: string[][] = []
  for (const shape of shapes) {
    say(`Reading: ${shape.title} ...`)
    const [short, long] = [await readerOf(shape, fewRows), await readerOf(shape, rows)]
    const [shortMs, longMs]: [number[], number[]] = [[], []]
    await processorMs(short, FACTOR)
    await long()
    for (let round = 0; round < repeat; round += 1) {
      signal.throwIfAborted()
      // Both sides read as many rows, so that both pay for collecting their garbage.
      shortMs.push(await processorMs(short, FACTOR))
      longMs.push(await processorMs(long, 1))
    }
    const medians = [shortMs, longMs].map((all) => median(all).toFixed(0))
    results.push([shape.title, ...medians, formatRatios(longMs, shortMs)])
  }
  const header = ['processor ms', `${fewRows} rows`, `${rows} rows`, 'ratio']
  const about = 'A file that follows another is also planned against the items of that one.'
  return { paragraphs: [`${machineLine()}\n${about}`, table(header, results)] }
}

/** Returns the processor time of one run. */
async function processorMs(work: () => Promise<void>, runs: number): Promise<number> {
  const before = process.cpuUsage()
  for (let run = 0; run < runs; run += 1) await work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1_000 / runs
}

/** The reader throws if it skips rows, or does not find the seller's items. That would be quick. */
async function readerOf(shape: Shape, rows: number): Promise<() => Promise<void>> {
  const file = fileOf(shape, rows)
  const own = shape.follows && (await itemsAfter(fileOf(shape.follows, rows)))
  return async () => {
    const read = await readCatalogue(file, options)
    const handled = own
      ? planImport(read, own, options).knownIds.length
      : read.items.length + read.updates.length + read.problems.length
    if (handled !== rows)
      throw new Error(`${shape.title}: ${handled} of ${rows} rows were handled.`)
  }
}

async function itemsAfter(file: File): Promise<OwnItem[]> {
  const { newItems } = planImport(await readCatalogue(file, options), [], options)
  return newItems.map(({ item: { name, handle, options = [], sku, price, quantity } }, at) => ({
    id: `0-${at + 1}`,
    sellerId: 1,
    name: variantName(name, options),
    ...(handle && { handle, options: [...options], listing: { id: handle, name } }),
    ...(sku && { sku }),
    category: 0,
    keywords: [],
    condition: 'new',
    price,
    quantity,
    warehouse: quantity,
    owed: 0,
    countId: String(quantity),
    version: 1,
    feedback: { up: 0, down: 0 },
    createdAt: '2026-01-01T00:00:00.000Z',
  }))
}
