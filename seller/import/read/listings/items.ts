/** Turns the products of a table into items that the server accepts. */
import {
  type Option,
  OPTION_LENGTH_MAX,
  OPTIONS_MAX,
  optionsText,
  VARIANTS_MAX,
} from '../../../../common/listings.ts'
import { type CatalogueItem, type ReadOptions, ROWS_MAX, UnreadableFile } from '../catalogue.ts'
import { excerpt, RefusedRow, type Report, type Tell } from '../report.ts'
import { isHiddenRow } from '../stray-rows.ts'
import { cellAt, type Row, type Table } from '../table.ts'
import { cleanLine, fitLine, lengthOf } from '../values/text.ts'
import { statusOf } from '../values/words.ts'
import { productsOf } from './group.ts'
import { Identities } from './identities.ts'
import { labelOf, listingName, wantedHandle } from './naming.ts'
import { type Offer, offerReader } from './offer.ts'
import { doubtPrices } from './prices.ts'
import { type Product, parentOf, type Variant } from './product.ts'
import { namedOptions, titleOf } from './raw-options.ts'
import { type Shared, sharedReader } from './shared.ts'

type Context = {
  readonly table: Table
  readonly report: Report
  readonly nameMax: number
  readonly offers: ReturnType<typeof offerReader>
  readonly sharedOf: (product: Product) => Shared
  readonly identities: Identities
}
type ForSale = Variant & { readonly offer: Offer }

const NAME_KEPT_LENGTH = 64

export function itemsOf(table: Table, options: ReadOptions, report: Report): CatalogueItem[] {
  const context: Context = {
    table,
    report,
    nameMax: options.limits.itemNameMax,
    offers: offerReader(table, options),
    sharedOf: sharedReader(table, options, report),
    identities: new Identities(report),
  }
  const items: CatalogueItem[] = []
  for (const product of productsOf(table, report)) {
    for (const item of itemsOfProduct(product, context)) items.push(item)
    if (items.length > ROWS_MAX) {
      throw new UnreadableFile(`A file may give at most ${ROWS_MAX} items. Split it.`)
    }
  }
  return items
}

function itemsOfProduct(product: Product, context: Context): CatalogueItem[] {
  const { table, report, nameMax, identities } = context
  const forSale = variantsForSale(product, context)
  if (forSale.length === 0) return []
  const tell = report.tellAbout(product.head.line)
  doubtPrices(table, product)
  const fullName = cleanLine(listingName(product, table, tell), 'name', tell)
  const raw = forSale.map(({ row, options }) => ({
    options,
    label: labelOf(row, fullName, table),
    tell: report.tellAbout(row.line),
  }))
  // The name gives way to the options, down to a length that still says what the thing is.
  const nameMin = Math.min(lengthOf(fullName), table.isOwn ? 1 : nameMax >> 1, NAME_KEPT_LENGTH)
  const room = nameMax - 2 - nameMin
  // In Agora, the variants of a listing may have different options.
  const options = table.isOwn
    ? raw.flatMap((one) => fitOptions([one], room))
    : fitOptions(raw, room)
  noteAttributes(product, table, tell)
  const longest = options.reduce((most, one) => Math.max(most, lengthOf(optionsText(one))), 0)
  const name = fitLine(fullName, longest === 0 ? nameMax : nameMax - 2 - longest, 'name', tell)
  const shared = context.sharedOf(product)
  const wanted = wantedHandle(product, { name: fullName, isListing: longest > 0 }, table, tell)
  if (forSale.length > VARIANTS_MAX) {
    tell('changed', 'option', `split into listings of at most ${VARIANTS_MAX} variants`, name)
  }
  let handle: string | undefined
  const lines = new Map<string, number>()
  return forSale.flatMap(({ row, offer }, at) => {
    if (at % VARIANTS_MAX === 0) handle = wanted && identities.newHandle(wanted)
    const fault = whyNoVariant(options[at] ?? [], row.line, lines)
    if (fault !== undefined) {
      report.refuse(
        row.line,
        fault + (table.isOwn ? '. To add another item, empty its handle' : ''),
      )
      return []
    }
    const item = identities.admit({
      line: row.line,
      fingerprint: table.fingerprint,
      name,
      options: options[at] ?? [],
      handle,
      id: table.cell(row, 'id') || undefined,
      exported: table.cell(row, 'exported') || undefined,
      ...ownStatus(row, table),
      ...shared,
      ...offer,
      details: { ...shared.details, ...offer.details },
      doubts: table.doubtsOf(row, parentOf(product) ?? row),
    })
    return item ?? []
  })
}

/** `lines`: those of the earlier variants, by their options. */
function whyNoVariant(options: readonly Option[], line: number, lines: Map<string, number>) {
  if (options.length > OPTIONS_MAX)
    return `has more than ${OPTIONS_MAX} options. Ignore a column of them`
  const key = options.map(({ name, value }) => `${name}\n${value}`).join('\n')
  const earlier = lines.get(key)
  lines.set(key, earlier ?? line)
  return earlier === undefined ? undefined : `is the same variant as line ${earlier}`
}

/** The others are left out or refused. */
function variantsForSale(product: Product, { table, report, offers }: Context): ForSale[] {
  const { head, variants } = product
  const name = table.cell(head, 'name')
  const ofParent = variants[0]?.row === head ? undefined : whyLeftOut(head, head, table)
  if (ofParent !== undefined) report.leaveOut(head.line, ofParent, name)
  const forSale: ForSale[] = []
  let failed: Row | undefined
  for (const variant of variants) {
    const { row } = variant
    // Variants that come of one row have one fault.
    if (row === failed) continue
    if (isHiddenRow(row, table.cell(row, 'name') || name, report)) {
      failed = row
      continue
    }
    const reason = ofParent ?? whyLeftOut(row, head, table)
    if (reason !== undefined) report.leaveOut(row.line, reason, table.cell(row, 'name') || name)
    const read = (tell: Tell): Offer => {
      if (cleanLine(name, 'name', () => undefined) === '') throw noName(table.cell(head, 'handle'))
      return offers.read(variant, product, tell)
    }
    const offer = reason === undefined ? report.attempt(row.line, read) : undefined
    if (offer === undefined) failed = row
    else forSale.push({ ...variant, offer })
  }
  return forSale
}

function noName(handle: string): RefusedRow {
  const hint = handle && `, and no row above it has one for the handle "${excerpt(handle)}"`
  return new RefusedRow(`has no name${hint}`)
}

/** In an export, a word that does not clearly mean "for sale" makes a draft. */
function ownStatus(row: Row, table: Table): Pick<CatalogueItem, 'isDraft'> {
  const cell = table.isOwn ? table.cell(row, 'status') : ''
  return cell === '' ? {} : { isDraft: statusOf(cell) !== 'for sale' }
}

function whyLeftOut(row: Row, head: Row, table: Table): string | undefined {
  if (table.isOwn) return undefined
  for (const slot of table.slots('status')) {
    const cell = cellAt(row, slot) || cellAt(head, slot)
    if (cell === '') continue
    const status = slot.leftOutIf === undefined ? statusOf(cell) : 'for sale'
    if (status === 'not for sale' || slot.leftOutIf?.test(cell)) {
      return `${excerpt(slot.name.replace(/^\*|\s*\(.*/gs, ''))} is "${excerpt(cell)}"`
    }
    if (status === undefined) {
      const message = `its status in "${excerpt(slot.name)}" may mean that it is not for sale. Publish it, or ignore the column`
      table.ask([row], 'quantity', {
        field: 'status',
        message,
        columns: [],
        ignorable: [slot.name],
      })
    }
  }
  return undefined
}

/** A colour that all variants have, or that a single item has, is no option. */
function noteAttributes({ head, variants }: Product, table: Table, tell: Tell): void {
  const { options = [] } = variants[0] ?? {}
  const named = options.length === 0 ? namedOptions(table, head, head) : []
  const ofColumns = table
    .slots('option')
    .filter((slot) => !options.some(({ name }) => name === titleOf(slot.name)))
    .map((slot) => ({ name: titleOf(slot.name), value: cellAt(head, slot) }))
  const dropped = [...named, ...ofColumns].filter(({ value }) => value !== '')
  const text = dropped.map(({ name, value }) => `${name}: ${value}`).join(', ')
  if (text) tell('changed', 'option', 'attributes that tell no variants apart are dropped', text)
}

// Gives all variants of a listing the same option names, and values that fit.

type RawVariant = {
  readonly options: readonly Option[]
  /** What tells it from the others if it has no options: its own name, or its SKU. */
  readonly label: string
  readonly tell: Tell
}

/** One option, with a value for each variant. */
type Axis = { readonly name: string; readonly values: readonly string[] }

/** `room`: how long the values of a variant may be together, with their separators. */
function fitOptions(variants: readonly RawVariant[], room: number): Option[][] {
  const axes = axesOf(variants)
  if (axes.length === 0 && variants.length > 1) {
    variants[0]?.tell('changed', 'option', 'variants without options are told apart by name or SKU')
    const unlabelled = String(variants.findIndex(({ label }) => label === '') + 1)
    axes.push({ name: 'Variant', values: variants.map(({ label }) => label || unlabelled) })
  }
  const lengthMax = valueLengthMax(axes, variants.length, room)
  return variants.map(({ tell }, at) =>
    axes.map(({ name, values }) => ({
      name,
      value: fitLine(values[at] ?? '', lengthMax, 'option', tell),
    })),
  )
}

function axesOf(variants: readonly RawVariant[]): Axis[] {
  const axes = new Map<string, { name: string; values: string[] }>()
  for (const [at, { options, tell }] of variants.entries()) {
    for (const option of options) {
      const given = fitLine(option.name, OPTION_LENGTH_MAX, 'option', tell) || 'Option'
      // Two options of one variant may have the same name.
      const isTaken = axes.get(given.toLowerCase())?.values[at] !== undefined
      const name = isTaken ? `${given.slice(0, OPTION_LENGTH_MAX - 4)} (2)` : given
      const axis = axes.get(name.toLowerCase()) ?? { name, values: [] }
      axis.values[at] = cleanLine(option.value, 'option', tell)
      axes.set(name.toLowerCase(), axis)
    }
  }
  return [...axes.values()].flatMap(({ name, values }) => {
    if (!values.some(Boolean)) {
      variants[0]?.tell('changed', 'option', 'option dropped: no variant has a value for it', name)
      return []
    }
    const orAny = ({ tell }: RawVariant, at: number): string => {
      if (!values[at]) tell('changed', 'option', 'option without a value is called "Any"', name)
      return values[at] || 'Any'
    }
    return [{ name, values: variants.map(orAny) }]
  })
}

/** The largest limit for a value with which all variants fit into the room. */
function valueLengthMax(axes: readonly Axis[], count: number, room: number): number {
  const lengths = Array.from({ length: count }, (_, at) =>
    axes.map(({ values }) => lengthOf(values[at] ?? '')),
  )
  const fits = (limit: number) =>
    lengths.every((all) => all.reduce((sum, one) => sum + 3 + Math.min(one, limit), -3) <= room)
  let limit = OPTION_LENGTH_MAX
  while (limit > 1 && !fits(limit)) limit -= 1
  return limit
}
