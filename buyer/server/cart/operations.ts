/**
 * REST operations for the cart. The customers group keeps its lines, the products group the names
 * and current prices of the items. The answers combine both.
 */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import * as field from '../../../roles/api/fields.ts'
import { cart, cartVersion } from '../../api/bodies.ts'
import { itemNotFound } from '../catalog.ts'
import type { BuyerOptions } from '../options.ts'
import { changeCart } from './change.ts'
import { addDeliveryOperations } from './delivery.ts'
import { postageToRecord, readFacts } from './parcels.ts'
import { cartBody, termsOf, unreachableMessage } from './view.ts'

export function addCartOperations(api: Api, options: BuyerOptions): void {
  addShowCart(api, options)
  addAddToCart(api, options)
  addRemoveFromCart(api, options)
  addWholeCartOperations(api, options)
  addMergeCart(api, options)
  addDeliveryOperations(api, options)
}

const replies = { 200: { description: 'The cart as it is now', schema: cart } }
const problems = ['PURCHASE_IN_PROGRESS', 'IDEMPOTENCY_MISMATCH'] as const

function addShowCart(api: Api, options: BuyerOptions): void {
  const { groups, sessions } = options
  api.operation(
    {
      method: 'get',
      path: '/v1/cart',
      id: 'showCart',
      tag: 'Cart',
      summary: 'Show the cart, and what has changed about its items',
      session: true,
      replies,
    },
    async ({ request, deadline }) => {
      const cart = await sessions.query(request, deadline, (tokenHash) =>
        groups.customers.getCart({ context: {}, tokenHash }, { deadline }),
      )
      return { body: cartBody(cart, await readFacts(cart, options, deadline), options.config) }
    },
  )
}

function addAddToCart(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  api.operation(
    {
      method: 'post',
      path: '/v1/cart/items',
      id: 'addToCart',
      tag: 'Cart',
      summary: 'Add units of an item to the cart. Nothing is reserved',
      session: true,
      idempotent: true,
      body: z.strictObject({ itemId: field.itemId, quantity: field.units }),
      replies,
      problems: [
        ...problems,
        'ITEM_NOT_FOUND',
        'OUT_OF_STOCK',
        'PARTNER_UNAVAILABLE',
        'QUANTITY_LIMIT',
        'CURRENCY_MISMATCH',
      ],
    },
    ({ request, body, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const { itemId, quantity } = body
        const wanted = { context: {}, ids: [itemId] }
        const [item] = (await products.getItems(wanted, { deadline })).items
        if (item === undefined) throw itemNotFound(itemId)
        // The customers group refuses it, so that a repeat still gets its first answer.
        const available = item.isUnreachable ? 0 : item.quantity
        const added = { ...write, ...termsOf(item), quantity, available }
        const cart = await customers.addToCart(added, { deadline }).catch((error: unknown) => {
          const isShort = error instanceof AppError && error.code === 'OUT_OF_STOCK'
          if (!isShort || !item.isUnreachable) throw error
          throw new AppError('PARTNER_UNAVAILABLE', { message: unreachableMessage(item) })
        })
        return { cart, items: new Map([[itemId, item]]) }
      }),
  )
}

function addRemoveFromCart(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  api.operation(
    {
      method: 'delete',
      path: '/v1/cart/items/{id}',
      id: 'removeFromCart',
      tag: 'Cart',
      summary: 'Remove units of an item from the cart, or all of them',
      session: true,
      idempotent: true,
      params: field.itemParams,
      query: z.strictObject({ quantity: field.unitsText.optional() }),
      replies,
      problems: [...problems, 'NOT_IN_CART'],
    },
    ({ request, params, query, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const removed = { itemId: params.id, quantity: query.quantity ?? 0 }
        return { cart: await customers.removeFromCart({ ...write, ...removed }, { deadline }) }
      }),
  )
}

function addWholeCartOperations(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  const shared = { session: true, idempotent: true, replies, problems } as const
  const pricesVersion = cartVersion.optional().meta({
    description:
      'Of the cart that the buyer has seen. If it has other prices now, none is accepted ' +
      '(CART_CHANGED). Without it, you accept whatever the prices are.',
  })
  api.operation(
    {
      ...shared,
      method: 'delete',
      path: '/v1/cart',
      id: 'clearCart',
      tag: 'Cart',
      summary: 'Empty the cart. A saved cart stays',
    },
    ({ request, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const cart = await customers.clearCart(write, { deadline })
        return { cart, isDoneIn: ({ lines }) => lines.length === 0 }
      }),
  )
  api.operation(
    {
      ...shared,
      method: 'post',
      path: '/v1/cart/save',
      id: 'saveCart',
      tag: 'Cart',
      summary: 'Save a copy of the cart for later sessions',
    },
    ({ request, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const cart = await customers.saveCart(write, { deadline })
        return { cart, isDoneIn: ({ saved }) => saved }
      }),
  )
  api.operation(
    {
      ...shared,
      problems: [...problems, 'CART_CHANGED', 'QUANTITY_LIMIT'],
      method: 'post',
      path: '/v1/cart/prices',
      id: 'acceptPrices',
      tag: 'Cart',
      summary: 'Accept the current prices and names of the items in the cart, and their postage',
      body: z.strictObject({ pricesVersion }),
    },
    ({ request, body, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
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
  )
}

function addMergeCart(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  api.operation(
    {
      method: 'post',
      path: '/v1/cart/merge',
      id: 'mergeCart',
      tag: 'Cart',
      summary: 'Save the changes of this session, and take over those that others have saved',
      session: true,
      idempotent: true,
      replies: {
        200: {
          description:
            'The cart as it is now. During an upgrade it may be unchanged and not `saved`',
          schema: cart,
        },
      },
      problems: [...problems, 'QUANTITY_LIMIT'],
    },
    ({ request, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const request = { context: {}, tokenHash: write.tokenHash }
        const now = await customers.getCart(request, { deadline })
        // An older replica would refuse the call, and count as unavailable for all other calls.
        if (!now.canMerge) return { cart: now }
        const cart = await customers.mergeCart(write, { deadline })
        return { cart, isDoneIn: ({ saved }) => saved === cart.saved }
      }),
  )
}
