/** The REST operation that buys the cart. */
import type { Response } from 'express'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { ALL_NOTES_LENGTH_MAX, notesProblem } from '../../common/orders/buyer-details.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import type { PaymentProvider } from '../../common/payment-state.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import type { Reply } from '../../platform/http/operation.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import { tierOf } from '../../purchases/groups/records.ts'
import type { Order } from '../../purchases/request/buy.ts'
import type { CheckoutAnswer } from '../../purchases/request/checkout.ts'
import { fromZero } from '../../roles/api/bodies.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { type Hidden, nothingHidden } from '../../roles/server/accounts/hidden.ts'
import { hiddenFrom } from '../../roles/server/orders.ts'
import { afterWrite, keyOf } from '../../roles/server/writes.ts'
import * as bodies from '../api/bodies.ts'
import { paymentCard } from '../api/payment-card.ts'
import type { BuyerServer } from '../server/options.ts'
import { purchaseBody } from '../server/purchases.ts'

const define = operationsOf<BuyerServer>('Purchases')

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

function purchaseRequest(provider: PaymentProvider) {
  // Without a provider, a client gets the same refusal with and without a card.
  const card = {
    mock: paymentCard.optional().meta({ description: 'Required, unless you send `payAtPickup`.' }),
    stripe: noCard("on Stripe's page"),
    pickup: noCard('the sellers at pickup'),
    none: paymentCard.optional(),
  }[provider]
  return z
    .strictObject({ card, payAtPickup, cartVersion, inAdditionTo, ...forSellers })
    .superRefine((body, context) => {
      const message = cardProblem(body, provider)
      if (message) context.addIssue({ code: 'custom', path: ['card'], message })
    })
}

export const buyCart = define.perServer(({ config: { paymentProvider: provider } }) => {
  const isHosted = provider === 'stripe'
  return define({
    route: 'POST /v1/purchases',
    summary: 'Buy everything in the cart, or nothing',
    session: true,
    idempotent: true,
    body: purchaseRequest(provider),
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
    run: buy,
  })
})

const ACTIVITY_WITHIN_MS = 5_000

type Bought = Reply<bodies.PurchaseBody> & { readonly status: 201 | 202 }

async function buy(
  { request, response, body, deadline }: RouteInput<{ body: ReturnType<typeof purchaseRequest> }>,
  options: BuyerServer,
): Promise<Bought> {
  const { sessions } = options
  const { card, cartVersion = '', inAdditionTo = [], note = '' } = body
  const { email = '', collector = '', notes = [] } = body
  const details = email || collector || notes.length > 0 ? { email, collector, notes } : undefined
  let idempotency: Idempotency | undefined
  const onlyKey = (accountId: number): Idempotency => {
    idempotency ??= keyOf(request, accountId, options)
    return idempotency
  }
  let hasOnlyGlanced = false
  const inSession: Order['inSession'] = (open, by) => {
    hasOnlyGlanced = false
    return sessions.command(request, by, ({ accountId, tokenHash }) =>
      open(tokenHash, onlyKey(accountId)),
    )
  }
  const identify = async () => {
    const { account } = await sessions.glance(request, deadline)
    hasOnlyGlanced = true
    return { tier: tierOf(account), idempotency: onlyKey(account.id) }
  }
  const paysAtPickup = body.payAtPickup === true || options.config.pickupRules.isOnlyWay
  const order = {
    request,
    response,
    deadline,
    card,
    paysAtPickup,
    cartVersion,
    identify,
    inSession,
  }
  try {
    const answer = await options.buy({ ...order, inAdditionTo, note, details })
    const hidden = answer.isRepeat
      ? await afterWrite(() => hiddenFrom({ request, deadline }, options, [answer.purchase.id]))
      : nothingHidden
    return replyTo(answer, hidden, response)
  } finally {
    // A request that leaves the line without a command still counts as activity in its session.
    const shortDeadline = { ...deadline, atUnixMs: Date.now() + ACTIVITY_WITHIN_MS }
    if (hasOnlyGlanced) sessions.check(request, shortDeadline).catch(() => undefined)
  }
}

/** Built from the record alone, so that every repeat gets the same answer. */
function replyTo(
  { purchase, isRepeat }: CheckoutAnswer,
  hidden: Hidden,
  response: Response,
): Bought {
  const { id, state, failure } = purchase
  if (isRepeat) response.setHeader('Idempotent-Replayed', 'true')
  if (state === 'failed') {
    assert(failure !== undefined, 'a failed purchase has a reason')
    const { code, message } = failure
    throw new AppError(code, {
      ...(message === '' ? {} : { message }),
      details: { purchaseId: id },
    })
  }
  const headers = { Location: `/v1/purchases/${id}` }
  return { status: isOpen(state) ? 202 : 201, body: purchaseBody(purchase, hidden), headers }
}
