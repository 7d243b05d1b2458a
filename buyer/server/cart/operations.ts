/**
 * Handles the operations for the cart. The customers group keeps its lines, the products group the
 * names and current prices of the items. The answers combine both.
 */
import { isDeepStrictEqual } from 'node:util'
import { AppError } from '../../../common/errors.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import * as operations from '../../operations/cart.ts'
import { withItemName } from '../../../purchases/groups/refused-lines.ts'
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

function addShowCart(api: Api, options: BuyerOptions): void {
  const { groups, sessions } = options
  api.operation(operations.showCart, async ({ request, deadline }) => {
    const cart = await sessions.query(request, deadline, (tokenHash) =>
      groups.customers.getCart({ context: {}, tokenHash }, { deadline }),
    )
    return { body: cartBody(cart, await readFacts(cart, options, deadline), options.config) }
  })
}

function addAddToCart(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  api.operation(operations.addToCart, ({ request, body, deadline }) =>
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
        const isOnHoliday = item.hidden?.by === 'holiday'
        if (!isShort || !item.isUnreachable || isOnHoliday) throw withItemName(error, item)
        throw new AppError('PARTNER_UNAVAILABLE', { message: unreachableMessage(item) })
      })
      return { cart, items: new Map([[itemId, item]]) }
    }),
  )
}

function addRemoveFromCart(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  api.operation(operations.removeFromCart, ({ request, params, query, deadline }) =>
    changeCart({ request, deadline }, options, async (write) => {
      const removed = { itemId: params.id, quantity: query.quantity ?? 0 }
      const cart = customers.removeFromCart({ ...write, ...removed }, { deadline })
      return { cart: await cart.catch((error: unknown) => Promise.reject(withoutItemId(error))) }
    }),
  )
}

/** The group's own message is a stored result, and names the item by its id. */
function withoutItemId(error: unknown): unknown {
  if (!(error instanceof AppError) || error.code !== 'NOT_IN_CART') return error
  const { code, details } = error
  const message = `Your cart has ${details.inCart ? `only ${details.inCart}` : 'none'} of this item.`
  return new AppError(code, { message, details, cause: error })
}

function addWholeCartOperations(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  api.operation(operations.clearCart, ({ request, deadline }) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await customers.clearCart(write, { deadline })
      return { cart, isDoneIn: ({ lines }) => lines.length === 0 }
    }),
  )
  api.operation(operations.saveCart, ({ request, deadline }) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await customers.saveCart(write, { deadline })
      return { cart, isDoneIn: ({ saved }) => saved }
    }),
  )
  api.operation(operations.acceptPrices, ({ request, body, deadline }) =>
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
  api.operation(operations.mergeCart, ({ request, deadline }) =>
    changeCart({ request, deadline }, options, async (write) => {
      const cart = await customers.mergeCart(write, { deadline })
      return { cart, isDoneIn: ({ saved }) => saved === cart.saved }
    }),
  )
}
