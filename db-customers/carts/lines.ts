/** Operations on the lines of a cart. Each item has one line; lines keep the order of adding. */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { type Money, QUANTITY_MAX, totalOf } from '../../common/money.ts'
import { CART_LINES_MAX } from '../fields.ts'
import type { CartLine } from './tables.ts'

export type Lines = readonly CartLine[]

const tooManyLines = refuse('QUANTITY_LIMIT', {
  message: `A cart holds at most ${CART_LINES_MAX} different items`,
})

/**
 * OUT_OF_STOCK when the line would have more than `available` units; QUANTITY_LIMIT when a line,
 * the number of lines or the total would be too large; CURRENCY_MISMATCH. An existing line keeps
 * its price and its count of renames: they are what the buyer has agreed to, until acceptPrices.
 */
export function addUnits(lines: Lines, added: CartLine, available: number): Outcome<Lines> {
  const present = lines.find((line) => line.itemId === added.itemId)
  const quantity = (present?.quantity ?? 0) + added.quantity
  if (quantity > available) {
    return refuse('OUT_OF_STOCK', {
      message: `Item ${added.itemId}: only ${available} left, the cart would have ${quantity}`,
      details: { itemId: added.itemId, available, inCart: present?.quantity ?? 0 },
    })
  }
  if (quantity > QUANTITY_MAX) {
    return refuse('QUANTITY_LIMIT', {
      message: `A cart holds at most ${QUANTITY_MAX} units of an item`,
    })
  }
  if (!present && lines.length >= CART_LINES_MAX) return tooManyLines
  if (!present) return checkTotal([...lines, added])
  return checkTotal(lines.map((line) => (line === present ? { ...line, quantity } : line)))
}

/** `quantity` 0 removes the whole line. NOT_IN_CART when the cart has fewer units. */
export function removeUnits(
  lines: Lines,
  { itemId, quantity }: { readonly itemId: string; readonly quantity: number },
): Outcome<Lines> {
  const present = lines.find((line) => line.itemId === itemId)?.quantity ?? 0
  if (present === 0 || quantity > present) {
    return refuse('NOT_IN_CART', {
      message: `The cart holds ${present} units of item ${itemId}`,
      details: { itemId, inCart: present },
    })
  }
  return succeed(withoutUnits(lines, [{ itemId, quantity: quantity === 0 ? present : quantity }]))
}

/** `lines` without the units in `taken`. Units that `lines` does not have are ignored. */
export function withoutUnits(
  lines: Lines,
  taken: readonly { readonly itemId: string; readonly quantity: number }[],
): Lines {
  const takenOf = new Map(taken.map(({ itemId, quantity }) => [itemId, quantity]))
  return lines
    .map((line) => ({ ...line, quantity: line.quantity - (takenOf.get(line.itemId) ?? 0) }))
    .filter(({ quantity }) => quantity > 0)
}

/** Takes the given prices and names; other lines stay as they are. */
export function acceptPrices(lines: Lines, prices: readonly Omit<CartLine, 'quantity'>[]): Lines {
  const termsOf = new Map(prices.map((one) => [one.itemId, one]))
  return lines.map((line) => {
    const { price = line.price, renames } = termsOf.get(line.itemId) ?? {}
    return { ...line, price, ...(renames && { renames }) }
  })
}

/**
 * A three-way merge: `saved` with the changes that have led from `base` to `own`. Units add up, and
 * a price that was accepted in `own` counts. QUANTITY_LIMIT, CURRENCY_MISMATCH.
 */
export function mergeLines(
  carts: Readonly<Record<'base' | 'own' | 'saved', Lines>>,
): Outcome<Lines> {
  const added = carts.own.filter(({ itemId }) => !lineOf(itemId, carts.saved))
  const merged = [...carts.saved, ...added]
    .map((line) => {
      const base = lineOf(line.itemId, carts.base)
      const own = lineOf(line.itemId, carts.own)
      const saved = lineOf(line.itemId, carts.saved)
      const units = (saved?.quantity ?? 0) + (own?.quantity ?? 0) - (base?.quantity ?? 0)
      const { price, renames } = own && !(base && sameTerms(own, base)) ? own : line
      // Units that other sessions have bought have left the saved cart, so only its marks count.
      const boughtIn = saved?.boughtIn
      return { ...line, quantity: Math.min(units, QUANTITY_MAX), price, renames, boughtIn }
    })
    .filter(({ quantity }) => quantity > 0)
  return merged.length > CART_LINES_MAX ? tooManyLines : checkTotal(merged)
}

export function lineOf<Line extends { readonly itemId: string }>(
  itemId: string,
  lines: readonly Line[],
): Line | undefined {
  return lines.find((line) => line.itemId === itemId)
}

/** Σ price × quantity, of a cart that is not empty. */
export function totalOfLines(lines: Lines): Money {
  const currency = lines[0]?.price.currency
  assert(currency !== undefined, 'an empty cart has no total')
  const total = totalOf(lines, currency)
  assert(total !== undefined, 'the total was checked when the lines changed')
  return total
}

export function sameLines(some: Lines, others: Lines): boolean {
  return (
    some.length === others.length &&
    some.every((line, index) => {
      const other = others[index]
      return (
        line.itemId === other?.itemId && line.quantity === other.quantity && sameTerms(line, other)
      )
    })
  )
}

function sameTerms(line: CartLine, other: CartLine): boolean {
  return (
    line.price.amount === other.price.amount &&
    line.price.currency === other.price.currency &&
    line.renames === other.renames
  )
}

/** Checks that the lines have one currency and a total. CURRENCY_MISMATCH, QUANTITY_LIMIT. */
export function checkTotal(lines: Lines): Outcome<Lines> {
  const currency = lines[0]?.price.currency
  if (currency === undefined) return succeed(lines)
  const other = lines.find(({ price }) => price.currency !== currency)
  if (other) {
    return refuse('CURRENCY_MISMATCH', {
      message: `The cart is in ${currency}; item ${other.itemId} is in ${other.price.currency}`,
    })
  }
  if (totalOf(lines, currency) === undefined) {
    return refuse('QUANTITY_LIMIT', { message: 'The total of the cart would be too large' })
  }
  return succeed(lines)
}
