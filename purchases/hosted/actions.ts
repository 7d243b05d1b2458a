/**
 * The actions of a purchase that is paid on a provider's page. It needs no card, so any server can
 * take each of them.
 *
 * The buyer only authorizes the payment there. It is captured after `approved` is recorded, and
 * that competes with the time limit and a cancellation for the one claim.
 */
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { type Money, unitsIn } from '../../common/money.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { NamedGoods } from '../../integrations/stripe/goods.ts'
import { abandon, abandonAfter, type Context, watched } from '../action.ts'
import { refused, releaseAfter } from '../pay.ts'
import type { Purchase, PurchaseFailure, Step } from '../ports.ts'
import { hostedIn } from '../payments/providers.ts'
import { withRetry } from '../retry.ts'
import { OPEN_PAGE_WITHIN_MS } from '../timing.ts'

/** Opens the page for a purchase whose units are reserved. Recording the step gives it out. */
export async function openPage(purchase: Purchase, context: Context): Promise<Step> {
  const { ports, deadline } = context
  const { id: reference, total: amount, checkout } = purchase
  assert(checkout !== undefined, 'the purchase is paid on a page')
  // Whom the rules decline without knowing the card must not find out there whether it works.
  const { screening } = (await ports.screen(purchase, deadline)) ?? {}
  if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }

  const { returnUrl, limitSeconds } = checkout
  const urls = { successUrl: `${returnUrl}?${PAID_PARAMETER}`, cancelUrl: returnUrl }
  const about = { description: describe(purchase), goods: goodsOf(purchase) }
  const request = { reference, amount, ...about, limitSeconds, ...urls }
  const atUnixMs = Math.min(ports.clock.nowMs() + OPEN_PAGE_WITHIN_MS, deadline.atUnixMs)
  try {
    const hosted = hostedIn(ports)
    const problem = hosted.amountProblem(amount, refundableParts(purchase))
    if (problem !== undefined) return abandon(`${problem} Nothing was charged.`)
    const open = (attempt: Deadline) => hosted.openCheckout(request, attempt)
    const opening = withRetry(open, ports, { ...deadline, atUnixMs })
    const { checkoutId: id, url } = await watched(opening, context)
    return { to: 'unpaid', checkout: { id, url }, limitSeconds }
  } catch (error) {
    return withoutPage(error)
  }
}

/** In the query of the address to which a buyer comes back after paying. */
export const PAID_PARAMETER = 'paid'

/** Nobody can have paid, so the units need not wait until the provider is back. */
function withoutPage(error: unknown): Step {
  if (!(error instanceof AppError)) throw error
  if (error.fields.some(({ path }) => path === 'amount')) {
    return abandon(`${error.message} Nothing was charged.`)
  }
  if (!isRetryable(error)) return abandonAfter(error)
  const message = 'Payments do not work at the moment; nothing was charged. Try again later.'
  return { ...abandon(message), forOperator: error.message }
}

function describe({ lines }: Purchase): string {
  const [first] = lines
  if (lines.length > 1 || first?.reserved === undefined) return `${unitsIn(lines)} items`
  return `${first.quantity} × ${first.reserved.name}`
}

function goodsOf({ lines, postage }: Purchase): NamedGoods {
  const sold = lines.flatMap(({ itemId, quantity, reserved }) => {
    if (reserved === undefined) return []
    const { sellerId, soldBy, price, name } = reserved
    return { itemId, sender: senderOf(sellerId, soldBy), quantity, price: price.amount, name }
  })
  return { lines: sold, postage }
}

function refundableParts({ lines, postage, total: { currency } }: Purchase): Money[] {
  return [
    ...lines.map(({ reserved, ceiling }) => reserved?.price ?? ceiling),
    ...postage.map(({ amount }) => ({ amount, currency })),
  ]
}

const expired: PurchaseFailure = {
  code: 'PURCHASE_EXPIRED',
  message: 'The purchase was not paid in time. You pay nothing for it.',
}

/** Whoever has claimed the purchase has recorded its payment, if one was there (updates.ts). */
export async function endWait(purchase: Purchase, context: Context): Promise<Step> {
  const { ports, deadline, payment } = context
  const { authorizationId } = purchase
  if (authorizationId === undefined) {
    // A page that nobody pays on is voided by the provider, too, when its time is over.
    const isUnpaid = payment === undefined || ['UNPAID', 'VOIDED'].includes(payment.status)
    return isUnpaid ? { to: 'releasing', failure: expired } : releaseAfter(purchase, payment)
  }
  const verdict = await ports.screen(purchase, deadline)
  const screening = verdict?.screening
  if (screening?.verdict === 'decline') return { to: 'releasing', failure: refused, screening }
  if (verdict?.screening.verdict !== 'review') return { to: 'approved', screening }
  return { to: 'review', authorizationId, limitSeconds: verdict.reviewSeconds, screening }
}
