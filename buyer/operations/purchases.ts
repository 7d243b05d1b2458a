/** The REST operations for buying the cart, and for purchases. */
import { z } from 'zod'
import { recipientLimits } from '../../common/orders/address.ts'
import { ALL_NOTES_LENGTH_MAX, notesProblem } from '../../common/orders/buyer-details.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { PaymentProvider } from '../../common/payment-state.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { fromZero, page } from '../../roles/api/bodies.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import * as bodies from '../api/bodies.ts'
import { paymentCard } from '../api/payment-card.ts'

/** A client that was written for cards must be told, not ignored. `where`: the buyer pays. */
const noCard = (where: string) =>
  z
    .unknown()
    // The generator of /openapi.json cannot describe z.never().
    .refine(
      () => false,
      `must be left out: this marketplace takes no card numbers. The buyer pays ${where}`,
    )
    .transform(() => undefined)
    .optional()
    .meta({
      description: `Never send one. The buyer pays ${where}.`,
      not: {},
      readOnly: true,
    })

const payAtPickup = z
  .boolean({ error: 'must be true or false' })
  .optional()
  .meta({
    description: 'Instead of a card, if the cart has `canPayAtPickup`. The buyer pays each seller.',
    examples: [false],
  })

const cartVersion = bodies.cartVersion.optional().meta({
  description:
    'Of the cart that the buyer has seen. If the cart is another one now, nothing is bought ' +
    '(CART_CHANGED). Without it, you buy whatever is in the cart.',
})

const inAdditionTo = z
  .array(field.purchaseId, { error: 'must be a list of purchase ids' })
  .optional()
  .meta({
    description:
      "The ids of the cart's `otherPurchases`, if the buyer wants their items a second time. If " +
      'one is missing, nothing is bought (PURCHASE_IN_PROGRESS or ALREADY_BOUGHT).',
    examples: [[]],
  })

const note = formText([0, orderLimits.note], 'Please ring twice.').optional().meta({
  description:
    "For this marketplace's sellers in the cart, if it has a delivery. It is erased with the address.",
})

/** A cart has at most so many sellers. */
const NOTES_MAX = 100

const notes = z
  .array(
    z.strictObject({
      sellerId: fromZero.meta({ examples: [7] }),
      text: formText([1, orderLimits.note], 'Sliced, please.'),
    }),
    { error: 'must be a list, each entry with a sellerId and a text' },
  )
  .max(NOTES_MAX, { error: `must have at most ${NOTES_MAX} entries` })
  .superRefine((all, context) => {
    const message = notesProblem(all)
    if (message) context.addIssue({ code: 'custom', message })
  })
  .optional()
  .meta({
    description:
      'Like `note`, but only the named seller reads each. Together they may have ' +
      `${ALL_NOTES_LENGTH_MAX} characters.`,
  })

const email = emailAddress.optional().meta({
  description:
    "For this marketplace's sellers in the cart, to reach the buyer. Without it, they get no " +
    'email address. It is erased with the address, or with the account.',
})

const collector = formText([0, recipientLimits.name], 'Ada Lovelace').optional().meta({
  description:
    'Who collects, for the sellers of pickups. The cart must have one. It is erased like `email`.',
})

const forSellers = { note, notes, email, collector }

const location = { Location: 'The path of the purchase' }

const hostedProblems = ['QUANTITY_LIMIT', 'PURCHASE_CANCELLED', 'PURCHASE_EXPIRED'] as const

export const problemsOfProvider = (provider: PaymentProvider) =>
  (({ mock: [], stripe: hostedProblems, pickup: [], none: ['CHECKOUT_CLOSED'] }) as const)[provider]

function cardProblem(
  { card, payAtPickup }: { readonly card?: unknown; readonly payAtPickup?: boolean | undefined },
  provider: PaymentProvider,
): string | undefined {
  if (payAtPickup) return card === undefined ? undefined : 'must be left out with payAtPickup'
  return provider === 'mock' && card === undefined ? 'is required' : undefined
}

export function buyCart(provider: PaymentProvider) {
  const isHosted = provider === 'stripe'
  // Without a provider, a client gets the same refusal with and without a card.
  const card = {
    mock: paymentCard.optional().meta({ description: 'Required, unless you send `payAtPickup`.' }),
    stripe: noCard("on Stripe's page"),
    pickup: noCard('the sellers at pickup'),
    none: paymentCard.optional(),
  }[provider]
  const purchaseRequest = z
    .strictObject({ card, payAtPickup, cartVersion, inAdditionTo, ...forSellers })
    .superRefine((body, context) => {
      const message = cardProblem(body, provider)
      if (message) context.addIssue({ code: 'custom', path: ['card'], message })
    })
  return defineOperation({
    method: 'post',
    path: '/v1/purchases',
    id: 'buyCart',
    tag: 'Purchases',
    summary: 'Buy everything in the cart, or nothing',
    session: true,
    idempotent: true,
    body: purchaseRequest,
    replies: {
      201: { description: 'The completed purchase', schema: bodies.purchase, headers: location },
      202: {
        description:
          (isHosted
            ? 'Send the buyer to `payment.url`, as soon as it has one. Until then it '
            : 'It ') +
          'waits in the queue or for a review, or has not ended within 10 s. Get the path ' +
          'in Location for the outcome',
        schema: bodies.purchase,
        headers: location,
      },
    },
    problems: [
      'ACCOUNT_RESTRICTED',
      'CART_EMPTY',
      'CART_CHANGED',
      'ALREADY_BOUGHT',
      'IDEMPOTENCY_MISMATCH',
      'CURRENCY_MISMATCH',
      'PURCHASE_IN_PROGRESS',
      'OUT_OF_STOCK',
      'PRICE_CHANGED',
      'PARTNER_UNAVAILABLE',
      'UNDELIVERABLE',
      'PAYMENT_DECLINED',
      'PURCHASE_REFUSED',
      'PURCHASE_ABANDONED',
      ...new Set(['QUANTITY_LIMIT', ...problemsOfProvider(provider)] as const),
    ],
  })
}

export const listPurchases = defineOperation({
  method: 'get',
  path: '/v1/purchases',
  id: 'listPurchases',
  tag: 'Purchases',
  summary: 'List your purchases, newest first',
  session: true,
  query: z.strictObject(field.page),
  replies: {
    200: { description: 'A page of purchases', schema: page(bodies.purchase) },
  },
})

const preferHeader = z.object({
  Prefer: z
    .string()
    .meta({ description: '`wait=10`: if it has not ended, wait for that, up to 10 s (RFC 7240).' })
    .optional(),
})

export const showPurchase = defineOperation({
  method: 'get',
  path: '/v1/purchases/{id}',
  id: 'showPurchase',
  tag: 'Purchases',
  summary: 'Show one of your purchases',
  session: true,
  params: z.strictObject({ id: field.purchaseId }),
  headers: preferHeader,
  replies: { 200: { description: 'The purchase', schema: bodies.purchase } },
  problems: ['PURCHASE_NOT_FOUND'],
})

export const cancelPurchase = defineOperation({
  method: 'post',
  path: '/v1/purchases/{id}/cancellation',
  id: 'cancelPurchase',
  tag: 'Purchases',
  summary: 'Give up a purchase that waits for its payment',
  description: 'Its units go back on sale, and its cart is unlocked.',
  session: true,
  idempotent: true,
  params: z.strictObject({ id: field.purchaseId }),
  replies: {
    200: {
      description: 'The purchase: `failed`, or `releasing` until the provider has answered',
      schema: bodies.purchase,
    },
  },
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'IDEMPOTENCY_MISMATCH'],
})
