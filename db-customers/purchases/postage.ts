/** The postage of a purchase: what its owners have reserved, and what refunds give back. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { Money } from '../../common/money.ts'
import {
  ceilingFor,
  type Postage,
  postageLeftIn,
  sumOfPostage,
} from '../../common/orders/shipping.ts'
import { forEachSender, postage } from '../addresses/fields.ts'
import type { PurchaseRow } from './tables.ts'

export const reservedPostage = z
  .object({ senders: forEachSender(postage) })
  .transform(({ senders }) => senders)

/** The total of the goods with their postage. PRICE_CHANGED if that is more than was seen. */
export function withPostage(
  goods: Money,
  reserved: readonly Postage[] | undefined,
  { delivery }: PurchaseRow,
): Outcome<Pick<PurchaseRow, 'total' | 'postage'>> {
  if (delivery === null) return succeed({ total: goods, postage: null })
  // Only an old log entry lacks the postage. Its server would have charged none, and left the order
  // without its address. This code, and no other, made it give the purchase up at once.
  if (reserved === undefined) {
    return refuse('QUANTITY_LIMIT', { message: 'A purchase with a delivery needs its postage' })
  }
  if (reserved.some(({ sender, amount }) => amount > ceilingFor(sender, delivery.postage))) {
    return refuse('PRICE_CHANGED', { message: 'The postage is above what was seen in the cart' })
  }
  const paid = reserved.flatMap((one) => (one.amount > 0 ? { ...one, isRefunded: false } : []))
  return succeed({ total: { ...goods, amount: goods.amount + sumOfPostage(paid) }, postage: paid })
}

/** What is not refunded yet, of these senders or of all. */
export function postageLeft(purchase: PurchaseRow, senders: readonly string[] | 'all'): Postage[] {
  return postageLeftIn(purchase).filter(
    ({ sender }) => senders === 'all' || senders.includes(sender),
  )
}

/** With `sign` −1, that refund has failed. */
export function markingRefunded(
  { postage }: PurchaseRow,
  given: readonly Postage[],
  sign: 1 | -1,
): PurchaseRow['postage'] {
  const marked = postage?.map(({ sender, amount, isRefunded, refunded: part = 0 }) => {
    const more = sumOfPostage(given.filter((one) => one.sender === sender))
    const refunded = (isRefunded ? amount : part) + sign * more
    const isPart = refunded > 0 && refunded < amount
    return { sender, amount, isRefunded: refunded >= amount, ...(isPart && { refunded }) }
  })
  return marked ?? null
}
