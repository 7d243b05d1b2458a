/** A line of a guest's cart, and how to tell one in whatever the browser has stored. */
import { QUANTITY_MAX } from '../../../common/money.ts'

export type GuestLine = {
  readonly itemId: string
  /** For messages about an item that is gone. */
  readonly name: string
  readonly quantity: number
  /** New with each change. The line joins a buyer's cart under this idempotency key. */
  readonly key: string
}

/** As many as a buyer's cart holds. */
export const GUEST_LINES_MAX = 100

export function isGuestLine(value: unknown): value is GuestLine {
  const { itemId, name, quantity, key } = Object(value)
  return (
    typeof itemId === 'string' &&
    /^\d+-\d+$/.test(itemId) &&
    typeof name === 'string' &&
    typeof key === 'string' &&
    /^[\w-]{1,64}$/.test(key) &&
    Number.isInteger(quantity) &&
    quantity >= 1 &&
    quantity <= QUANTITY_MAX
  )
}

/** The sound lines among whatever is stored, one for each item. */
export function linesIn(value: unknown): GuestLine[] {
  const lines = Array.isArray(value) ? value.filter(isGuestLine) : []
  return [...new Map(lines.map((line) => [line.itemId, line])).values()].slice(0, GUEST_LINES_MAX)
}
