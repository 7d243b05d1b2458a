/**
 * The REST operations for the cart. The customers group keeps its lines, the products group the names
 * and current prices of the items. The answers combine both.
 */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { CartReply__Output } from '../../db-customers/api.ts'
import { withItemName } from '../../purchases/groups/refused-lines.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { cart, cartVersion } from '../api/bodies.ts'
import { changeCart } from '../server/cart/change.ts'
import { postageToRecord, readFacts } from '../server/cart/parcels.ts'
import { cartBody, termsOf, unreachableMessage } from '../server/cart/view.ts'
import { itemNotFound } from '../server/catalog.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Cart')

const replies = { 200: { description: 'The cart as it is now', schema: cart } }

export const showCart = define({
  route: 'GET /v1/cart',
  summary: 'Show the cart, and what has changed about its items',
  session: true,
  replies,
  async run({ request, deadline }, options) {
    const cart = await options.sessions.query(request, deadline, (tokenHash) =>
      options.groups.customers.getCart({ context: {}, tokenHash }, { deadline }),
    )
    return { body: cartBody(cart, await readFacts(cart, options, deadline), options.config) }
  },
})

const problems = ['PURCHASE_IN_PROGRESS', 'IDEMPOTENCY_MISMATCH'] as const

export const anyChange = { session: true, idempotent: true, replies, problems } as const

export const addToCart = define({
  ...anyChange,
  route: 'POST /v1/cart/items',
  summary: 'Add units of an item to the cart. Nothing is reserved',
  body: z.strictObject({ itemId: field.itemId, quantity: field.units }),
  problems: [
    ...problems,
    'ITEM_NOT_FOUND',
    'OUT_OF_STOCK',
    'PARTNER_UNAVAILABLE',
    'QUANTITY_LIMIT',
    'CURRENCY_MISMATCH',
  ],
  run: ({ request, body, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const { customers, products } = options.groups
      const { itemId, quantity } = body
      const wanted = { context: {}, ids: [itemId] }
      const [item] = (await products.getItems(wanted, { deadline })).items
      if (item === undefined) throw itemNotFound(itemId)
      // The customers group refuses it, so that a repeat still gets its first answer.
      const available = item.isUnreachable ? 0 : item.quantity
      const added = { ...write, ...termsOf(item), quantity, available }
      const cart = await customers.addToCart(added, { deadline }).catch((error: unknown) => {
        const isShort = error instanceof AppError && error.code === 'OUT_OF_STOCK'
        const isOnHoliday = item.hidden?.by === 'holiday'
        if (!isShort || !item.isUnreachable || isOnHoliday) throw withItemName(error, item)
        throw new AppError('PARTNER_UNAVAILABLE', { message: unreachableMessage(item) })
      })
      return { cart, items: new Map([[itemId, item]]) }
    }),
})

export const removeFromCart = define({
  ...anyChange,
  route: 'DELETE /v1/cart/items/{id}',
  summary: 'Remove units of an item from the cart, or all of them',
  params: field.itemParams,
  query: z.strictObject({ quantity: field.unitsText.optional() }),
  problems: [...problems, 'NOT_IN_CART'],
  run: ({ request, params, query, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const removed = { itemId: params.id, quantity: query.quantity ?? 0 }
      const cart = options.groups.customers.removeFromCart({ ...write, ...removed }, { deadline })
      return { cart: await cart.catch((error: unknown) => Promise.reject(withoutItemId(error))) }
    }),
})

/** The group's own message is a stored result, and names the item by its id. */
function withoutItemId(error: unknown): unknown {
  if (!(error instanceof AppError) || error.code !== 'NOT_IN_CART') return error
  const { code, details } = error
  const message = `Your cart has ${details.inCart ? `only ${details.inCart}` : 'none'} of this item.`
  return new AppError(code, { message, details, cause: error })
}

export const clearCart = define({
  ...anyChange,
  route: 'DELETE /v1/cart',
  summary: 'Empty the cart. A saved cart stays',
  run: ({ request, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await options.groups.customers.clearCart(write, { deadline })
      return { cart, isDoneIn: ({ lines }) => lines.length === 0 }
    }),
})

export const saveCart = define({
  ...anyChange,
  route: 'POST /v1/cart/save',
  summary: 'Save a copy of the cart for later sessions',
  run: ({ request, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await options.groups.customers.saveCart(write, { deadline })
      return { cart, isDoneIn: ({ saved }) => saved }
    }),
})

const pricesVersion = cartVersion.optional().meta({
  description:
    'Of the cart that the buyer has seen. If it has other prices now, none is accepted ' +
    '(CART_CHANGED). Without it, you accept whatever the prices are.',
})

export const acceptPrices = define({
  ...anyChange,
  route: 'POST /v1/cart/prices',
  summary: 'Accept the current prices and names of the items in the cart, and their shipping',
  body: z.strictObject({ pricesVersion }),
  problems: [...problems, 'CART_CHANGED', 'QUANTITY_LIMIT'],
  run: ({ request, body, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const { customers } = options.groups
      const { tokenHash } = write
      const seen = await customers.getCart({ context: {}, tokenHash }, { deadline })
      const { items, parcels } = await readFacts(seen, options, deadline)
      const prices = [...items.values()].map(termsOf)
      const { pricesVersion: cartVersion = '' } = body
      const postage = postageToRecord(seen, parcels, 'all')
      const accepted = { prices, postage, cartVersion }
      const cart = await customers.acceptCartPrices({ ...write, ...accepted }, { deadline })
      if (cartVersion !== '') return { cart, items }
      const isDoneIn = ({ lines, delivery }: CartReply__Output): boolean =>
        isDeepStrictEqual(delivery?.postage ?? [], postage) &&
        lines.every(({ itemId, price, renames }) => {
          const item = items.get(itemId)
          return item?.price?.amount === price?.amount && item?.renames === renames
        })
      return { cart, items, isDoneIn }
    }),
})

export const mergeCart = define({
  ...anyChange,
  route: 'POST /v1/cart/merge',
  summary: 'Save the changes of this session, and take over those that others have saved',
  problems: [...problems, 'QUANTITY_LIMIT'],
  run: ({ request, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await options.groups.customers.mergeCart(write, { deadline })
      return { cart, isDoneIn: ({ saved }) => saved === cart.saved }
    }),
})
