/** What every change of a cart goes through: its idempotency key, its postage, and its answer. */
import { isDeepStrictEqual } from 'node:util'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError, type ErrorCode } from '../../../common/errors.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import { idempotencyOf } from '../../../platform/http/idempotency.ts'
import type { Reply } from '../../../platform/http/operation.ts'
import { type Customers, writeContext, writeOnce } from '../../../roles/server/groups.ts'
import { afterWrite, type Call, type SessionWrite } from '../../../roles/server/writes.ts'
import type { CartBody } from '../../api/bodies.ts'
import { usedBefore, versionOf } from '../../../purchases/request/same-cart.ts'
import type { BuyerOptions } from '../options.ts'
import { type Items, type Parcel, postageToRecord, readFacts } from './parcels.ts'
import { cartBody } from './view.ts'

type Changed = {
  readonly cart: CartReply__Output
  /** Those that were already read, so that the answer need not read them again. */
  readonly items?: Items
  /**
   * For requests that do not name the cart they want: whether this is it. If not, a repeat is
   * refused, because its first answer would hide that nothing has happened.
   */
  readonly isDoneIn?: (now: CartReply__Output) => boolean
}

/** Changes the cart under the idempotency key of the request, and answers with the new cart. */
export async function changeCart(
  { request, deadline }: Call,
  options: BuyerOptions,
  change: (write: SessionWrite) => Promise<Changed>,
): Promise<Reply<CartBody>> {
  const { groups, sessions, config } = options
  const { cart, items, write } = await sessions.command(request, deadline, async (holder) => {
    const { accountId, tokenHash } = holder
    // Each session has a cart of its own, so the same key in another session is another request.
    const accountScope = tokenHash.toString('base64url')
    const scope = { role: 'BUYER', accountScope, secret: config.clusterSecret }
    const idempotency = idempotencyOf(request, { ...scope, formerScope: accountId })
    const changed = await writeOnce(idempotency, 'cart', (context) =>
      change({ context, tokenHash }),
    )
    const { replayed } = changed.cart
    if (replayed && changed.isDoneIn !== undefined) {
      const now = await groups.customers.getCart({ context: {}, tokenHash }, { deadline })
      if (!changed.isDoneIn(now)) throw usedBefore('before the cart changed')
    }
    const write = { context: writeContext(idempotency, 'postage'), tokenHash }
    return { ...changed, replayed, write }
  })
  return await afterWrite(async () => {
    const facts = await readFacts(cart, options, deadline, items)
    const shown = await recordPostage(groups.customers, { cart, ...facts, write }, deadline)
    return { body: cartBody(shown, facts, config), replayed: cart.replayed }
  })
}

/** Another request has come between, or the total is too large. The answer then shows a problem. */
const notRecorded: readonly ErrorCode[] = ['CART_CHANGED', 'PURCHASE_IN_PROGRESS', 'QUANTITY_LIMIT']

type Recording = {
  readonly cart: CartReply__Output
  readonly parcels: readonly Parcel[]
  readonly write: SessionWrite
}

/** New lines have a new postage. It becomes the ceiling before the buyer sees it. */
export async function recordPostage(
  customers: Customers,
  { cart, parcels, write }: Recording,
  deadline: Deadline,
): Promise<CartReply__Output> {
  const postage = postageToRecord(cart, parcels, 'changed')
  if (!cart.delivery || isDeepStrictEqual(postage, cart.delivery.postage)) return cart
  const cartVersion = versionOf({ ...cart, delivery: { ...cart.delivery, postage } })
  const accepted = { ...write, prices: [], postage, cartVersion }
  return await customers.acceptCartPrices(accepted, { deadline }).catch((error: unknown) => {
    if (error instanceof AppError && notRecorded.includes(error.code)) return cart
    throw error
  })
}
