/** An operator's refund of all or part of a purchase. A buyer server drives it once it is open. */
import { createHash } from 'node:crypto'
import type { z } from 'zod'
import type { Purchase } from '../../buyer/purchase/ports.ts'
import { AppError } from '../../common/errors.ts'
import { unitsIn } from '../../common/money.ts'
import type { RefundBody } from '../../roles/api/bodies.ts'
import { given, refundBody } from '../../roles/server/wire.ts'
import * as requests from '../api/requests.ts'
import { buyerOf } from './names.ts'
import { checked, type OfficeCall, unlessNotFound } from './office.ts'
import { readPurchase } from './purchases.ts'
import { withAuditLog } from './audit-log.ts'

type Wanted = z.output<typeof requests.refund>

/**
 * The group takes several lines, or postage, only with a reason. That is in the feed for ever, so
 * it cannot be the operator's words.
 */
const REASON = 'The marketplace has refunded this.'

/** Without lines and postage: all that is left. PURCHASE_NOT_FOUND, NOT_REFUNDABLE. */
export async function refund(
  call: OfficeCall,
  purchaseId: string,
  request: requests.RefundRequest = {},
): Promise<RefundBody> {
  const wanted = checked(requests.refund, request)
  const { lines = [], postageOf, restock } = wanted
  const purchase = await readPurchase(call, purchaseId)
  const unique = createHash('sha256').update(call.idempotency.requestIdFor('refund'))
  const refundId = `r${unique.digest('base64url').slice(0, 22)}`
  const message = shortfall(wanted, purchase)
  // For a repeat, it is its own refund that has taken the units.
  if (message !== undefined && !(await getRefund(call, refundId).catch(unlessNotFound))) {
    throw new AppError('NOT_REFUNDABLE', { message })
  }
  const entry = {
    action: 'refund',
    subject: `purchase ${purchaseId}`,
    note: noteOf(wanted),
    account: buyerOf(purchase),
    worksBeforeUpgrade: true,
  }
  const reason = lines.length > 1 || postageOf ? REASON : ''
  const opening = { refundId, purchaseId, lines, restock, reason, ...given({ postageOf }) }
  const opened = await withAuditLog(call, entry, ({ context }) => {
    // Somebody else may have refunded some of it since it was read.
    const exactly = { ...opening, isExact: true, context: context('refund') }
    return call.office.customers.openRefund(exactly, call.withDeadline())
  })
  return refundBody(opened.refund)
}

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
  const parts = [units > 0 && `${units} ${units === 1 ? 'unit' : 'units'}`, postageOf && 'postage']
  const what = parts.filter(Boolean).join(' and ') || 'all that was left'
  return `${what}${restock ? ', to be sold again' : ''}${note && `: ${note}`}`
}

/** REFUND_NOT_FOUND */
export async function getRefund(call: OfficeCall, id: string): Promise<RefundBody> {
  const request = { context: {}, refundId: checked(requests.refundKey, { id }).id }
  return refundBody((await call.office.customers.getRefund(request, call.withDeadline())).refund)
}
