/**
 * Carts. Each belongs to the session of a buyer, who can also save a copy for later sessions.
 * While a purchase of the cart is open, the cart is locked: it can be neither changed nor saved.
 */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { CartReply__Output } from '../gen/index.ts'
import { purchases } from '../purchases/tables.ts'
import { needsTouch, recordActivity, type RecordedActivity } from '../sessions/idle.ts'
import { liveSession, prefetchHolder, prefetchSession } from '../sessions/rows.ts'
import { sessions } from '../sessions/tables.ts'
import { baseOf, marksIn, otherPurchases, otherPurchasesAmong } from './copies.ts'
import {
  chosenDelivery,
  deliveryMessage,
  fitDelivery,
  newDelivery,
  seenPostage,
} from './delivery.ts'
import { acceptPrices, addUnits, checkTotal, type Lines, mergeLines, removeUnits } from './lines.ts'
import { type CartOutcome, cartOutcome } from './outcomes.ts'
import { getSavedLines, putCart, putSavedLines, unlockedCart } from './rows.ts'
import { type CartRow, carts, type SavedCartRow, savedCarts } from './tables.ts'
import { cartVersion } from './version.ts'

const ownCart = z.object({ tokenHash: field.tokenHash })

const acceptance = ownCart.extend({
  prices: z
    .array(z.object({ itemId: field.itemId, price: field.money, renames: field.renames }))
    .max(field.CART_LINES_MAX, { error: `must have at most ${field.CART_LINES_MAX} entries` }),
  cartVersion: field.cartVersion,
  /** It replaces all postage that was seen before. */
  postage: unlessEmpty(seenPostage),
})

/** For the commands that use changeCart(). */
const anyChange = {
  callers: ['sellers', 'buyers'],
  refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'PURCHASE_IN_PROGRESS'],
  prefetch: prefetchSession,
  prefetchFound: prefetchHolder,
  reply: cartReply,
} as const

export const cartCalls = {
  addToCart: command('addToCart', {
    ...anyChange,
    refusals: [...anyChange.refusals, 'OUT_OF_STOCK', 'QUANTITY_LIMIT', 'CURRENCY_MISMATCH'],
    shape: ownCart.extend({
      itemId: field.itemId,
      quantity: field.quantity,
      /** The current price, and the units that are for sale. */
      price: field.money,
      renames: field.renames,
      available: integer(0, Number.MAX_SAFE_INTEGER),
    }),
    apply({ tokenHash, itemId, quantity, price, renames, available }, tables, groupTimeMs) {
      const added = { itemId, quantity, price, ...(renames && { renames }) }
      return changeCart(tokenHash, tables, groupTimeMs, ({ lines }) =>
        toLines(addUnits(lines, added, available)),
      )
    },
  }),

  removeFromCart: command('removeFromCart', {
    ...anyChange,
    refusals: [...anyChange.refusals, 'NOT_IN_CART'],
    shape: ownCart.extend({
      itemId: field.itemId,
      /** 0 removes the whole line. */
      quantity: z.union([z.literal(0), field.quantity], { error: 'must be 0 to 10^6' }),
    }),
    apply: ({ tokenHash, ...units }, tables, groupTimeMs) =>
      changeCart(tokenHash, tables, groupTimeMs, ({ lines }) => toLines(removeUnits(lines, units))),
  }),

  clearCart: command('clearCart', {
    ...anyChange,
    shape: ownCart,
    apply: ({ tokenHash }, tables, groupTimeMs) =>
      changeCart(tokenHash, tables, groupTimeMs, () => succeed({ lines: [] })),
  }),

  saveCart: command('saveCart', {
    ...anyChange,
    shape: ownCart,
    apply: ({ tokenHash }, tables, groupTimeMs) =>
      changeCart(tokenHash, tables, groupTimeMs, () => succeed({}), 'save'),
  }),

  /** Applies this session's changes to the saved cart. Both carts are then the result. */
  mergeCart: command('mergeCart', {
    ...anyChange,
    refusals: [...anyChange.refusals, 'QUANTITY_LIMIT', 'CURRENCY_MISMATCH'],
    shape: ownCart,
    apply({ tokenHash }, tables, groupTimeMs) {
      const merge: Change = (cart, saved) =>
        toLines(mergeLines({ base: baseOf(cart, saved), own: cart.lines, saved }))
      return changeCart(tokenHash, tables, groupTimeMs, merge, 'merge')
    },
  }),

  acceptCartPrices: command('acceptCartPrices', {
    ...anyChange,
    refusals: [...anyChange.refusals, 'CART_CHANGED', 'QUANTITY_LIMIT', 'CURRENCY_MISMATCH'],
    shape: acceptance,
    apply: (accepted, tables, groupTimeMs) =>
      changeCart(accepted.tokenHash, tables, groupTimeMs, (cart) => accept(cart, accepted)),
  }),

  setDelivery: command('setDelivery', {
    ...anyChange,
    callers: ['buyers'],
    refusals: [...anyChange.refusals, 'ADDRESS_NOT_FOUND'],
    shape: ownCart.extend(chosenDelivery.shape),
    apply: ({ tokenHash, ...chosen }, tables, groupTimeMs) =>
      changeCart(tokenHash, tables, groupTimeMs, async (_cart, _saved, buyerId) => {
        const delivery = await newDelivery(buyerId, chosen, tables)
        return delivery.ok ? succeed({ delivery: delivery.value }) : delivery
      }),
  }),

  getCart: query({
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED'],
    shape: ownCart,
    async answer({ tokenHash }, source, { groupTimeMs }) {
      const found = await findCart(source, tokenHash)
      if (found === undefined) throw new AppError('UNAUTHENTICATED')
      const { cart, saved, session } = found
      const lines = cart?.lines ?? []
      const marked = await findRows(
        source,
        purchases,
        marksIn(lines).map((id) => ({ id })),
      )
      const outcome = cartOutcome(cart, saved, otherPurchasesAmong(marked, lines))
      return { ...cartReply(outcome), needsTouch: needsTouch(session, groupTimeMs()) }
    },
  }),
}

type Changed = Outcome<Partial<Pick<CartRow, 'lines' | 'delivery'>>>
type Change = (cart: CartRow, saved: Lines, buyerId: number) => Changed | Promise<Changed>

const toLines = (lines: Outcome<Lines>): Changed =>
  lines.ok ? succeed({ lines: lines.value }) : lines

/** CART_CHANGED unless the result has the version that the buyer has seen. */
function accept(cart: CartRow, accepted: z.output<typeof acceptance>): Changed {
  const { prices, postage, cartVersion: seen } = accepted
  const lines = acceptPrices(cart.lines, prices)
  const delivery = cart.delivery && postage ? { ...cart.delivery, postage } : cart.delivery
  if (seen !== undefined && seen !== cartVersion(lines, delivery)) {
    return refuse('CART_CHANGED', {
      message:
        'The cart or its prices have changed since you saw them. Nothing was accepted. Look at ' +
        'them again first',
    })
  }
  const checked = checkTotal(lines)
  return checked.ok ? succeed({ lines, delivery }) : checked
}

/** With `saving`, the result becomes the saved cart, too. */
async function changeCart(
  tokenHash: string,
  tables: TableSession,
  groupTimeMs: number,
  change: Change,
  saving?: 'save' | 'merge',
): Promise<Outcome<CartOutcome>> {
  const found = await liveSession({ role: 'buyer', tokenHash }, tables, groupTimeMs)
  if (!found.ok) return found
  const buyerId = found.value.account_id
  const cart = await unlockedCart(tokenHash, tables)
  if (!cart.ok) return cart
  const saved = await getSavedLines(buyerId, tables)
  const changed = await change(cart.value, saved, buyerId)
  if (!changed.ok) return changed
  const { lines, delivery: chosen } = { ...cart.value, ...changed.value }
  const delivery = fitDelivery(chosen, lines)
  if (!delivery.ok) return delivery

  recordActivity(found.value, tables, groupTimeMs)
  // Old log entries have saveCart, too, so it must not give a base to a cart that has none.
  const isNewBase = saving === 'merge' || (saving === 'save' && cart.value.base !== null)
  const base = isNewBase ? lines : cart.value.base
  const now = { ...cart.value, lines, base, delivery: delivery.value }
  putCart(now, tables)
  if (saving) putSavedLines(buyerId, lines, tables)
  const others = await otherPurchases(lines, tables)
  return succeed(cartOutcome(now, { lines: saving ? lines : saved }, others))
}

type CartFound = {
  readonly cart: Pick<CartRow, 'lines' | 'locked_by' | 'delivery'> | undefined
  readonly saved: Pick<SavedCartRow, 'lines'> | undefined
  readonly session: RecordedActivity
}

/** Undefined when no buyer has this session. Only touchSession decides whether it has expired. */
async function findCart(
  { pool, rows }: ReadSource,
  tokenHash: string,
): Promise<CartFound | undefined> {
  const session = rows.find(sessions, { token_hash: tokenHash })?.row
  const cart = rows.find(carts, { token_hash: tokenHash })
  if (session && cart !== undefined) {
    if (session.role !== 'buyer') return undefined
    const saved = rows.find(savedCarts, { buyer_id: session.account_id })
    if (saved !== undefined) return { cart: cart.row, saved: saved.row, session }
  }
  const text = `
    SELECT carts.lines, carts.locked_by, carts.delivery, saved_carts.lines AS saved,
      sessions.last_activity_ms, sessions.idle_timeout_seconds
    FROM state.sessions
    LEFT JOIN state.carts ON carts.token_hash = sessions.token_hash
    LEFT JOIN state.saved_carts ON saved_carts.buyer_id = sessions.account_id
    WHERE sessions.token_hash = $1 AND sessions.role = 'buyer'`
  type Found = RecordedActivity & {
    lines: CartRow['lines'] | null
    locked_by: string | null
    delivery: CartRow['delivery']
    saved: SavedCartRow['lines'] | null
  }
  const [found] = await selectRows<Found>(pool, 'cart', text, [tokenHash])
  if (!found) return undefined
  const { lines, locked_by, delivery, saved } = found
  return {
    cart: { lines: lines ?? [], locked_by, delivery },
    saved: { lines: saved ?? [] },
    session: found,
  }
}

function cartReply(cart: CartOutcome, replayed = false): CartReply__Output {
  return {
    lines: cart.lines.map(({ boughtIn: _, ...line }) => ({ ...line, renames: line.renames ?? 0 })),
    saved: cart.saved,
    lockedByPurchase: cart.lockedBy ?? '',
    otherPurchases: (cart.otherPurchases ?? []).map((one) => ({
      ...one,
      itemIds: [...one.itemIds],
    })),
    delivery: deliveryMessage(cart.delivery),
    replayed,
    // A change of the cart has recorded the activity itself.
    needsTouch: false,
  }
}
