/** What the office says about a purchase. */
import { isOpen, type PurchaseState } from '../../../common/purchase-states.ts'
import type { ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import type { Tone } from '../../kit/components.tsx'
import { timeText } from '../../kit/words.ts'

export type Screening = NonNullable<ManagedPurchaseBody['screening']>

type Label = { readonly text: string; readonly tone: Tone }

/** By the code of the failure. */
const endings: Readonly<Record<string, Label>> = {
  PURCHASE_REFUSED: { text: 'Declined', tone: 'bad' },
  PURCHASE_CANCELLED: { text: 'Cancelled', tone: 'plain' },
  ACCOUNT_RESTRICTED: { text: 'Cancelled', tone: 'plain' },
  PURCHASE_EXPIRED: { text: 'Expired', tone: 'plain' },
}

export function stateOf({ state, total, refundable, failure }: ManagedPurchaseBody): Label {
  if (state === 'review') return { text: 'In review', tone: 'warning' }
  if (state === 'unpaid') return { text: 'Awaiting payment', tone: 'plain' }
  if (isOpen(state)) return { text: 'Processing', tone: 'plain' }
  if (state === 'failed') return endings[failure?.code ?? ''] ?? { text: 'Failed', tone: 'bad' }
  if (refundable.amount === total.amount) return { text: 'Paid', tone: 'good' }
  return { text: refundable.amount === 0 ? 'Refunded' : 'Partially refunded', tone: 'plain' }
}

export const limitText = ({ at, approves }: NonNullable<Screening['limit']>): string =>
  `If nobody decides, it is ${approves ? 'approved' : 'declined'} on ${timeText(at)}.`

export const stepTexts: Readonly<Record<PurchaseState, string>> = {
  pending: 'Started',
  queued: 'Queued',
  admitted: 'Left the queue',
  reserved: 'Reserved',
  unpaid: 'At Stripe',
  review: 'In review',
  approved: 'Approved',
  paid: 'Paid',
  completed: 'Completed',
  releasing: 'Cancelling',
  failed: 'Failed',
}
