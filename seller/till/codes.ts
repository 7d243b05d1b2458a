/** Finds items by what a scanner or a cashier types: an id, an SKU, a barcode or a name. */
import { spellingsOf } from '../../common/fold.ts'
import type { TillShelf } from '../../common/stores.ts'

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

type Index = { readonly exact: Map<string, Coded[]>; readonly alike: Map<string, Coded[]> }

/** A file of orders looks up thousands of codes in the same list. */
const indexes = new WeakMap<readonly Coded[], Index>()

/** No code has a line break, so this key is not that of another code. */
const gtinKeys = (code: string): string[] => [gtinOf(code) ?? []].flat().map((one) => `\n${one}`)

function indexOf(items: readonly Coded[]): Index {
  const index: Index = { exact: new Map(), alike: new Map() }
  for (const item of items) {
    const [sku, barcode] = [item.sku?.trim() ?? '', item.barcode?.trim() ?? '']
    const add = (to: Map<string, Coded[]>, keys: readonly string[]): void => {
      for (const key of keys.filter(Boolean)) to.set(key, [...(to.get(key) ?? []), item])
    }
    add(index.exact, [item.itemId, sku, barcode, ...gtinKeys(barcode)])
    const asNumber = /^\d+$/.test(sku) ? gtinKeys(sku) : []
    add(index.alike, [sku.toLowerCase(), barcode.toLowerCase(), ...asNumber])
  }
  indexes.set(items, index)
  return index
}

/** Several if the code is ambiguous. Case counts only if it tells items apart. */
export function itemsWithCode<Item extends Coded>(typed: string, items: readonly Item[]): Item[] {
  const index = indexes.get(items) ?? indexOf(items)
  const among = (keys: Map<string, Coded[]>, code: string): Item[] => [
    ...new Set([code, ...gtinKeys(code)].flatMap((key) => (keys.get(key) ?? []) as Item[])),
  ]
  const exact = among(index.exact, typed.trim())
  const found = exact.length > 0 ? exact : among(index.alike, typed.trim().toLowerCase())
  return currentOf(found)
}

/** Folding all names for each typed letter would be slow. */
const spelledNames = new WeakMap<readonly Coded[], readonly string[]>()

/** Those whose name contains each typed word, in any spelling. */
export function itemsNamed<Item extends Coded>(typed: string, items: readonly Item[]): Item[] {
  const names = spelledNames.get(items) ?? items.map(({ name }) => spellingsOf(name).join('\n'))
  spelledNames.set(items, names)
  const words = typed.split(/\s+/).map(spellingsOf)
  return items.filter((_, at) => words.every((all) => all.some((one) => names[at]?.includes(one))))
}

/** A removed item keeps its barcode and its name, which its successor may have, too. */
export function currentOf<Item extends Coded>(found: Item[]): Item[] {
  const current = found.filter(({ isRemoved }) => !isRemoved)
  return current.length > 0 ? current : found
}

export const unknownCode = (code: string): string =>
  `This store has no item ${code}. Its seller has to hand it out, or give it this SKU or barcode.`
