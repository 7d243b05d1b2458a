/** What a valid charge looks like, and the test cards, whose numbers decide what happens. */
import { type Card, cardExpiresAtMs, isCardNumber } from '../common/card.ts'
import { AppError, type FieldProblem } from '../common/errors.ts'
import { AMOUNT_MAX, isAmount } from '../common/money.ts'
import { codePointLength, isPlainText } from '../common/unicode.ts'

export type AmountRequest = {
  /** Identifies the payment, or the refund. */
  readonly reference: string
  /** Minor units. */
  readonly amount: number
  readonly currency: string
}

export type ChargeRequest = Card & AmountRequest

export type DeclineReason =
  | 'CARD_DECLINED'
  | 'INSUFFICIENT_FUNDS'
  | 'EXPIRED_CARD'
  | 'INCORRECT_SECURITY_CODE'
  | 'PROCESSING_ERROR'

export type CardBehaviour =
  | { readonly kind: 'approve' }
  | { readonly kind: 'decline'; readonly reason: DeclineReason }
  /** Approves, and answers after SLOW_ANSWER_MS. */
  | { readonly kind: 'approve slowly' }
  /** Approves, and never answers this request. Repeats and look-ups are answered. */
  | { readonly kind: 'approve silently' }

export const SLOW_ANSWER_MS = 3_000

/** Other cards are approved at the configured rate. */
export const testCards: ReadonlyMap<string, CardBehaviour> = new Map<string, CardBehaviour>([
  ['4242424242424242', { kind: 'approve' }],
  ['5555555555554444', { kind: 'approve' }],
  ['4000000000000002', { kind: 'decline', reason: 'CARD_DECLINED' }],
  ['4000000000009995', { kind: 'decline', reason: 'INSUFFICIENT_FUNDS' }],
  ['4000000000000069', { kind: 'decline', reason: 'EXPIRED_CARD' }],
  ['4000000000000127', { kind: 'decline', reason: 'INCORRECT_SECURITY_CODE' }],
  ['4000000000000119', { kind: 'decline', reason: 'PROCESSING_ERROR' }],
  ['4000000000001000', { kind: 'approve slowly' }],
  ['4000000000002008', { kind: 'approve silently' }],
])

const NAME_LENGTH_MAX = 64

/** References need no escaping in XML, in a log or in the ledger. */
export function referenceProblems(reference: string): FieldProblem[] {
  if (/^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/.test(reference)) return []
  return [{ path: 'reference', message: 'must be 1 to 64 letters, digits, _ or -' }]
}

/** Everything that is wrong with a request. The messages never repeat a value. */
export function chargeProblems(
  request: ChargeRequest,
  rules: { readonly currency: string; readonly nowUnixMs: number },
): FieldProblem[] {
  const problems = referenceProblems(request.reference)
  const require = (path: keyof ChargeRequest, holds: boolean, message: string): void => {
    if (!holds) problems.push({ path, message })
  }
  const nameLength = codePointLength(request.name)
  require('name', nameLength >= 1 &&
    nameLength <= NAME_LENGTH_MAX &&
    isPlainText(request.name), `must be 1 to ${NAME_LENGTH_MAX} characters`)
  require('number', isCardNumber(request.number), 'is not a card number (check the digits)')
  const expiresAtMs = cardExpiresAtMs(request.expiration)
  if (expiresAtMs === undefined) require('expiration', false, 'must be MM/YY')
  else require('expiration', expiresAtMs > rules.nowUnixMs, 'is in the past')
  require('securityCode', /^\d{3,4}$/.test(request.securityCode), 'must be 3 or 4 digits')
  return [...problems, ...amountProblems(request, rules)]
}

export function amountProblems(
  { amount, currency }: AmountRequest,
  rules: { readonly currency: string },
): FieldProblem[] {
  const problems: FieldProblem[] = []
  if (!isAmount(amount)) {
    problems.push({ path: 'amount', message: `must be a whole number from 1 to ${AMOUNT_MAX}` })
  }
  if (currency !== rules.currency) {
    problems.push({ path: 'currency', message: `must be ${rules.currency}` })
  }
  return problems
}

/** Throws INVALID_ARGUMENT, which names all problems, unless there are none. */
export function assertNoProblems(fields: readonly FieldProblem[]): void {
  if (fields.length === 0) return
  const message = fields.map(({ path, message }) => `${path} ${message}`).join('; ')
  throw new AppError('INVALID_ARGUMENT', { message, fields })
}
