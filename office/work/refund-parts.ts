/** Shares the operator's refund of a purchase out among its orders. Each decides its own part. */
import type { z } from 'zod'
import type { Purchase } from '../../purchases/ports.ts'
import { AppError } from '../../common/errors.ts'
import type { Order__Output } from '../../db-products/api.ts'
import type { RefundBody } from '../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../roles/api/fields.ts'
import { findRefund, refundAtOrder } from '../../roles/server/refunds.ts'
import { given, refundBody } from '../../roles/server/wire.ts'
import type * as requests from '../api/requests.ts'
import { type Begun, finishing } from './audit-log.ts'
import type { OfficeCall } from './office.ts'

export type Wanted = z.output<typeof requests.refund>

/**
 * The group takes several lines, or postage, only with a reason. That is in the feed for ever, so
 * it cannot be the operator's words.
 */
const REASON = 'The marketplace has refunded this.'

type Refunding = Pick<Begun, 'context'> & {
  readonly call: OfficeCall
  readonly purchase: Purchase
  readonly wanted: Wanted
  readonly refundId: string
}

/** Items and senders. It is the same for each repeat of the request. */
type Named = { readonly lines: NonNullable<Wanted['lines']>; readonly postageOf: string[] }

const isEmpty = ({ lines, postageOf }: Named): boolean => lines.length + postageOf.length === 0
const isForAll = ({ lines, postageOf }: Wanted): boolean => !lines && !postageOf

function namedIn({ purchase, wanted }: Refunding): Named {
  if (!isForAll(wanted)) return { lines: wanted.lines ?? [], postageOf: wanted.postageOf ?? [] }
  return {
    lines: purchase.lines.map(({ itemId, quantity, refunded }) => ({
      itemId,
      quantity: quantity - refunded,
    })),
    postageOf: purchase.postage.map(({ sender }) => sender),
  }
}

/** What these orders have of it, or with `isIn` false, what they lack. */
function partOf({ lines, postageOf }: Named, orders: readonly Order__Output[], isIn = true): Named {
  const items = new Set(orders.flatMap((order) => order.lines.map(({ itemId }) => itemId)))
  return {
    lines: lines.filter(({ itemId }) => items.has(itemId) === isIn),
    postageOf: postageOf.filter((one) => orders.some(({ sender }) => sender === one) === isIn),
  }
}

export async function refundInParts(refunding: Refunding): Promise<RefundBody> {
  const { call, purchase, wanted, refundId } = refunding
  const request = { context: {}, purchaseId: purchase.id, limit: PAGE_LIMIT_MAX }
  const { orders: all } = await call.office.products.listManagedOrders(request, call.withDeadline())
  const named = namedIn(refunding)
  const orders = all
    .toReversed()
    .filter((order) => !order.isUntracked && !isEmpty(partOf(named, [order])))
  if (orders.length === 0) return await refundWithoutOrder(refunding, wanted)
  const isOnePart = orders.length === 1 && isEmpty(partOf(named, orders, false))
  if (orders.length > 1) await refuseIfLacking(refunding, orders.slice(1))
  let hasBegun = false
  const afterwards = <Result>(step: () => Promise<Result>): Promise<Result> =>
    hasBegun ? finishing('A part is refunded. Look at the purchase for the rest.', step) : step()

  for (const [place, order] of orders.entries()) {
    const id = isOnePart ? refundId : `${refundId}-${place + 1}`
    const outcome = await afterwards(() => refundPart({ ...refunding, refundId: id }, order))
    hasBegun ||= outcome === 'opened'
  }
  const rest = unrefundedIn(partOf(named, orders, false), purchase)
  if (!isEmpty(rest)) {
    await afterwards(() => refundWithoutOrder({ ...refunding, refundId: `${refundId}-0` }, rest))
  } else if (!hasBegun) {
    const message = `All of purchase ${purchase.id} is refunded already`
    throw new AppError('NOT_REFUNDABLE', { message })
  }
  const read = () => call.office.customers.getRefund({ context: {}, refundId }, call.withDeadline())
  return refundBody((await finishing('The refund has begun.', read)).refund)
}

/** A later order would refuse only after the first has refunded its part. */
async function refuseIfLacking(
  { call, wanted, refundId }: Refunding,
  later: readonly Order__Output[],
): Promise<void> {
  const { from, lines = [] } = wanted
  if (from === undefined) return
  const lacking = later
    .flatMap((order) => order.lines)
    .find(({ itemId, quantity, shipped, cancelled, returned, refunded }) => {
      const owed = cancelled + returned - refunded
      const most = owed + (from === 'open' ? quantity - shipped - cancelled : shipped - returned)
      return lines.some((line) => line.itemId === itemId && line.quantity > most)
    })
  if (lacking === undefined) return
  // For a repeat, it is its own refund that has taken the units.
  if (await findRefund(call.office.customers, refundId, call.withDeadline().deadline)) return
  const message = `Item ${lacking.itemId} has fewer ${from} units than that. Nothing is refunded`
  throw new AppError('NOT_REFUNDABLE', { message })
}

function unrefundedIn({ lines, postageOf }: Named, { postage }: Purchase): Named {
  return {
    lines: lines.filter(({ quantity }) => quantity > 0),
    postageOf: postageOf.filter((one) =>
      postage.some((paid) => paid.sender === one && !paid.isRefunded),
    ),
  }
}

async function refundPart(
  refunding: Refunding,
  order: Order__Output,
): Promise<'opened' | 'nothing left'> {
  const { call, wanted, refundId, context } = refunding
  const { deadline } = call.withDeadline()
  if (await findRefund(call.office.customers, refundId, deadline)) return 'opened'
  const { lines, postageOf } = partOf(namedIn(refunding), [order])
  const units = {
    restock: wanted.restock,
    ...(!isForAll(wanted) && { lines, withPostage: postageOf.length > 0, from: wanted.from ?? '' }),
  }
  const outcome = await refundAtOrder(
    call.office,
    {
      orderId: order.id,
      refundId,
      ...units,
      contextFor: (step) => context(`${step} ${order.id}`),
    },
    deadline,
  )
  return typeof outcome === 'string' ? outcome : 'opened'
}

/** For sales without an order. */
async function refundWithoutOrder(
  { call, purchase, wanted, refundId, context }: Refunding,
  { lines = [], postageOf }: Pick<Wanted, 'lines' | 'postageOf'>,
): Promise<RefundBody> {
  const reason = lines.length > 1 || postageOf?.length ? REASON : ''
  const opening = { refundId, purchaseId: purchase.id, lines, restock: wanted.restock, reason }
  // Somebody else may have refunded some of it since it was read.
  const exactly = { ...opening, ...given({ postageOf }), isExact: true, context: context('refund') }
  return refundBody((await call.office.customers.openRefund(exactly, call.withDeadline())).refund)
}
