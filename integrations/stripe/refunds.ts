/**
 * Makes each refund once. A refund has its reference in its metadata, and is looked for before it
 * is made. The idempotency key only decides between servers that both have found nothing, so it
 * matters for seconds, and not for the day that Stripe keeps it.
 */
import type Stripe from 'stripe'
import type { AppError } from '../../common/errors.ts'
import { groupByKnown } from '../../common/group-by.ts'
import type { RefundResult } from '../../payment-soap/client.ts'
import { type Api, everyOf, isRefusal, StripeFailure, unavailable } from './api.ts'
import { digest, keys, note, referenceOf, VOID_REFERENCE } from './metadata.ts'
import { expanded } from './sessions.ts'

/**
 * Stripe keeps a 500 as the answer for its key, and may still carry the request out while it
 * repairs the fault (docs.stripe.com/error-low-level). So the next key is used only after this
 * time, and only if the refund has not appeared.
 */
export const REPAIR_MS = 24 * 3_600_000

/** The money is back in the Stripe account. */
export const hasFailed = ({ status }: Stripe.Refund): boolean =>
  status === 'failed' || status === 'canceled'

/** Newest first. Not by search, which may lag by an hour. */
export async function refundsOf(api: Api, intentId: string): Promise<Stripe.Refund[]> {
  const refunds: Stripe.Refund[] = []
  const pages = everyOf((paging) =>
    api.call('refunds.list', (stripe, limits) =>
      stripe.refunds.list({ payment_intent: intentId, ...paging }, limits),
    ),
  )
  for await (const refund of pages) refunds.push(refund)
  return refunds
}

/** To expand in a session, for allRefundsOf(). */
export const withRefunds = 'payment_intent.latest_charge.refunds'

/** Newest first. A charge has only its latest refunds, so this may take a request. */
export async function allRefundsOf(
  api: Api,
  intent: Stripe.PaymentIntent,
): Promise<Stripe.Refund[]> {
  const latest = expanded(intent.latest_charge)?.refunds
  return latest && !latest.has_more ? latest.data : await refundsOf(api, intent.id)
}

/** What Agora counts as given back, by reference. One that has failed is still owed. */
export function ownAmounts(refunds: readonly Stripe.Refund[]): Map<string, number> {
  const byReference = [...groupByKnown(refunds.toReversed(), referenceOf)]
  return new Map(byReference.map(([reference, [first]]) => [reference, first.amount]))
}

/** In Stripe's units. */
export function leftOf(intent: Stripe.PaymentIntent, refunds: readonly Stripe.Refund[]): number {
  const foreign = refunds.filter((one) => referenceOf(one) === undefined && !hasFailed(one))
  const gone = [...ownAmounts(refunds).values(), ...foreign.map(({ amount }) => amount)]
  return gone.reduce((left, amount) => left - amount, intent.amount_received)
}

/** `amount` is in Stripe's units. */
export type WantedRefund = {
  readonly reference: string
  readonly amount: number
  /** Stripe's id of a failed refund with this reference. */
  readonly replaces?: string
}

/** For a payment that was captured. `mayPay` gets its refunds, just before a new one is made. */
export async function refund(
  api: Api,
  intent: Stripe.PaymentIntent,
  wanted: WantedRefund,
  mayPay: (refunds: readonly Stripe.Refund[]) => Promise<boolean>,
): Promise<RefundResult> {
  const refunds = await refundsOf(api, intent.id)
  const earlier = ownAmounts(refunds).get(wanted.reference)
  if (earlier !== undefined) return earlier === wanted.amount ? 'REFUNDED' : 'OTHER_AMOUNT'
  const isVoided = intent.metadata[keys.voided] !== undefined
  // After an error, Stripe may still make this refund, so the order must not pay it in another way.
  const wasTried = keys.failedKey(wanted.reference) in intent.metadata
  if (isVoided || !(wasTried || (await mayPay(refunds)))) return 'DECLINED'
  if (wanted.amount > leftOf(intent, refunds)) return 'DECLINED'
  return (await createRefund(api, intent, wanted)) === undefined ? 'REFUNDED' : 'DECLINED'
}

/** The caller has just looked for it in vain. Resolves to Stripe's refusal, if there is one. */
export async function createRefund(
  api: Api,
  intent: Stripe.PaymentIntent,
  { reference, amount, replaces }: WantedRefund,
): Promise<StripeFailure | undefined> {
  const name = replaces ?? reference
  const round = roundOf(intent.metadata[keys.failedKey(name)], api.nowUnixMs())
  const idempotencyKey = `agora-${intent.id}-${digest(name)}-${round}`
  const metadata = { [keys.refund]: reference, ...(replaces && { [keys.replaces]: replaces }) }
  const params = { payment_intent: intent.id, amount, metadata }
  try {
    await api.call('refunds.create', (stripe, limits) =>
      stripe.refunds.create(params, { ...limits, idempotencyKey }),
    )
    return undefined
  } catch (error) {
    if (!(error instanceof StripeFailure && (error.definite || error.isKept))) throw error
    const isWanted = (one: Stripe.Refund): boolean =>
      referenceOf(one) === reference && one.metadata?.[keys.replaces] === replaces
    if ((await refundsOf(api, intent.id)).some(isWanted)) return undefined
    if (error.definite && error.reason !== 'balance_insufficient') return error
    await note(api, intent.id, { [keys.failedKey(name)]: `${round} ${api.nowUnixMs()}` })
    throw postponed(`in a day. ${error.message}`)
  }
}

/** The number of the key that all servers use now. Throws while they wait for a repair. */
function roundOf(failedKey: string | undefined, nowUnixMs: number): number {
  const [, round, failedAtUnixMs] = /^(\d+) (\d{1,15})$/.exec(failedKey ?? '') ?? []
  if (round === undefined) return 0
  const nextAtUnixMs = Number(failedAtUnixMs) + REPAIR_MS
  if (nowUnixMs >= nextAtUnixMs) return Number(round) + 1
  throw postponed(`at ${new Date(nextAtUnixMs).toISOString()}`)
}

const postponed = (when: string): AppError =>
  unavailable(`a refund has met an error, and is tried again ${when}`, { isPostponed: true })

/**
 * Voids a payment that was captured. It needs no key: without an amount, Stripe refunds what is
 * left, and that only once.
 */
export async function giveAllBack(api: Api, intent: Stripe.PaymentIntent): Promise<void> {
  const refunds = await refundsOf(api, intent.id)
  const isBack = ownAmounts(refunds).has(VOID_REFERENCE) || leftOf(intent, refunds) <= 0
  const outcome = isBack ? 'refunded' : await refundRest(api, intent)
  await note(api, intent.id, { [keys.voided]: outcome })
}

async function refundRest(api: Api, intent: Stripe.PaymentIntent): Promise<string> {
  const params = { payment_intent: intent.id, metadata: { [keys.refund]: VOID_REFERENCE } }
  try {
    await api.call('refunds.create', (stripe, limits) => stripe.refunds.create(params, limits))
    return 'refunded'
  } catch (error) {
    if (!isRefusal(error)) throw error
    if (error.reason === 'charge_already_refunded') return 'refunded'
    // The buyer's bank has taken the money back. If it returns, that is a problem (problems.ts).
    if (expanded(intent.latest_charge)?.disputed) return 'disputed'
    throw unavailable(`a voided payment cannot be given back. ${error.message}`)
  }
}
