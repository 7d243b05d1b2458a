/**
 * Finds a seller's orders by a name or a pickup code. The products group has no names (J7), so no
 * index can have them. The server reads the orders and their names, and keeps those that match.
 */
import { fold } from '../../common/fold.ts'
import type { OrderBody } from '../../roles/api/orders.ts'

/** One request reads at most so many pages. Its cursor goes on from there. */
const PAGES_MAX = 20

export type OrderPage = { readonly orders: readonly OrderBody[]; readonly nextCursor: string }
export type PageWanted = { readonly cursor: string; readonly limit: number }

/** A name is heard at a counter, so `O'Brien` is `obrien`, and `Müller` is `mueller`. */
const plain = (text: string): string =>
  fold(text)
    .replace(/[^\p{L}\p{M}\p{N}]|\p{Lm}/gu, '')
    .replace(/([aou])e/g, '$1')
    .replace(/(?<=a)a|(?<=d)j/g, '')

/** Word by word, or `Anna Eriksson` would lose the first letter of her last name. */
const plainWords = (text: string): string[] =>
  text
    .split(/[\s,]+/)
    .map(plain)
    .filter(Boolean)

/** Whether `search` is the order's pickup code, or each of its words is part of the name. */
export function isFoundBy(search: string, { pickupCode, collector, address }: OrderBody): boolean {
  if (pickupCode !== undefined && plain(search) === plain(pickupCode)) return true
  const words = plainWords(search)
  const name = plainWords(collector ?? address?.name ?? '').join('')
  return words.length > 0 && words.every((word) => name.includes(word))
}

export async function findByName(
  search: string,
  first: PageWanted,
  read: (wanted: PageWanted) => Promise<OrderPage>,
): Promise<OrderPage> {
  const orders: OrderBody[] = []
  let { cursor } = first
  for (let pages = 0; pages < PAGES_MAX && orders.length < first.limit; pages += 1) {
    // A cursor points behind a whole page, so all of a page must fit into the answer.
    const page = await read({ cursor, limit: first.limit - orders.length })
    orders.push(...page.orders.filter((order) => isFoundBy(search, order)))
    cursor = page.nextCursor
    if (cursor === '') break
  }
  return { orders, nextCursor: cursor }
}
