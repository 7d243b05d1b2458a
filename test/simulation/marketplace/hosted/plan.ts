/** What buyers do on Stripe's page, and what goes wrong there, as a value that fast-check can shrink. */
import * as fc from 'fast-check'
import type { Fault } from '../../../stripe/account.ts'

export type Payer = {
  /** After the purchase has come into this state. From `releasing` on, it is too late. */
  readonly pays: { readonly on: 'unpaid' | 'releasing'; readonly afterMs: number } | undefined
  /** As soon as the page is there, the buyer tries a card that is declined. */
  readonly triesBadCard: boolean
  /** After the page is there. */
  readonly cancels: { readonly afterMs: number; readonly diesAfter: number } | undefined
}

export type HostedPlan = {
  /** Carts take these in turn. */
  readonly payers: readonly Payer[]
  /** Webhooks take these in turn. One arrives once after each delay. Without any, it is lost. */
  readonly deliveries: readonly (readonly number[])[]
  /** Each server that gets a webhook dies at this point. */
  readonly hintedDieAfter: number
  /** Probability, per request, that Stripe answers 409, 429 or 500, or not at all. */
  readonly faultRate: number
  /** Stripe carries out the requests that it has answered with 500, this late. */
  readonly repairAtMs: number | undefined
  /** The first request that makes a refund meets this. */
  readonly refundFault?: Fault
  readonly unitsMax: number
}

/** Group time moves in steps, so the wait ends up to 5 s earlier or later. */
export const limitSeconds = 12

/** What opens a purchase in place of a card. */
export const page = { provider: 'stripe', returnUrl: 'http://127.0.0.1/purchase', limitSeconds }

export const goodPayer: Payer = {
  pays: { on: 'unpaid', afterMs: 1_000 },
  triesBadCard: false,
  cancels: undefined,
}

export const calmPlan: HostedPlan = {
  payers: [goodPayer],
  deliveries: [[100]],
  hintedDieAfter: Infinity,
  faultRate: 0,
  repairAtMs: undefined,
  unitsMax: 0,
}

const oneOf = fc.constantFrom
const within = (min: number, max: number) => fc.integer({ min, max })
const diesAfter = fc.oneof({ weight: 2, arbitrary: fc.constant(Infinity) }, within(1, 24))

const paying = fc.oneof(
  { weight: 4, arbitrary: fc.record({ on: oneOf('unpaid'), afterMs: within(0, 3_000) }) },
  { weight: 2, arbitrary: fc.record({ on: oneOf('unpaid'), afterMs: within(9_000, 18_000) }) },
  { weight: 2, arbitrary: fc.record({ on: oneOf('releasing'), afterMs: within(0, 150) }) },
  fc.constant(undefined),
)

/** Whoever cancels does so just before or after paying. */
const payer: fc.Arbitrary<Payer> = fc
  .tuple(paying, fc.boolean(), oneOf(false, false, true), within(-200, 400), diesAfter)
  .map(([pays, triesBadCard, isCancelling, offMs, diesAfter]) => {
    const afterMs = Math.max(0, (pays?.afterMs ?? 0) + offMs)
    return { pays, triesBadCard, cancels: isCancelling ? { afterMs, diesAfter } : undefined }
  })

export const hostedPlans: fc.Arbitrary<HostedPlan> = fc.record({
  payers: fc.array(payer, { minLength: 1, maxLength: 4 }),
  deliveries: fc.array(fc.array(oneOf(0, 100, 100, 2_000, 20_000), { maxLength: 2 }), {
    minLength: 1,
    maxLength: 3,
  }),
  hintedDieAfter: diesAfter,
  faultRate: oneOf(0, 0, 0.1, 0.3),
  repairAtMs: fc.option(within(5_000, 50_000), { nil: undefined, freq: 2 }),
  unitsMax: oneOf(0, 0, 0, 4),
})
