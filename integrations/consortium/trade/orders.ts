/**
 * Carries updates and requests about shared orders (db-products/consortium/orders/), and their
 * addresses. An address goes from one customers group to the other, and is stored nowhere on its
 * way.
 */
import type { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { pagesFrom } from '../../../common/pages.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import { addressIdOf, reservationIdOf } from '../../../common/trades.ts'
import type { ProductGroup, UntoldOrder__Output } from '../../../db-products/api.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { deadlineOf, type Home, type Link, type Shop } from '../link.ts'
import * as messages from '../messages.ts'

/** Our marketplace, and one of its products groups. */
export type Place = { readonly home: Home; readonly shop: Shop; readonly group: ProductGroup }

/** A row that is out of date costs a message, and changes nothing. */
const local = { local: true }

export async function* unsyncedOrders(
  { home, group }: Place,
  partner: string,
): AsyncGenerator<UntoldOrder__Output> {
  const read = async (afterId: number): Promise<readonly UntoldOrder__Output[]> => {
    const request = { context: local, partner, afterId }
    return (await group.listUntoldOrders(request, { deadline: deadlineOf(home) })).orders
  }
  for await (const orders of pagesFrom(0, read, (page) => page.at(-1)?.id)) yield* orders
}

export async function syncOrder(
  place: Place,
  link: Link,
  order: UntoldOrder__Output,
): Promise<void> {
  const { home, shop, group } = place
  const { id: orderId, purchaseId, news: update, wishes: requests, addressId } = order
  const withDeadline = () => ({ deadline: deadlineOf(home) })
  const call = { method: 'PUT', answerMaxBytes: messages.ORDER_MAX_BYTES } as const
  if (update !== null) {
    const path = `/orders/${purchaseId}/news`
    const { reply: receipt } = await link.ask({
      ...call,
      path,
      body: update,
      reply: messages.orderUpdateAnswer,
    })
    const noted = { context: unkeyedContext(), orderId, sentRevision: update.revision, receipt }
    await group.noteReceipt(noted, withDeadline())
  }
  if (requests !== null) {
    const { addresses = [] } = addressId
      ? await shop.customers.getAddresses({ context: {}, ids: [addressId] }, withDeadline())
      : {}
    const body = { wishes: requests, recipient: addresses[0]?.recipient ?? undefined }
    const path = `/orders/${purchaseId}/wishes`
    const { reply } = await link.ask({ ...call, path, body, reply: messages.orderRequestsAnswer })
    const about = { partner: link.partner.name, purchaseId, sellerId: requests.sellerId }
    await group.takeNews(
      { context: unkeyedContext(), ...about, ...reply, isAnswer: true },
      withDeadline(),
    )
  }
}

type PartnerCall = {
  readonly home: Home
  readonly shop: Shop
  readonly partner: string
  readonly purchaseId: string
  readonly deadline: Deadline
}

export async function answerRequests(
  { home, shop, partner, purchaseId, deadline }: PartnerCall,
  { wishes: requests, recipient }: z.output<typeof messages.orderRequests>,
): Promise<object> {
  const place = groupOfItem(requests.itemId) - 1
  const [books, group] = [home.books[place], shop.groups[place]]
  // Another of our servers may know that group. Then "there is no such order" would be wrong.
  if (books === undefined || group === undefined) throw new AppError('UNAVAILABLE')
  if (recipient !== undefined) {
    const key = { partner, side: 'selling', purchase_id: purchaseId } as const
    const trade = await books.read('getTrade', key, deadline)
    if (trade?.state === 'held') {
      const message = 'The outcome of the purchase must come first.'
      throw new AppError('ILLEGAL_TRANSITION', { message })
    }
    const parcel = trade?.parcels?.find(({ sellerId }) => sellerId === requests.sellerId)
    // Only the end of an order erases it, so there must be one.
    if (trade?.state === 'sold' && parcel?.needsAddress) {
      const addressId = addressIdOf(reservationIdOf(partner, purchaseId), requests.sellerId)
      const kept = { context: unkeyedContext(), addressId, recipient }
      await shop.customers.keepAddress(kept, { deadline })
    }
  }
  const taken = { partner, purchaseId, wishes: requests }
  return await group.takeWishes({ context: unkeyedContext(), ...taken }, { deadline })
}

/** The first group has all that we buy. */
export async function answerUpdate(
  { shop, partner, purchaseId, deadline }: PartnerCall,
  update: z.output<typeof messages.orderUpdate>,
): Promise<object> {
  const fields = {
    context: unkeyedContext(),
    partner,
    purchaseId,
    sellerId: update.sellerId,
    news: update,
  }
  return await (shop.groups[0] as ProductGroup).takeNews(fields, { deadline })
}

/** Erases the addresses of the orders that have ended. An order is listed until that is done. */
export async function eraseAddresses({ home, shop, group }: Place): Promise<void> {
  const withDeadline = () => ({ deadline: deadlineOf(home) })
  for (let context = local; ; context = { local: false }) {
    const { orders } = await group.listErasable({ context }, withDeadline())
    if (orders.length === 0) return
    const ids = orders.map(({ addressId }) => addressId)
    await shop.customers.dropAddresses({ context: unkeyedContext(), ids }, withDeadline())
    const orderIds = orders.map(({ orderId }) => orderId)
    await group.noteErasure({ context: unkeyedContext(), orderIds }, withDeadline())
  }
}
