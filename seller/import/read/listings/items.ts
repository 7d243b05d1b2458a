/** Turns the products of a table into items that the server accepts. */
import { HANDLE_LENGTH_MAX, optionsText, VARIANTS_MAX } from '../../../../common/listings.ts'
import { type CatalogueItem, type ReadOptions, ROWS_MAX, UnreadableFile } from '../catalogue.ts'
import { excerpt, RefusedRow, type Report, type Tell } from '../report.ts'
import { cellAt, type Row, type Table } from '../table.ts'
import { cleanLine, fitLine, lengthOf } from '../values/text.ts'
import { statusOf } from '../values/words.ts'
import { fitOptions } from './fit-options.ts'
import { type Product, productsOf, type Variant } from './group.ts'
import { Identities, slugOf } from './identities.ts'
import { type Offer, Offers } from './offer.ts'
import { SharedFields } from './shared.ts'

type Context = {
  readonly table: Table
  readonly report: Report
  readonly nameMax: number
  readonly offers: Offers
  readonly shared: SharedFields
  readonly identities: Identities
}
type ForSale = Variant & { readonly offer: Offer }

export function itemsOf(table: Table, options: ReadOptions, report: Report): CatalogueItem[] {
  const context: Context = {
    table,
    report,
    nameMax: options.limits.itemNameMax,
    offers: new Offers(table, options),
    shared: new SharedFields(table, options, report),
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
  const fullName = cleanLine(listingName(product, table, tell), 'name', tell)
  const raw = forSale.map(({ row, options }) => ({
    options,
    label: labelOf(row, fullName, table),
    tell: report.tellAbout(row.line),
  }))
  // The name gives way to the options, but keeps half of the room if it needs it.
  const options = fitOptions(
    raw,
    nameMax - 2 - Math.min(lengthOf(fullName), table.isOwn ? 1 : nameMax >> 1),
  )
  const longest = options.reduce((most, one) => Math.max(most, lengthOf(optionsText(one))), 0)
  const name = fitLine(fullName, longest === 0 ? nameMax : nameMax - 2 - longest, 'name', tell)
  const shared = context.shared.read(product)
  const wanted = wantedHandle(product, longest > 0 ? fullName : undefined, table, tell)
  if (forSale.length > VARIANTS_MAX) {
    tell('changed', 'option', `split into listings of at most ${VARIANTS_MAX} variants`, name)
  }
  let handle: string | undefined
  return forSale.flatMap(({ row, offer }, at) => {
    if (at % VARIANTS_MAX === 0) handle = wanted && identities.newHandle(wanted)
    const item = identities.admit({
      line: row.line,
      name,
      options: options[at] ?? [],
      handle,
      id: table.cell(row, 'id') || undefined,
      exported: table.cell(row, 'exported') || undefined,
      ...shared,
      ...offer,
      details: { ...shared.details, ...offer.details },
    })
    return item ?? []
  })
}

/** The others are left out or refused. */
function variantsForSale(product: Product, { table, report, offers }: Context): ForSale[] {
  const { head, variants } = product
  const name = table.cell(head, 'name')
  const ofParent = variants[0]?.row === head ? undefined : whyLeftOut(head, head, table, report)
  if (ofParent !== undefined) report.leaveOut(head.line, ofParent, name)
  const forSale: ForSale[] = []
  const lines = new Map<string, number>()
  let failed: Row | undefined
  for (const variant of variants) {
    const { row, options } = variant
    // Variants that come of one row have one fault.
    if (row === failed) continue
    const reason = ofParent ?? whyLeftOut(row, head, table, report)
    if (reason !== undefined) report.leaveOut(row.line, reason, table.cell(row, 'name') || name)
    const read = (tell: Tell): Offer => {
      if (cleanLine(name, 'name', () => undefined) === '') throw new RefusedRow('has no name')
      const offer = offers.read(variant, product, tell)
      if (variants.length === 1) return offer
      const key = JSON.stringify([options, offer.sku, table.cell(row, 'name') || name])
      const earlier = lines.get(key)
      if (earlier !== undefined) throw new RefusedRow(`is the same variant as line ${earlier}`)
      lines.set(key, row.line)
      return offer
    }
    const offer = reason === undefined ? report.attempt(row.line, read) : undefined
    if (offer === undefined) failed = row
    else forSale.push({ ...variant, offer })
  }
  return forSale
}

function whyLeftOut(row: Row, head: Row, table: Table, report: Report): string | undefined {
  for (const slot of table.slots('status')) {
    const cell = cellAt(row, slot) || cellAt(head, slot)
    if (cell === '') continue
    const status = slot.leftOutIf === undefined ? statusOf(cell) : 'for sale'
    if (status === 'not for sale' || slot.leftOutIf?.test(cell)) {
      return `${excerpt(slot.name.replace(/^\*|\s*\(.*/gs, ''))} is "${excerpt(cell)}"`
    }
    if (status === undefined) {
      report.tellAbout(row.line)('changed', 'status', 'unknown status, taken as for sale', cell)
    }
  }
  return undefined
}

/** A feed names each variant, as in `Shirt - Red` and `Shirt - Blue`, but not their listing. */
function listingName({ head, variants }: Product, table: Table, tell: Tell): string {
  const name = table.cell(head, 'name')
  if (variants.length === 1 || variants[0]?.row !== head) return name
  const names = variants.map(({ row }) => table.cell(row, 'name') || name)
  if (names.every((other) => other === name)) return name
  const wordsOf = (text: string) => text.split(/(?=[\s,/(-])/)
  const others = names.map((other) => new Set(wordsOf(other).map((word) => word.trim())))
  const common = wordsOf(name)
    .filter((word) => others.every((words) => words.has(word.trim())))
    .join('')
    .replace(/(\s*[,/|–-])+(?=\s*[,/|–-])|^[\s,/|–-]+|([\s,/|(:–-]|\b(size|in)$)+$/gi, '')
  const isDerived = table.cell(head, 'option value') === '' && /\p{L}{2}/u.test(common)
  const chosen = isDerived ? common : name
  tell('changed', 'name', 'variants have different names, so their listing gets one', chosen)
  return chosen
}

function labelOf(row: Row, listing: string, table: Table): string {
  const name = table.cell(row, 'name')
  const rest = name.startsWith(listing) ? name.slice(listing.length) : name
  const label = rest.replace(/^[\s,/|:–-]+/, '') || table.cell(row, 'sku')
  return cleanLine(label, 'option', () => undefined)
}

/** `nameOfListing` is undefined for a single item. That needs a handle only if it has no SKU. */
function wantedHandle(
  { head, variants }: Product,
  nameOfListing: string | undefined,
  table: Table,
  tell: Tell,
): string | undefined {
  const [sku, id] = [table.cell(head, 'sku'), table.cell(head, 'row id')]
  const ofId = id && `${slugOf(table.layout.name)}-${id}`
  const ofParent = variants[0]?.row === head ? '' : sku
  const derived =
    nameOfListing === undefined ? (sku ? '' : ofId) : ofParent || ofId || slugOf(nameOfListing)
  const fitted = (text: string) => fitLine(text, HANDLE_LENGTH_MAX, 'handle', tell)
  return fitted(table.cell(head, 'handle')) || fitted(derived) || undefined
}
