/** What the checkout says when a purchase is refused, and for how long. */
import type { CartBody } from '../../buyer/api.ts'
import { ApiProblem, awaitsUpgrade } from '../../roles/api/api-problem.ts'
import { failureText, formProblem, hasCode } from '../kit/words.ts'

type Cart = Pick<CartBody, 'version' | 'problems'>

const ofCart: Readonly<Record<string, string>> = {
  PRICE_CHANGED: 'A seller has just raised a price or the shipping cost, or changed an item.',
  UNDELIVERABLE: 'A seller can no longer deliver this way.',
  CART_CHANGED: 'Your cart has changed since this page showed it. Please check it again.',
}

export const isAboutCart = (error: unknown): boolean =>
  error instanceof ApiProblem && (error.code === 'OUT_OF_STOCK' || error.code in ofCart)

/** Whether the cart has changed since a refusal, so that nothing is in the way any more. */
export function isMended(refused: Cart, now: Cart): boolean {
  const isSame = now.version === refused.version && now.problems.length === refused.problems.length
  return !isSame && now.problems.every(({ code }) => code === 'PRICE_FELL')
}

/** Undefined if the cart shows no such change. */
function changesIn({ problems }: Cart): string | undefined {
  const changes = problems
    .filter(({ code }) => code === 'PRICE_ROSE')
    .map(({ delivery, renamed }) =>
      delivery ? 'raised the shipping cost' : renamed ? 'changed an item' : 'raised a price',
    )
  if (changes.length === 0) return undefined
  const what = [...new Set(changes)].join(' and ')
  return `A seller has just ${what}. You can accept that under “Order summary”.`
}

/** `now`: the cart as it was loaded after the refusal. */
export function explain(error: unknown, now: Cart): string | undefined {
  if (hasCode(error, 'IDEMPOTENCY_MISMATCH'))
    return 'Your earlier attempt went through: see your orders. Pay again only if you want all this twice.'
  if (awaitsUpgrade(error))
    return 'The marketplace is being upgraded. Please try again later. You were not charged.'
  if (hasCode(error, 'PURCHASE_IN_PROGRESS'))
    return 'There is another order for this cart, so it was not paid for a second time.'
  if (error instanceof ApiProblem && isAboutCart(error)) {
    // The server names the items, and says whether they have sold out or were taken off sale.
    if (error.code === 'OUT_OF_STOCK')
      return failureText({ code: error.code, message: error.detail })
    const changes = error.code === 'PRICE_CHANGED' ? changesIn(now) : undefined
    return `${changes ?? ofCart[error.code]} You were not charged.`
  }
  const isRefused =
    hasCode(error, 'PARTNER_UNAVAILABLE') || (error instanceof ApiProblem && error.status === 402)
  return isRefused ? `${formProblem(error)} You were not charged.` : formProblem(error)
}
