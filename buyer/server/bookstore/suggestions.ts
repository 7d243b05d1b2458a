/** The books that an answer suggests. Pages print "title by author", so the seller stands in. */
import type { Suggestion } from '../../../purchases/ports.ts'
import type { BookAnswer } from './bodies.ts'
import type { Call } from './guest.ts'

const TIMEOUT_MS = 1_000

/** Many of these pages put a text into their HTML as it is, and any seller can choose one. */
const isHarmless = (text: string): boolean => !text.includes('<')

/** It never fails, because an error would hide that there is a purchase. */
export async function suggestedBooks(
  suggestions: readonly Suggestion[],
  call: Call,
): Promise<BookAnswer['suggestedBooks']> {
  const wanted = suggestions.filter(({ name }) => isHarmless(name))
  if (wanted.length === 0) return []
  const deadline = { ...call.deadline, atUnixMs: Date.now() + TIMEOUT_MS }
  // An item's seller never changes, so any replica knows it.
  const request = {
    context: { local: true },
    ids: wanted.map(({ itemId }) => itemId),
    mayLack: true,
  }
  const found = await call.groups.products.getItems(request, { deadline }).catch(() => undefined)
  const books = wanted.map(async ({ itemId: bookId, name: title }) => {
    const item = found?.items.find(({ id }) => id === bookId)
    if (item === undefined) return []
    const seller = await call.sellerName(item, deadline)
    return [{ bookId, title, author: isHarmless(seller) ? seller : `Seller ${item.sellerId}` }]
  })
  return (await Promise.all(books)).flat()
}
