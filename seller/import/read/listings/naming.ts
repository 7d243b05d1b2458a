/** Finds the name and the handle of a listing whose file does not give them. */
import { HANDLE_LENGTH_MAX } from '../../../../common/listings.ts'
import type { Tell } from '../report.ts'
import type { Row, Table } from '../table.ts'
import { cleanLine, fitLine, shorten } from '../values/text.ts'
import type { Product } from './product.ts'

/** A feed names each variant, as in `Shirt - Red` and `Shirt - Blue`, but not their listing. */
export function listingName({ head, variants }: Product, table: Table, tell: Tell): string {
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
  const isDerived =
    !table.isOwn && table.cell(head, 'option value') === '' && /\p{L}{2}/u.test(common)
  const chosen = isDerived ? common : name
  tell('changed', 'name', 'variants have different names, so their listing gets one', chosen)
  return chosen
}

/** What tells a variant from the others if it has no options. */
export function labelOf(row: Row, listing: string, table: Table): string {
  const name = table.cell(row, 'name')
  const rest = name.startsWith(listing) ? name.slice(listing.length) : name
  const label =
    table.cell(row, 'variant name') || rest.replace(/^[\s,/|:–-]+/, '') || table.cell(row, 'sku')
  return cleanLine(label, 'option', () => undefined)
}

/** The file's handle, or else what is most likely to be the same in the shop's next export. */
export function wantedHandle(
  { head, variants }: Product,
  { name, isListing }: { readonly name: string; readonly isListing: boolean },
  table: Table,
  tell: Tell,
): string | undefined {
  const fitted = (text: string) => fitLine(text, HANDLE_LENGTH_MAX, 'handle', tell)
  const given = fitted(table.cell(head, 'handle'))
  const [sku, id] = [table.cell(head, 'sku'), table.cell(head, 'row id')]
  if (given !== '' || (!isListing && sku !== '')) return given || undefined
  const ofParent = variants[0]?.row === head ? '' : fitted(sku)
  const ofId = id && fitted(`${slugOf(table.layout.name)}-${id}`)
  // Each row of such a file is a listing of its own, even if two have the same name.
  const needsOne = isListing || table.layout.variants === 'in one row'
  return ofParent || ofId || (needsOne ? slugOf(name) : undefined)
}

/** `Linen Shirt` becomes `linen-shirt`. */
export function slugOf(name: string): string {
  const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu)
  return shorten(words?.join('-') ?? 'listing', HANDLE_LENGTH_MAX)
}
