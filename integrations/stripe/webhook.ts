/**
 * Verifies a webhook of Stripe, and finds the purchase that it is about. Nothing else of it is
 * used: events get lost, repeated and reordered, so the caller asks Stripe for the present state.
 */
import type Stripe from 'stripe'
import { AppError } from '../../common/errors.ts'
import { loadSdk, type StripeOptions } from './api.ts'
import type { StripeSettings } from './config.ts'
import { isSurelyOurs } from './lineage.ts'
import { purchaseOf } from './metadata.ts'

export const SIGNATURE_HEADER = 'Stripe-Signature'

export type Webhook = {
  /** Exactly as it has arrived. */
  readonly body: Uint8Array | string
  readonly signature: string | undefined
}

export type WebhookSettings = StripeSettings & Pick<StripeOptions, 'readLineage'>

export type Hint = {
  /** The id of the purchase whose payment may have changed. */
  readonly reference: string
  /** Only for a Checkout Session that is ours even if no purchase has it on record. */
  readonly checkoutId?: string
}

/** An older signature is refused. Stripe signs each delivery anew. */
const TOLERANCE_SECONDS = 300

/** Undefined: it is about no payment of ours. Rejects with INVALID_ARGUMENT unless it is signed. */
export async function readWebhook(
  { body, signature = '' }: Webhook,
  settings: WebhookSettings,
  nowUnixMs = Date.now(),
): Promise<Hint | undefined> {
  const secret = settings.webhookSecret
  if (secret === undefined) throw refused('This marketplace takes no webhooks of Stripe')
  const { webhooks } = await loadSdk()
  let event: Stripe.Event
  try {
    const tolerance = TOLERANCE_SECONDS
    event = webhooks.constructEvent(body, signature, secret, tolerance, undefined, nowUnixMs)
  } catch {
    // The SDK's error has the whole body.
    throw refused(`The header ${SIGNATURE_HEADER} is missing, too old, or not for this event`)
  }
  const { object } = event.data
  if (!('object' in object)) return undefined
  if (object.object !== 'checkout.session' && object.object !== 'payment_intent') return undefined
  const reference = purchaseOf(object, settings)
  if (reference === undefined) return undefined
  const isOurPage =
    object.object === 'checkout.session' && isSurelyOurs(object, await settings.readLineage?.())
  return { reference, ...(isOurPage && { checkoutId: object.id }) }
}

const refused = (message: string): AppError => new AppError('INVALID_ARGUMENT', { message })
