import { expect, it } from 'vitest'
import { csvOf } from '../../../common/csv.ts'
import { pick, type Random, seededRandom, shuffled } from '../../../common/random.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import { listingNameOf } from './compare.ts'
import { exported, own, plan, usd } from './testing.ts'

const SHOPS = 60
const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ')

/** What a spreadsheet may write for a cell. `long` is how this one writes long numbers. */
function spoilt(cell: string, long: 'scientific' | 'digits'): string {
  const [, month = 0, day] = /^(\d\d?)[-/](\d\d?)$/.exec(cell) ?? []
  if (months[Number(month) - 1]) return `${Number(day)}-${months[Number(month) - 1]}`
  if (!/^\d+(\.\d+)?$/.test(cell)) return cell
  if (Number(cell) < 1e11) return String(Number(cell))
  if (long === 'scientific') return Number(cell).toExponential(5).toUpperCase()
  const digits = cell.replace(/^0+/, '')
  return digits.slice(0, 15).padEnd(digits.length, '0')
}

/** Its codes are so few that many become equal in a spreadsheet. */
function shopOf(random: Random): OwnItem[] {
  const digits = [...'123456789']
  const codes = (...starts: string[]): string[] =>
    shuffled(
      starts.flatMap((start) => digits.map((digit) => start + digit)),
      random,
    )
  const skus = codes('52', '0052', '052', '590123412345', '7300123456789016', '3-', 'MUG-')
  const barcodes = codes('01234567890', '400638133393', '0000123')
  const handles = codes('8', '008', 'pot-', 'pan-', 'cup-', '710000000000')
  const names = ['007', '1.50', '10-12', 'Vase', 'Bowl', 'Cup', 'Jug', 'Pot 1', 'Pot 2']
  const items: OwnItem[] = []
  for (const name of shuffled(names, random).slice(0, 6)) {
    const sizes = shuffled(['S', 'M', '10-12', '1/2', '1.50', '07'], random)
    const handle = handles.pop() ?? ''
    for (const size of pick([[undefined], sizes.slice(0, 3)], random)) {
      const serial = items.length + 1
      const listing = size && {
        listing: { id: handle, name },
        options: [{ name: 'Size', value: size }],
      }
      items.push(
        own(serial, size ? `${name}, ${size}` : name, {
          handle,
          ...listing,
          ...pick([{}, { sku: skus.pop() }, { sku: skus.pop() }], random),
          ...pick([{}, { barcode: barcodes.pop() }], random),
          price: usd(1_200 + serial),
        }),
      )
    }
  }
  return items
}

/** It keeps a table from being empty. */
const spare = own(99, 'Spare', { sku: 'SPARE' })

const priceOf = ({ price }: OwnItem): string => (price.amount / 100).toFixed(2)
const sizeOf = ({ options }: OwnItem): string => options?.[0]?.value ?? ''

/** A list cannot tell `520` from `00520` without names, unless it has the rows of both. */
const files: Record<string, (all: OwnItem[], some: OwnItem[]) => string> = {
  'an export': (_, some) => exported(some),
  'a table of variants': (_, some) =>
    csvOf([
      ['handle', 'name', 'size', 'sku', 'barcode', 'price'],
      ...some.map((one) => [
        one.handle ?? '',
        listingNameOf(one),
        sizeOf(one),
        one.sku ?? '',
        one.barcode ?? '',
        priceOf(one),
      ]),
    ]),
  'a table of single items': (_, some) =>
    csvOf([
      ['name', 'sku', 'barcode', 'price'],
      ...some
        .filter(({ options }) => !options)
        .map((one) => [one.name, one.sku ?? '', one.barcode ?? '', priceOf(one)]),
      ['Spare', 'SPARE', '', '12.00'],
    ]),
  'a list of SKUs': (all) =>
    csvOf([['sku', 'price'], ...all.flatMap((one) => (one.sku ? [[one.sku, priceOf(one)]] : []))]),
  'a list of barcodes': (all) =>
    csvOf([
      ['barcode', 'price'],
      ...all.flatMap((one) => (one.barcode ? [[one.barcode, priceOf(one)]] : [])),
    ]),
}

it.each(Object.entries(files))(
  'after a spreadsheet, %s changes only prices, and each of the right item',
  async (_, fileOf) => {
    let [changed, refused] = [0, 0]
    for (let seed = 1; seed <= SHOPS; seed += 1) {
      const random = seededRandom(seed)
      const all = shopOf(random)
      const some = all.filter(() => pick([true, true, true, false], random))
      const long = pick(['scientific', 'digits'] as const, random)
      const text = fileOf(all, some).replace(/[^,\r\n]+/g, (cell) =>
        spoilt(cell.replace(/^'/, ''), long),
      )
      const shop = [...all.map((one) => ({ ...one, price: usd(1_200) })), spare]
      const { added, changes, problems } = await plan(text, shop)
      const right = changes.map(({ id }) => ({
        id,
        price: all.find((one) => one.id === id)?.price,
      }))
      expect({ added, changes }, `seed ${seed}:\n${text}`).toEqual({ added: [], changes: right })
      changed += changes.length
      refused += problems.length
    }
    // A row that only a spoilt value could match is refused, and most values here are spoilt.
    expect(changed).toBeGreaterThan(refused / 3)
  },
)

it.each(Object.entries(files))(
  'without a spreadsheet, %s of all items is taken whole',
  async (_, fileOf) => {
    for (let seed = 1; seed <= SHOPS; seed += 1) {
      const all = shopOf(seededRandom(seed))
      const { added, changes, problems } = await plan(fileOf(all, all), [...all, spare])
      expect({ added, changes, problems }, `seed ${seed}`).toEqual({
        added: [],
        changes: [],
        problems: [],
      })
    }
  },
)
