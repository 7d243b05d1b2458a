/** What the operator decides about an order: a refund, a return, a failed refund, a lost dispute. */
import { formatMoney } from '../../common/money.ts'
import { postageChoice } from '../../common/orders/never-came.ts'
import type { OrderReply__Output } from '../../db-products/api.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { orderIn } from '../../roles/server/order-bodies.ts'
import type { ManagedOrderBody } from '../api/bodies.ts'
import * as requests from '../api/order-requests.ts'
import { type Entry, finishing, withAuditLog } from './audit-log.ts'
import { checked, type OfficeCall } from './office.ts'
import { orderBodies } from './orders.ts'
import { refuseRepeat, unitsNote } from './repeated-refund.ts'

type Write = { readonly context: WriteContext; readonly orderId: number }

type Decision = Pick<Entry, 'action' | 'note'> & {
  readonly orderId: number
  readonly mayRepeat?: boolean
}

/** Words for the buyer and the seller stay at the order, where deleting an account erases them. */
async function decide(
  call: OfficeCall,
  { orderId, mayRepeat = true, ...named }: Decision,
  send: (write: Write) => Promise<OrderReply__Output>,
): Promise<ManagedOrderBody> {
  const entry = { ...named, subject: `order ${orderId}` }
  const reply = await withAuditLog(call, entry, async (begun) => {
    if (!mayRepeat) await refuseRepeat(call, entry, begun)
    return await send({ context: begun.context('order'), orderId })
  })
  const [body] = await finishing('It is decided.', () => orderBodies(call, [orderIn(reply)]))
  return body as ManagedOrderBody
}

function amountText({ office: { config } }: OfficeCall, amount: number): string {
  return formatMoney({ amount, currency: config.currency }, config.currencyDecimals)
}

/** ORDER_NOT_FOUND, NOT_REFUNDABLE, ALREADY_REFUNDED */
export function refundOrder(
  call: OfficeCall,
  orderId: number,
  request: requests.OrderRefundRequest,
): Promise<ManagedOrderBody> {
  const {
    shipped = [],
    open = [],
    postage = 0,
    amount = 0,
    amounts = [],
    again: mayRepeat = false,
    ...fields
  } = checked(requests.orderRefund, request)
  const ofLines = amounts.reduce((sum, one) => sum + one.amount, 0)
  const named = amounts.length > 1 ? `${amounts.length} lines` : amounts[0]?.itemId
  const note = [
    ...unitsNote([...shipped, ...open]),
    ...(postage > 0 ? [`${amountText(call, postage)} of postage`] : []),
    ...(amount > 0 ? [amountText(call, amount)] : []),
    ...(ofLines > 0 ? [`${amountText(call, ofLines)} of ${named}`] : []),
  ].join(', ')
  return decide(call, { orderId, action: 'refund order', note, mayRepeat }, (write) => {
    const refund = { ...write, shipped, open, postage, amount, amounts, ...fields }
    return call.office.products.refundOrder(refund, call.withDeadline())
  })
}

/** ORDER_NOT_FOUND, NOT_RETURNABLE */
export function decideReturn(
  call: OfficeCall,
  { id: orderId, number }: { readonly id: number; readonly number: number },
  request: requests.VerdictRequest,
): Promise<ManagedOrderBody> {
  const {
    state: stage,
    verdict: words,
    amount = 0,
    withPostage,
    restock,
  } = checked(requests.verdict, request)
  const action = stage === 'refunded' ? 'accept return' : 'refuse return'
  return decide(call, { orderId, action, note: `return ${number}` }, (write) => {
    const answer = {
      ...write,
      number,
      stage,
      words,
      amount,
      ...postageChoice(withPostage),
      restock,
    }
    return call.office.products.answerReturn(answer, call.withDeadline())
  })
}

/** ORDER_NOT_FOUND, NOT_REFUNDABLE */
export function repeatRefunds(
  call: OfficeCall,
  orderId: number,
  request: requests.RepaymentRequest = {},
): Promise<ManagedOrderBody> {
  const { isPaidElsewhere, reference } = checked(requests.repayment, request)
  const action = isPaidElsewhere ? 'record refund as paid' : 'try refund again'
  return decide(call, { orderId, action }, (write) =>
    call.office.products.repeatRefunds(
      { ...write, isPaidElsewhere, reference },
      call.withDeadline(),
    ),
  )
}

/** ORDER_NOT_FOUND, NOT_REFUNDABLE */
export function decideDispute(
  call: OfficeCall,
  orderId: number,
  request: requests.DisputeRequest,
): Promise<ManagedOrderBody> {
  const { borneBy } = checked(requests.dispute, request)
  const note = borneBy === 'other-order' ? 'it was for another order' : `the ${borneBy} bears it`
  return decide(call, { orderId, action: 'decide dispute', note }, (write) =>
    call.office.products.decideDispute({ ...write, borneBy }, call.withDeadline()),
  )
}
