/**
 * Says whose a payment is (decision 0080). STRIPE_MARKETPLACE cannot tell, because settings get
 * copied. So each payment is marked with two times from the marketplace's own data.
 */
import type Stripe from 'stripe'
import { AppError } from '../../common/errors.ts'
import { type Api, type Lineage, pageAfter } from './api.ts'
import { keys, type Marked, note, purchaseOf } from './metadata.ts'

/**
 * `own`: of this marketplace, or of one that it has replaced. `later`: of a restore that has
 * replaced this one. `unmarked`: of whoever ran 0.5.0 or earlier under this name.
 */
type Owner = 'own' | 'later' | 'foreign' | 'unmarked'

/** Undefined `lineage`: no marketplace runs, as for `./agora stripe check`. Then the name decides. */
export function ownerOf({ metadata }: Marked, lineage: Lineage | undefined): Owner {
  if (lineage === undefined) return 'own'
  const founded = metadata?.[keys.founded]
  if (founded === undefined) return 'unmarked'
  if (Number(founded) !== lineage.foundedAtMs) return 'foreign'
  return Number(metadata?.[keys.restored]) > lineage.restoredAtMs ? 'later' : 'own'
}

/**
 * Whether it is ours even if no purchase has it on record. Only a restore loses the record of a
 * payment, so without one, an unmarked payment that we do not know is somebody else's.
 */
export function isSurelyOurs(object: Marked, lineage: Lineage | undefined): boolean {
  const owner = ownerOf(object, lineage)
  return owner === 'own' || (owner === 'unmarked' && lineage?.wasRestored === true)
}

export function isOfOthers(object: Marked, lineage: Lineage | undefined): boolean {
  return ['later', 'foreign'].includes(ownerOf(object, lineage))
}

export function marksOf(lineage: Lineage | undefined): Stripe.Metadata {
  if (lineage === undefined) return {}
  const { foundedAtMs, restoredAtMs } = lineage
  return { [keys.founded]: String(foundedAtMs), [keys.restored]: String(restoredAtMs) }
}

/**
 * Ours among the account's newest hundred, newest first. Rejects with PAYMENT_UNAVAILABLE if a
 * restore has marked one of them, and so has taken over.
 */
export async function refuseIfReplaced(api: Api): Promise<Stripe.PaymentIntent[]> {
  if (api.lineage === undefined) return []
  const { data } = await api.call('paymentIntents.list', (stripe, limits) =>
    stripe.paymentIntents.list(pageAfter(undefined), limits),
  )
  const named = data.filter((intent) => purchaseOf(intent, api.settings) !== undefined)
  const later = named.find((intent) => ownerOf(intent, api.lineage) === 'later')
  if (later !== undefined) throw new Replaced(Number(later.metadata[keys.restored]))
  return named.filter((intent) => isSurelyOurs(intent, api.lineage))
}

/** It is indefinite, so that no purchase or refund is given up for it. */
export class Replaced extends AppError {
  constructor(restoredAtMs: number) {
    const message =
      `A restore of ${new Date(restoredAtMs).toISOString()} has taken over this marketplace's ` +
      'payments, so this copy leaves them alone. Stop it. To go on with it instead, stop both, ' +
      'and run ./agora after-restore here'
    super('PAYMENT_UNAVAILABLE', { definite: false, message })
  }
}

/**
 * Marks the newest payment as this restore's, where the original finds it if it ever runs again.
 * It can be repeated. Rejects like refuseIfReplaced().
 */
export async function takeOver(api: Api): Promise<void> {
  const ours = await refuseIfReplaced(api)
  const newest = ours.find(({ status }) => status === 'succeeded' || status === 'requires_capture')
  const restoredAtMs = api.lineage?.restoredAtMs ?? 0
  if (newest === undefined || Number(newest.metadata[keys.restored] ?? 0) >= restoredAtMs) return
  await note(api, newest.id, marksOf(api.lineage))
}
