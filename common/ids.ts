/** Ids as branded types, and the ids of the marketplace. */
import { textProblem } from './unicode.ts'

/** A number or string that TypeScript does not accept as another kind of number or string. */
export type Brand<T, Name extends string> = T & { readonly __brand: Name }
/** `3-1042`: the category and a serial number. The products group assigns it. */
export type ItemId = Brand<string, 'ItemId'>
/**
 * Derived from the idempotency key of the request that opens the purchase, so that a repeat finds
 * the same purchase. Also the reference of its payment.
 */
export type PurchaseId = Brand<string, 'PurchaseId'>

/** Categories are 0 … 99. */
export const CATEGORY_MAX = 99
/** Request ids are 1 … 128 visible ASCII characters. */
export const REQUEST_ID_LENGTH_MAX = 128

export function itemId(category: number, serial: number): ItemId {
  return `${category}-${serial}` as ItemId
}

const itemIdPattern = /^(0|[1-9]\d?)-([1-9]\d{0,14})$/

/** Undefined: `text` is not an item id. Leading zeros are not allowed. */
export function parseItemId(
  text: string,
): { readonly id: ItemId; readonly category: number; readonly serial: number } | undefined {
  const match = itemIdPattern.exec(text)
  if (match === null) return undefined
  return { id: text as ItemId, category: Number(match[1]), serial: Number(match[2]) }
}

/**
 * Undefined: `text` does not have 1 to 64 characters that are safe in URLs, logs and file names.
 */
export function parsePurchaseId(text: string): PurchaseId | undefined {
  return /^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/.test(text) ? (text as PurchaseId) : undefined
}

export function isRequestId(text: string): boolean {
  return text.length <= REQUEST_ID_LENGTH_MAX && /^[\x21-\x7e]+$/.test(text)
}

/** A stock keeping unit: the name that a seller has for an item. */
export const skuPattern = /^[\x20-\x7e]{1,64}$/

/** The marketplace itself, which sells the products of the portals. No account has this id. */
export const HOUSE_SELLER = 0

/** At the portals, the item `3-1042` of a seller is the product `item:3-1042`. */
export const ITEM_PREFIX = 'item:'

/** What is wrong with an id that a business has chosen. Undefined: nothing. */
export function portalIdProblem(id: string): string | undefined {
  return textProblem(id, 1, 64)
}
