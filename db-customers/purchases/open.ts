/**
 * Opens the record of a purchase. The buyer servers drive the purchase itself (purchases/), and
 * record each step here (advance.ts).
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { PurchaseId } from '../../common/ids.ts'
import { modes, pickupId } from '../../common/ledger/modes.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { sumOfPostage } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { counters, nextNumber } from '../../replication/state-machine/counters.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import { refuseRestricted } from '../accounts/restriction.ts'
import { buyerDetails } from '../addresses/fields.ts'
import { keepNote } from '../addresses/notes.ts'
import { addresses } from '../addresses/tables.ts'
import { MARKS_MAX, markCopies, otherPurchases, refuseAgain } from '../carts/copies.ts'
import { totalOfLines } from '../carts/lines.ts'
import { putCart, unlockedCart } from '../carts/rows.ts'
import { carts } from '../carts/tables.ts'
import { cartVersion } from '../carts/version.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { anyDecided, hasDecisions, refuseIfDecided } from '../lost-payments/repeats.ts'
import { lostPayments } from '../lost-payments/tables.ts'
import { accountKey, addressKey, countPurchase } from '../screening/activity.ts'
import { activity } from '../screening/tables.ts'
import { recordActivity } from '../sessions/idle.ts'
import { liveSession, prefetchAccount, prefetchSession } from '../sessions/rows.ts'
import { sessions } from '../sessions/tables.ts'
import { purchaseReply } from './messages.ts'
import { type PurchaseView, purchaseView } from './outcomes.ts'
import { type PurchaseRow, purchases } from './tables.ts'
import { countAsUnpaid } from './unpaid-limit.ts'

const newPurchase = z.object({
  tokenHash: field.tokenHash,
  purchaseId: field.purchaseId,
  cardLast4: z.string().regex(/^\d{4}$/, { error: 'must be 4 digits' }),
  claimedBy: field.processName,
  claimSeconds: field.claimSeconds,
  cartVersion: field.cartVersion,
  cardTag: unlessEmpty(field.cardTag),
  address: unlessEmpty(field.clientAddress),
  note: unlessEmpty(field.text(1, orderLimits.note)),
  details: buyerDetails
    .nullable()
    .transform((given) => given ?? undefined)
    .optional(),
  /** Other purchases of these lines that the buyer knows of. Missing before version 11. */
  inAdditionTo: z
    .array(field.purchaseId)
    .max(field.CART_LINES_MAX * MARKS_MAX)
    .optional(),
})

const newHostedPurchase = newPurchase.omit({ cardLast4: true, cardTag: true }).extend({
  provider: field.ascii(1, 32),
  returnUrl: field.webAddress,
  limitSeconds: field.claimSeconds,
  unitsMax: integer(0, Number.MAX_SAFE_INTEGER),
})

const newPickupPurchase = newPurchase
  .omit({ cardLast4: true, cardTag: true })
  .extend({ mode: z.enum(modes) })

type Opening = z.output<typeof newPurchase | typeof newHostedPurchase | typeof newPickupPurchase>

const refusals = [
  'UNAUTHENTICATED',
  'SESSION_EXPIRED',
  'ACCOUNT_RESTRICTED',
  'PURCHASE_IN_PROGRESS',
  'CART_EMPTY',
  'CART_CHANGED',
  'UNDELIVERABLE',
] as const

const withCard = command('openPurchase', {
  callers: ['sellers', 'buyers'],
  refusals,
  shape: newPurchase,
  prefetch,
  prefetchFound,
  apply: openPurchase,
  reply: purchaseReply,
})

const hosted = command('openHostedPurchase', {
  callers: ['buyers'],
  refusals: [...refusals, 'QUANTITY_LIMIT'],
  shape: newHostedPurchase,
  prefetch,
  prefetchFound,
  apply: openPurchase,
  reply: purchaseReply,
})

const atPickup = command('openPickupPurchase', {
  callers: ['buyers'],
  refusals,
  shape: newPickupPurchase,
  prefetch,
  prefetchFound,
  apply: openPurchase,
  reply: purchaseReply,
})

export const openCalls = {
  openPurchase: withCard,
  openHostedPurchase: hosted,
  openPickupPurchase: atPickup,
}

function prefetch(body: Opening, keys: RowKeys): void {
  prefetchSession(body, keys)
  keys.addNew(purchases, { id: body.purchaseId })
  keys.add(counters, { name: 'purchase' }, anyDecided)
  if (body.address) keys.add(activity, addressKey(body.address))
}

async function prefetchFound(
  { tokenHash, purchaseId }: Opening,
  keys: RowKeys,
  tables: Pick<TableSession, 'get'>,
): Promise<void> {
  const session = await tables.get(sessions, { token_hash: tokenHash })
  if (session === undefined) return
  prefetchAccount(session.role, session.account_id, keys)
  keys.add(activity, accountKey(session.account_id))
  if (await hasDecisions(tables)) keys.add(lostPayments, { id: purchaseId })
  const { addressId } = (await tables.get(carts, { token_hash: tokenHash }))?.delivery ?? {}
  if (addressId) keys.add(addresses, { id: addressId })
}

/** Locks the cart and copies its lines, with their prices as ceilings. The caller gets claim 1. */
async function openPurchase(
  body: Opening,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<PurchaseView>> {
  const { tokenHash, purchaseId, inAdditionTo } = body
  const found = await liveSession({ role: 'buyer', tokenHash }, tables, groupTimeMs)
  if (!found.ok) return found
  const restricted = await refuseRestricted(found.value, tables)
  if (restricted) return restricted
  const cart = await unlockedCart(tokenHash, tables)
  if (!cart.ok) return cart
  const { lines, delivery } = cart.value
  if (lines.length === 0) return refuse('CART_EMPTY')
  if (body.cartVersion !== undefined && body.cartVersion !== cartVersion(lines, delivery)) {
    return refuse('CART_CHANGED', {
      message: 'The cart has changed since you saw it. Nothing was bought. Look at it again first',
    })
  }
  const address = delivery?.addressId
    ? await tables.get(addresses, { id: delivery.addressId })
    : null
  if (address === undefined) {
    const message = "The cart's address was removed. Nothing was bought. Choose another one first"
    return refuse('CART_CHANGED', { message })
  }
  if (body.details?.collector && !delivery?.pickup.length) {
    const message = 'The cart has no pickup, so nobody can collect it. Choose a place first'
    return refuse('UNDELIVERABLE', { message })
  }
  if ('mode' in body && !delivery?.pickup.length) {
    const message = 'The cart has no pickup at which to pay. Choose a place for each seller first'
    return refuse('UNDELIVERABLE', { message })
  }
  const others = await otherPurchases(lines, tables)
  const unknown = others.find((other) => !inAdditionTo?.includes(other.purchaseId as PurchaseId))
  if (unknown) return refuseAgain(unknown)
  if (await tables.get(purchases, { id: purchaseId })) {
    return refuse('INVALID_ARGUMENT', {
      message: 'This purchase id is in use; generate another one',
    })
  }
  const decided = await refuseIfDecided(purchaseId, tables)
  if (decided) return decided
  if ('provider' in body) {
    const wanted = { ...body, buyerId: found.value.account_id, lines }
    const counted = await countAsUnpaid(wanted, tables, groupTimeMs)
    if (!counted.ok) return counted
  }

  const goods = totalOfLines(lines)
  const opened: PurchaseRow = {
    id: purchaseId,
    serial: await nextNumber('purchase', tables),
    buyer_id: found.value.account_id,
    token_hash: tokenHash,
    state: 'pending',
    lines: lines.map(({ itemId, quantity, price, renames }) => ({
      itemId,
      quantity,
      ceiling: price,
      ...(renames && { renames }),
      sellerId: null,
      price: null,
      name: null,
    })),
    total: { ...goods, amount: goods.amount + sumOfPostage(delivery?.postage ?? []) },
    ...paidWith(body),
    authorization_id: null,
    failure_code: null,
    failure_message: null,
    transitions: [{ state: 'pending', atMs: groupTimeMs }],
    stepped_at_ms: groupTimeMs,
    claim: 1,
    claimed_by: body.claimedBy,
    claim_expires_at_ms: groupTimeMs + body.claimSeconds * 1000,
    facts: null,
    screening: null,
    ticket: null,
    bought_together: null,
    delivery,
    postage: null,
  }
  const purchase = { ...opened, facts: await countPurchase(opened, body, tables, groupTimeMs) }
  recordActivity(found.value, tables, groupTimeMs)
  tables.put(purchases, purchase)
  keepNote(body, { purchase, address }, tables)
  if (address) tables.put(addresses, { ...address, purchases: address.purchases + 1 })
  putCart({ ...cart.value, locked_by: purchaseId }, tables)
  if (inAdditionTo) await markCopies(purchaseId, { session: found.value, cart: cart.value }, tables)
  return succeed(purchaseView(purchase))
}

function paidWith(body: Opening): Pick<PurchaseRow, 'card_last4' | 'checkout'> {
  if ('mode' in body) {
    const noPage = { url: '', returnUrl: '', limitSeconds: 0 }
    return { card_last4: '', checkout: { provider: 'pickup', id: pickupId(body.mode), ...noPage } }
  }
  if (!('provider' in body)) return { card_last4: body.cardLast4, checkout: null }
  const { provider, returnUrl, limitSeconds } = body
  return { card_last4: '', checkout: { provider, id: '', url: '', returnUrl, limitSeconds } }
}
