/** Recognises the layout of a header, and gives each of its columns a field. */
import { detailNames, detailRules } from '../../../../common/item-details.ts'
import type { Field, MappableField, ReadOptions } from '../catalogue.ts'
import { isOurs } from '../values/currency.ts'
import {
  finderOf,
  type Heading,
  headingOf,
  isSameName,
  type Key,
  keysOf,
  labelsOf,
} from './headings.ts'
import { hostedShops } from './hosted-shops.ts'
import type { ColumnName, Layout } from './layout.ts'
import { platforms } from './platforms.ts'
import { ownLayout, tableLayout } from './tables.ts'
import { tills } from './tills.ts'

/** A column that is read. */
export type Source = Heading & {
  readonly field: Field
  /** For a `status`: the values of rows that are not for sale, if not the usual words. */
  readonly leftOutIf?: RegExp | undefined
  /** For a `price`: it is in minor units. */
  readonly isInCents?: boolean
  /** What gave it its field. Among those with a `usual` name, doubts/columns.ts chooses. */
  readonly origin: 'map' | 'platform' | 'usual'
}

export type Header = {
  readonly layout: Layout
  /** As the file has them. */
  readonly cells: readonly string[]
  /** Not empty, and all different. */
  readonly names: readonly string[]
  /** For each field, the best first. */
  readonly sources: readonly Source[]
  /** Columns without a field that no `map` ignores. */
  readonly unread: readonly Heading[]
  readonly missing: readonly MappableField[]
}

type HeaderOptions = Pick<ReadOptions, 'map' | 'currency'>
type Wanted = { readonly field: Field; readonly key: Key; readonly leftOutIf?: RegExp | undefined }

const neededFields = ['name', 'price'] as const
/** In an export, a column with a usual name gives these, unless the layout names another. */
const mainFields: readonly Field[] = [
  ...neededFields,
  'currency',
  'quantity',
  'category',
  'keywords',
  'condition',
  'sku',
]
/** All of their columns count. */
export const listFields: readonly Field[] = [
  'pictures',
  'variant pictures',
  'option',
  'option name',
  'option value',
  'status',
]

export function headerOf(row: readonly string[], options: HeaderOptions): Header {
  const cells = row.map((cell) => cell.trim())
  const names = labelsOf(cells)
  const headings = names.map(headingOf)
  const layout = layoutOf(headings)
  const { mapped, free } = applyMap(headings, options.map)
  const isMapped = (field: Field) =>
    mapped.some((one) => withoutUnit(one.field) === withoutUnit(field))
  // Who maps the price of a table has chosen among its prices.
  const overriddenBy = (field: Field) =>
    field === 'regular price' && layout === tableLayout ? 'price' : field
  const found = withUsualColumns(free, layout).filter(
    ({ field }) => listFields.includes(field) || !isMapped(overriddenBy(field)),
  )
  const inCurrency = withPricesIn(options.currency, found)
  const chosen = layout === tableLayout ? bestOfEach(inCurrency) : inCurrency
  const sources = [...mapped, ...chosen].map(
    (source): Source =>
      source.field === 'price in cents' ? { ...source, field: 'price', isInCents: true } : source,
  )
  const missing = neededFields.filter((field) => !sources.some((one) => one.field === field))
  return { layout, cells, names, sources, unread: without(sources, free), missing }
}

const withoutUnit = (field: Field): Field => (field === 'price in cents' ? 'price' : field)

function without(sources: readonly Heading[], headings: readonly Heading[]): Heading[] {
  const taken = new Set(sources.map(({ place }) => place))
  return headings.filter(({ place }) => !taken.has(place))
}

function layoutOf(headings: readonly Heading[]): Layout {
  const finders = [finderOf(headings, 'exact'), finderOf(headings, 'loose')]
  const has = (keys: readonly Key[]) => keys.some((key) => finders.some((find) => find(key)[0]))
  return signKeys.find(({ signs }) => signs.some((all) => all.every(has)))?.layout ?? tableLayout
}

const signKeys = [ownLayout, ...platforms, ...hostedShops, ...tills].map((layout) => ({
  layout,
  signs: layout.signs.map((all) => all.map(keysOf)),
}))

/** `free`: the columns without an answer. */
function applyMap(headings: readonly Heading[], map: ReadOptions['map']) {
  const entries = Object.entries(map ?? {})
  const mapped: Source[] = []
  const free: Heading[] = []
  for (const heading of headings) {
    const field = entries.find(([name]) => isSameName(name, heading.name))?.[1]
    if (field === undefined) free.push(heading)
    else if (field !== null) mapped.push({ ...heading, field, origin: 'map' })
  }
  return { mapped, free }
}

const wantedByLayout = new Map<Layout, readonly Wanted[]>()

function wantedBy(layout: Layout): readonly Wanted[] {
  const known = wantedByLayout.get(layout)
  if (known !== undefined) return known
  const ofDetails = detailNames.map((name) => [name, [name, ...detailRules[name].columns]] as const)
  const ofLayout = Object.entries(layout.columns) as [Field, readonly ColumnName[]][]
  // A platform knows its columns best. In a table, `long description` beats `short description`.
  const lists = layout === tableLayout ? [...ofDetails, ...ofLayout] : [...ofLayout, ...ofDetails]
  const spellings = (field: Field, name: ColumnName, leftOutIf?: RegExp): Wanted[] =>
    keysOf(name).map((key) => ({ field, key, leftOutIf }))
  const wanted = [
    ...lists.flatMap(([field, names]) => names.map((name) => spellings(field, name))),
    ...Object.entries(layout.leftOutIf ?? {}).map(([name, is]) => spellings('status', name, is)),
  ].flat()
  wantedByLayout.set(layout, wanted)
  return wanted
}

/** `Price` comes before `Price (old)`, which is taken only where nothing fits better. */
function findSources(headings: readonly Heading[], layout: Layout): Source[] {
  const sources = new Map<string, Source>()
  const origin = layout === tableLayout || layout.hasLocations ? 'usual' : 'platform'
  for (const how of ['exact', 'loose'] as const) {
    const find = finderOf(without([...sources.values()], headings), how)
    for (const { field, key, leftOutIf } of wantedBy(layout)) {
      for (const heading of find(key)) {
        const id = `${heading.place} ${field}`
        const hasRemark = how === 'loose' && !heading.currency
        if (!sources.has(id)) sources.set(id, { ...heading, hasRemark, field, leftOutIf, origin })
      }
    }
  }
  return [...sources.values()]
}

/** Where a platform's own columns give no value, the usual names count. */
function withUsualColumns(headings: readonly Heading[], layout: Layout) {
  const found = findSources(headings, layout)
  if (layout === tableLayout) return found
  const isLacking = ({ field }: Source) =>
    mainFields.includes(field) && !found.some((one) => one.field === field)
  // A platform's `Unit price` is that of a kilo, and its `Sale price` does not last.
  const isMisleading = ({ loose }: Source) => loose === 'unitprice' || loose === 'saleprice'
  const usual = findSources(without(found, headings), tableLayout)
  return [...found, ...bestOfEach(usual.filter((one) => isLacking(one) && !isMisleading(one)))]
}

/** Of prices in several currencies, only those in ours count. */
function withPricesIn(currency: string, sources: readonly Source[]): readonly Source[] {
  const isPrice = ({ field }: Source) => field === 'price'
  const isForeign = (one: Source) => one.currency !== undefined && !isOurs(one.currency, currency)
  const hasOurs = sources.some((one) => isPrice(one) && !isForeign(one))
  return hasOurs ? sources.filter((one) => !(isPrice(one) && isForeign(one))) : sources
}

/** All prices and quantities stay, because their values decide among them. */
function bestOfEach(sources: readonly Source[]): Source[] {
  const staying: readonly Field[] = [...listFields, 'price', 'price in cents', 'quantity']
  return sources.filter(
    ({ field }, at) =>
      staying.includes(field) || sources.findIndex((one) => one.field === field) === at,
  )
}
