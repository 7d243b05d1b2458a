/** What is counted for sellers and buyers, against their sales and purchases: I7, P15 and R4. */
import type { CustomersRecords } from '../../../db-customers/api.ts'
import type { ProductsRecords } from '../../../db-products/api.ts'
import { type Differences, units } from '../difference.ts'

export function* checkSeller(id: number, books: ProductsRecords['sellers']): Differences {
  const counts = [
    ['items_sold', 'units sold', 'the sales, less their refunds, have'],
    ['items', 'items', 'there are'],
  ] as const
  for (const [part, words, where] of counts) {
    const [counted, found] = [books.counted?.[part] ?? 0, books.found[part]]
    if (counted === found) continue
    const sentence = `The count of ${words} of seller ${id} is ${counted}, but ${where} ${found}.`
    yield { kind: 'seller-count', subject: String(id), part, facts: { counted, found }, sentence }
  }
}

export function* checkBuyer(id: number, books: CustomersRecords['buyers']): Differences {
  const { counted } = books
  const found = books.bought - books.refunded
  if (counted === found) return
  const account = counted === null ? 'has no account' : `counts ${units(counted)} as bought`
  const sentence = `Buyer ${id} ${account}, but the purchases, less their refunds, have ${found}.`
  yield { kind: 'buyer-count', subject: String(id), facts: { counted, found }, sentence }
}
