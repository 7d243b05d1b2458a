/** An operator's refund of all or part of a purchase. A buyer server drives it once it is open. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { unitsIn } from '../../common/money.ts'
import { plural } from '../../common/plural.ts'
import type { Purchase } from '../../purchases/ports.ts'
import { refund as refundAnswer } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { findRefund } from '../../roles/server/refunds.ts'
import { refundBody } from '../../roles/server/wire.ts'
import * as requests from '../api/requests.ts'
import { withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { buyerOf } from './names.ts'
import { readPurchase } from './purchases.ts'
import { refundInParts, type Wanted } from './refund-parts.ts'
import { refuseRepeat, unitsNote } from './repeated-refund.ts'

const define = operationsOf('Purchases and orders')

export const refund = define({
  route: 'POST /v1/purchases/{id}/refunds',
  summary: 'Refund all or part of a purchase',
  description:
    'A buyer server finishes the refund within seconds. Refunded units that have not left ' +
    'are cancelled. If that leaves nothing of an order to ship, its shipping is refunded, too.',
  params: requests.purchaseKey,
  body: requests.refund,
  answer: refundAnswer,
  problems: ['PURCHASE_NOT_FOUND', 'NOT_REFUNDABLE', 'ALREADY_REFUNDED'],
  async run(call, { id: purchaseId, ...wanted }) {
    const purchase = await readPurchase(call, purchaseId)
    const unique = createHash('sha256').update(call.idempotency.requestIdFor('refund'))
    const refundId = `r${unique.digest('base64url').slice(0, 22)}`
    const known = await findRefund(call.office.customers, refundId, call.withDeadline().deadline)
    const message = shortfall(wanted, purchase)
    // For a repeat, it is its own refund that has taken the units.
    if (message !== undefined && !known) throw new AppError('NOT_REFUNDABLE', { message })
    const entry = {
      action: 'refund',
      subject: `purchase ${purchaseId}`,
      note: noteOf(wanted),
      account: buyerOf(purchase),
    }
    return await withAuditLog(call, entry, async (begun) => {
      const { context } = begun
      if (known && !known.decision) return refundBody(known)
      // Shipping, or all that is left, cannot be refunded twice.
      if (wanted.lines && !wanted.again && !known) await refuseRepeat(call, entry, begun)
      return await refundInParts({ call, purchase, wanted, refundId, context })
    })
  },
})

/** Why the purchase does not have all that is wanted. Undefined: it has. */
function shortfall({ lines = [], postageOf = [] }: Wanted, purchase: Purchase): string | undefined {
  const { id, state } = purchase
  if (state !== 'completed') return `Purchase ${id} is not completed. Its state is: ${state}`
  for (const { itemId, quantity } of lines) {
    const line = purchase.lines.find((one) => one.itemId === itemId)
    if (line === undefined) return `Purchase ${id} has no item ${itemId}`
    const left = line.quantity - line.refunded
    if (left === 0) return `All units of item ${itemId} are refunded already`
    if (left < quantity) return `Only ${left} of the units of item ${itemId} can be refunded`
  }
  for (const sender of postageOf) {
    const paid = purchase.postage.find((one) => one.sender === sender)
    if (paid === undefined) return `Purchase ${id} has paid no postage to sender ${sender}`
    if (paid.isRefunded) return `The postage of sender ${sender} is refunded already`
  }
  return undefined
}

function noteOf({ lines = [], postageOf, restock, note }: Wanted): string {
  const units = unitsIn(lines)
  const parts = [
    units > 0 && `${units} ${plural(units, 'unit')} (${unitsNote(lines).join(', ')})`,
    postageOf && 'postage',
  ]
  const what = parts.filter(Boolean).join(' and ') || 'all that was left'
  return `${what}${restock ? ', to be sold again' : ''}${note && `: ${note}`}`
}

export const getRefund = define({
  route: 'GET /v1/refunds/{id}',
  summary: 'Show a refund',
  params: z.strictObject({ id: field.refundId }),
  answer: refundAnswer,
  problems: ['REFUND_NOT_FOUND'],
  async run(call, { id }) {
    const request = { context: {}, refundId: id }
    return refundBody((await call.office.customers.getRefund(request, call.withDeadline())).refund)
  },
})
