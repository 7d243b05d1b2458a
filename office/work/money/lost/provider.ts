/** Asks the provider about a lost payment, and notes what has happened to its money there. */
import { modeOfKey } from '../../../../purchases/payments/other-mode.ts'
import type { Providers } from '../../../../purchases/ports.ts'
import { AppError } from '../../../../common/errors.ts'
import { type Mode, modeOfPayment } from '../../../../common/ledger/modes.ts'
import type { LostState } from '../../../../common/lost-payments.ts'
import type { StripeConfig } from '../../../../integrations/stripe/config.ts'
import type { PaymentDetails } from '../../../../integrations/stripe/details.ts'
import type { StripeRecords } from '../../../../integrations/stripe/records.ts'
import { advanceLost, type LostPayment, readLost, type RecordsCall } from './records.ts'

export type ProviderCall = RecordsCall & {
  readonly office: {
    readonly config: Pick<StripeConfig, 'stripe'>
    readonly providers: Providers
    readonly stripe: StripeRecords | undefined
  }
}

export const modeOf = ({ checkoutId: id }: LostPayment): Mode =>
  modeOfPayment(id === '' ? null : { id }) ?? 'live'

/** What is known without asking. */
export function recordedDetails(lost: LostPayment): PaymentDetails {
  const { checkoutId: id, amountLeft, chargedAtMs } = lost
  const nobody = { last4: '', name: '', email: '', address: [] }
  const nothing = { goods: undefined, description: '', isDisputed: false, foreignRefunds: [] }
  return { id, amountLeft, paidAtUnixMs: chargedAtMs, ...nobody, ...nothing }
}

async function askProvider(call: ProviderCall, lost: LostPayment): Promise<PaymentDetails> {
  if (lost.kind === 'refund') return recordedDetails(lost)
  if (lost.checkoutId === '') return await askMock(call, lost)
  const { stripe, config } = call.office
  const keyMode = config.stripe && modeOfKey(config.stripe)
  // A live key cannot see a test payment, which has no money to keep or to give back.
  if (keyMode === 'live' && modeOf(lost) === 'test') {
    return { ...recordedDetails(lost), amountLeft: 0 }
  }
  if (stripe === undefined || keyMode !== modeOf(lost)) {
    const message = `${lost.id} was paid at Stripe, but STRIPE_SECRET_KEY is ${stripe ? 'a test key' : 'not set'}.`
    throw new AppError('PAYMENT_UNAVAILABLE', { message })
  }
  const checkout = { reference: lost.purchaseId, checkoutId: lost.checkoutId }
  return await stripe.details(checkout, call.withDeadline().deadline)
}

async function askMock(call: ProviderCall, lost: LostPayment): Promise<PaymentDetails> {
  const { payments } = call.office.providers
  const payment = await payments.getPayment(lost.purchaseId, call.withDeadline().deadline)
  // Its ledger may be missing only for a while.
  if (payment.status === 'UNKNOWN') return recordedDetails(lost)
  if (payment.status !== 'APPROVED') return { ...recordedDetails(lost), amountLeft: 0 }
  const { amount, refunded = 0, last4 } = payment.charged
  return { ...recordedDetails(lost), amountLeft: amount.amount - refunded, last4 }
}

export type Followed = { readonly lost: LostPayment; readonly details: PaymentDetails }

const isUndecided = ({ state }: LostPayment): boolean => state === 'open' || state === 'disputed'

/**
 * A refund or a dispute at the provider ends a case that is not decided. A dispute that is won opens
 * it again. No money moves. PAYMENT_UNAVAILABLE.
 */
export async function follow(call: ProviderCall, before: LostPayment): Promise<Followed> {
  const details = await askProvider(call, before)
  if (!isUndecided(before)) return { lost: before, details }
  const { amountLeft, isDisputed, foreignRefunds } = details
  // No seller has this money, so such a refund needs nothing from the operator.
  for (const id of before.booked.lines.length === 0 ? foreignRefunds : []) {
    await call.office.stripe?.dismiss(id, call.withDeadline().deadline)
  }
  const to: LostState = amountLeft === 0 ? 'refunded' : isDisputed ? 'disputed' : 'open'
  const isSame = to === before.state && (to === 'disputed' || amountLeft === before.amountLeft)
  return { lost: isSame ? before : await advanceLost(call, before, to, { amountLeft }), details }
}

/**
 * Resolves with those that are still not decided. `mayHaveChanged` picks among the open ones, because
 * Stripe limits the reads of a month.
 */
export async function followAll(
  call: ProviderCall,
  mayHaveChanged: (lost: LostPayment) => boolean,
): Promise<Followed[]> {
  const all: Followed[] = []
  for (const lost of (await readLost(call)).filter(isUndecided)) {
    if (lost.state === 'disputed' || mayHaveChanged(lost)) all.push(await follow(call, lost))
  }
  return all.filter(({ lost }) => isUndecided(lost))
}
