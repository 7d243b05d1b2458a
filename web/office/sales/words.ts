/** What the office says about a purchase. */
import { isOpen, type PurchaseState } from '../../../common/purchase-states.ts'
import type { ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import type { Tone } from '../../kit/components.tsx'
import { timeText } from '../../kit/words.ts'

export type Screening = NonNullable<ManagedPurchaseBody['screening']>

export function stateOf({ state, total, refundable, failure }: ManagedPurchaseBody): {
  text: string
  tone: Tone
} {
  if (state === 'review') return { text: 'Waits for a review', tone: 'warning' }
  if (isOpen(state)) return { text: 'Under way', tone: 'plain' }
  if (state === 'failed')
    return { text: failure?.code === 'PURCHASE_REFUSED' ? 'Refused' : 'Failed', tone: 'bad' }
  if (refundable.amount === total.amount) return { text: 'Paid', tone: 'good' }
  return { text: refundable.amount === 0 ? 'Refunded' : 'Partly refunded', tone: 'plain' }
}

export const limitText = ({ at, approves }: NonNullable<Screening['limit']>): string =>
  `If nobody decides, it is ${approves ? 'approved' : 'refused'} on ${timeText(at)}.`

export const stepTexts: Readonly<Record<PurchaseState, string>> = {
  pending: 'Begun',
  queued: 'Queued',
  admitted: 'Its turn',
  reserved: 'Reserved',
  review: 'In review',
  approved: 'Approved',
  paid: 'Paid',
  completed: 'Completed',
  releasing: 'Undoing',
  failed: 'Failed',
}
