/**
 * The refund of a sale or a purchase is decided at its order, and then opened in the customers
 * group. If its server dies in between, a buyer server finds it at the order and opens it.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Money } from '../../common/money.ts'
import type {
  OpenRefundRequest,
  Refund__Output,
  RefundReply__Output,
} from '../../db-customers/api.ts'
import type {
  DueRefund__Output,
  RefundOrderRequest,
  RefundSalesRequest,
} from '../../db-products/api.ts'
import type { Customers, Groups, WriteContext } from './groups.ts'

export async function findRefund(
  customers: Pick<Customers, 'getRefund'>,
  refundId: string,
  deadline: Deadline,
): Promise<Refund__Output | undefined> {
  try {
    return (await customers.getRefund({ context: {}, refundId }, { deadline })).refund ?? undefined
  } catch (error) {
    if (error instanceof AppError && error.code === 'REFUND_NOT_FOUND') return undefined
    throw error
  }
}

type Due = Pick<DueRefund__Output, 'id' | 'purchaseId' | 'reason'> &
  Partial<Pick<DueRefund__Output, 'restock' | 'sellerId' | 'decision'>> & {
    readonly lines: Readonly<DueRefund__Output['lines']>
    readonly postageOf?: readonly string[]
    readonly isExact?: boolean
  }

/** Once for each id. NOT_REFUNDABLE if somebody has refunded its units already. */
export function openDueRefund(
  customers: Pick<Customers, 'openRefund'>,
  {
    id: refundId,
    lines,
    postageOf = [],
    ...due
  }: Due & Required<Pick<OpenRefundRequest, 'context'>>,
  deadline: Deadline,
): Promise<RefundReply__Output> {
  const { context, purchaseId, reason, restock = false, sellerId = 0, decision = null } = due
  const lists = { lines: [...lines], postageOf: [...postageOf] }
  const request = { context, refundId, purchaseId, reason, restock, sellerId, decision, ...lists }
  return customers.openRefund({ ...request, isExact: due.isExact ?? false }, { deadline })
}

/** `contextFor` gives each repeat of the request the same context for a step. */
export type OrderRefund = Omit<RefundSalesRequest, 'context'> & {
  readonly contextFor: (step: 'decide' | 'open') => WriteContext
}

export async function refundAtOrder(
  { customers, products }: Pick<Groups, 'customers' | 'products'>,
  { contextFor, ...wanted }: OrderRefund,
  deadline: Deadline,
): Promise<RefundReply__Output | 'nothing left'> {
  const request = { ...wanted, context: contextFor('decide') }
  const decided = await products.refundSales(request, { deadline })
  if (decided.refund === null) return 'nothing left'
  try {
    const due = { ...decided.refund, context: contextFor('open') }
    const { refund, replayed } = await openDueRefund(customers, due, deadline)
    return { refund, replayed: replayed || decided.replayed }
  } catch (cause) {
    if (!(cause instanceof AppError)) throw cause
    // To a definite error, a client would answer with another refund.
    const message = `Order ${wanted.orderId} has the refund, and shows how it goes on. (${cause.message})`
    throw new AppError('UNAVAILABLE', { message, definite: false, cause })
  }
}

/** The fields of a seller's request, as the products group takes them. */
export function inMinorUnits<Fields extends SellersAmounts>({
  postage,
  amount,
  amounts = [],
  ...fields
}: Fields): Omit<Fields, keyof SellersAmounts> & Pick<RefundOrderRequest, keyof SellersAmounts> {
  return {
    ...fields,
    postage: postage?.amount ?? 0,
    amount: amount?.amount ?? 0,
    amounts: amounts.map((one) => ({ itemId: one.itemId, amount: one.amount.amount })),
  }
}

type SellersAmounts = {
  readonly postage?: Money | undefined
  readonly amount?: Money | undefined
  readonly amounts?: readonly { readonly itemId: string; readonly amount: Money }[] | undefined
}
