/** What the actions of a purchase have in common: what they get, and how they give up. */
import type { Card } from '../common/card.ts'
import type { Deadline } from '../common/deadline.ts'
import { AppError, isRetryable } from '../common/errors.ts'
import { cardProblem } from './payments/disagreements.ts'
import type { PaymentState, Ports, Purchase, PurchaseFailure, Step } from './ports.ts'
import { SLOW_MS } from './timing.ts'

export type DriveOptions = {
  /** Only the buyer's own request brings a card. Others can only capture an authorization. */
  readonly card?: Card | undefined
  /** For an unpaid purchase: what the provider has just said. */
  readonly payment?: PaymentState | undefined
  /** Set if the server has no turn for this new purchase. It then joins the queue. */
  readonly queue?: { readonly max: number } | undefined
  /** Called if the payment service, or one of several owners, is slow to answer. */
  readonly onSlow?: () => void
  /** Called if a step has to wait for a group that has no majority. */
  readonly onOutage?: (() => void) | undefined
  readonly ports: Ports
  /** Until then, steps that fail for a passing reason are repeated. */
  readonly deadline: Deadline
}

export type Context = DriveOptions & {
  readonly retry: <T>(call: (attempt: Deadline) => Promise<T>) => Promise<T>
  /** Of this call of drive(). Another server may then have acted on the present state already. */
  readonly isFirstStep: boolean
}

/** Does what a state calls for, and returns the step to record. */
export type Action = (purchase: Purchase, context: Context) => Promise<Step | 'lost'>

/** Calls `onSlow` if `work` takes long. */
export function watched<T>(work: Promise<T>, { ports, onSlow }: Context): Promise<T> {
  let isAnswered = false
  void ports.clock.sleep(SLOW_MS).then(() => isAnswered || onSlow?.())
  return work.finally(() => {
    isAnswered = true
  })
}

export const interrupted: PurchaseFailure = {
  code: 'PURCHASE_ABANDONED',
  message: 'The purchase was interrupted and given up; you pay nothing for it.',
}

/** After a restore: the card was charged, but what was sold is lost. The payment is not voided. */
export const leftToOperator: PurchaseFailure = {
  code: 'INTERNAL',
  message:
    "The records of this purchase were lost. Ask the marketplace's operator about your payment.",
}

/**
 * For an error that does not go away with a retry and that decides nothing, such as a SOAP fault.
 * An earlier attempt may still take effect, so the purchase is given up and compensated.
 */
export function abandonAfter(error: unknown): Step {
  if (!(error instanceof AppError) || isRetryable(error)) throw error
  const ofCard = cardProblem(error)
  if (ofCard !== undefined) return abandon(ofCard)
  const message =
    'The purchase was given up because of a fault on our side, not of your card. You pay nothing ' +
    'for it.'
  return { ...abandon(message), forOperator: `a call was refused: ${error.message}` }
}

export function abandon(message: string): Step {
  return { to: 'releasing', failure: { code: 'PURCHASE_ABANDONED', message } }
}
