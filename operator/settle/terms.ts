/** Finds out at which prices a purchase was sold whose record has only those of the cart. */
import type { Purchase, PurchaseLine, ReservedTerms } from '../../buyer/purchase/ports.ts'
import { type PurchaseBooks, withItemId } from '../audit/checks/books.ts'
import { sum } from '../audit/difference.ts'
import { soon } from '../purchases/desk.ts'
import { ownersIn, type Steps } from './steps.ts'

type Terms = Omit<ReservedTerms, 'price'> & { readonly price: number }
type Sold = PurchaseLine & { readonly reserved: ReservedTerms }

/** Undefined if an item is lost, or the amount that was charged has more than one explanation. */
export async function termsOf(
  { lines, total: { currency } }: Purchase,
  books: PurchaseBooks,
  steps: Steps,
): Promise<Sold[] | undefined> {
  const terms = reservedTerms(books)
  const missing = lines.filter(({ itemId }) => !terms.has(itemId))
  const known = sum(lines, ({ itemId, quantity }) => (terms.get(itemId)?.price ?? 0) * quantity)
  const charged = books.payment?.status === 'APPROVED' ? books.payment.amount : undefined
  for (const { group, own } of ownersIn(books, steps)) {
    const ids = own(missing).map(({ itemId }) => itemId)
    if (ids.length === 0 || charged === undefined) continue
    const { items } = await group.getItems({ context: {}, ids }, soon())
    for (const { id, sellerId, name, soldBy } of items) {
      const price = priceOf(id, missing, charged - known)
      if (price !== undefined) terms.set(id, { sellerId, name, soldBy, price })
    }
  }
  const sold = lines.flatMap((line) => {
    const found = terms.get(line.itemId)
    return found
      ? { ...line, reserved: { ...found, price: { amount: found.price, currency } } }
      : []
  })
  return sold.length === lines.length ? sold : undefined
}

/** The price of a partner's item is in its trade. */
function reservedTerms({ groups }: PurchaseBooks): Map<string, Terms> {
  const traded = groups.flatMap(({ trades }) => trades.flatMap(({ lines }) => lines))
  const lines = groups.flatMap(({ reservation }) => reservation?.lines.map(withItemId) ?? [])
  return new Map(
    lines.map(({ itemId, sellerId, name, origin, price: copied }) => {
      const price = traded.find(({ copyId }) => copyId === itemId)?.price ?? copied
      return [itemId, { sellerId, name, soldBy: origin?.partner ?? '', price }]
    }),
  )
}

/** No price is above its ceiling. So either all are at it, or a single line takes the whole rest. */
function priceOf(id: string, lines: readonly PurchaseLine[], rest: number): number | undefined {
  const line = lines.find(({ itemId }) => itemId === id)
  if (line === undefined) return undefined
  const most = line.ceiling.amount
  if (sum(lines, ({ ceiling, quantity }) => ceiling.amount * quantity) === rest) return most
  const price = rest / line.quantity
  return lines.length === 1 && Number.isInteger(price) && price > 0 && price <= most
    ? price
    : undefined
}
