/** What each step of a purchase records besides the new state. */
import { assert, unreachable } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { type Money, totalOf } from '../../common/money.ts'
import type { PurchaseState } from '../../common/purchase-states.ts'
import type { AdvancePurchase } from '../commands/command.ts'
import type { PurchaseLine, PurchaseRow } from '../tables.ts'

type Recorded = Partial<PurchaseRow>

export function inState(purchase: PurchaseRow, state: PurchaseState, atMs: number): PurchaseRow {
  const transitions = [...purchase.transitions, { state, atMs }]
  return { ...purchase, state, transitions, stepped_at_ms: atMs }
}

/** INVALID_ARGUMENT or PRICE_CHANGED when the step does not fit the purchase. */
export function recordedWith(step: AdvancePurchase, purchase: PurchaseRow): Outcome<Recorded> {
  const recorded = ownPartOf(step, purchase)
  const { screening } = step
  return recorded.ok && screening ? succeed({ ...recorded.value, screening }) : recorded
}

function ownPartOf(step: AdvancePurchase, purchase: PurchaseRow): Outcome<Recorded> {
  switch (step.to) {
    case 'reserved':
      return reservedAt(step.lines, purchase)
    case 'queued':
    case 'review':
    case 'paid':
      return succeed({ authorization_id: step.authorizationId })
    case 'approved':
      return succeed({})
    case 'completed':
      return succeed({ bought_together: step.boughtTogether ?? null })
    case 'releasing':
    case 'failed':
      return failedBecause(step, purchase)
    default:
      return unreachable(step.to)
  }
}

/** The reserved lines must be exactly the purchase's items, none of them above its ceiling. */
function reservedAt(reserved: AdvancePurchase['lines'], purchase: PurchaseRow): Outcome<Recorded> {
  const reservedOf = new Map(reserved.map((line) => [line.itemId as string, line]))
  if (reserved.length !== purchase.lines.length || reservedOf.size !== purchase.lines.length) {
    return refuse('INVALID_ARGUMENT', { message: 'These are not the lines of the purchase' })
  }
  const lines: (PurchaseLine & { readonly price: Money })[] = []
  for (const line of purchase.lines) {
    const match = reservedOf.get(line.itemId)
    if (!match || match.price.currency !== line.ceiling.currency) {
      return refuse('INVALID_ARGUMENT', {
        message: `Item ${line.itemId} of the purchase is missing or has another currency`,
      })
    }
    if (match.price.amount > line.ceiling.amount) {
      return refuse('PRICE_CHANGED', {
        message: `The price of item ${line.itemId} is above what was seen in the cart`,
        details: { itemId: line.itemId, price: match.price, ceiling: line.ceiling },
      })
    }
    const { sellerId, price, name, soldBy } = match
    lines.push({ ...line, sellerId, price, name, ...(soldBy && { soldBy }) })
  }
  const total = totalOf(lines, purchase.total.currency)
  assert(
    total !== undefined,
    'prices up to the ceilings have a total, because the ceilings have one',
  )
  return succeed({ lines, total })
}

/** A purchase that is being released already has its reason, and keeps it. */
function failedBecause(step: AdvancePurchase, purchase: PurchaseRow): Outcome<Recorded> {
  if (purchase.failure_code !== null) return succeed({})
  if (step.failureCode === '') {
    return refuse('INVALID_ARGUMENT', { message: `A reason is needed for ${step.to}` })
  }
  const message = step.failureMessage === '' ? null : step.failureMessage
  return succeed({ failure_code: step.failureCode, failure_message: message })
}
