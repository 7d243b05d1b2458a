/** Finds items by what a scanner or a cashier types: an id, an SKU or a barcode. */
import type { TillShelf } from '../common/stores.ts'

export type Coded = Pick<TillShelf, 'itemId' | 'name' | 'sku' | 'barcode'> & {
  readonly isRemoved?: boolean
}

/**
 * A scanner sends the same label as UPC-A with 12 digits, or as EAN-13 with a zero in front, and a
 * spreadsheet drops leading zeros. GS1 compares all as 14 digits. People write ISBNs with hyphens.
 */
function gtinOf(code: string): string | undefined {
  const digits = code.replace(/[ -]/g, '')
  return /^\d{8,14}$/.test(digits) ? digits.padStart(14, '0') : undefined
}

/** Several if the code is ambiguous. Case counts only if it tells items apart. */
export function itemsWithCode<Item extends Coded>(typed: string, items: readonly Item[]): Item[] {
  const code = typed.trim()
  const [gtin, lower] = [gtinOf(code), code.toLowerCase()]
  const isExact = ({ itemId, sku, barcode }: Item): boolean =>
    [itemId, sku?.trim(), barcode?.trim()].includes(code) ||
    (gtin !== undefined && gtin === gtinOf(barcode ?? ''))
  const isLike = ({ sku, barcode }: Item): boolean =>
    [sku, barcode].some((one) => one?.trim().toLowerCase() === lower) ||
    (gtin !== undefined && /^\d+$/.test(sku ?? '') && gtin === gtinOf(sku ?? ''))
  const exact = items.filter(isExact)
  const found = exact.length > 0 ? exact : items.filter(isLike)
  // A removed item keeps its barcode, which its successor may have, too.
  const current = found.filter(({ isRemoved }) => !isRemoved)
  return current.length > 0 ? current : found
}

export const unknownCode = (code: string): string =>
  `This store has no item ${code}. Its seller has to hand it out, or give it this SKU or barcode.`
