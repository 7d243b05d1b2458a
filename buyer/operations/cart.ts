/** The REST operations for the cart and its delivery. */
import { z } from 'zod'
import { recipientLimits } from '../../common/orders/address.ts'
import { shippingLimits } from '../../common/orders/shipping.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { address, optionalFormText } from '../../roles/api/order-fields.ts'
import { cart, cartVersion } from '../api/bodies.ts'

const replies = { 200: { description: 'The cart as it is now', schema: cart } }

export const showCart = defineOperation({
  method: 'get',
  path: '/v1/cart',
  id: 'showCart',
  tag: 'Cart',
  summary: 'Show the cart, and what has changed about its items',
  session: true,
  replies,
})

const problems = ['PURCHASE_IN_PROGRESS', 'IDEMPOTENCY_MISMATCH'] as const

export const addToCart = defineOperation({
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
})

export const removeFromCart = defineOperation({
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
})

const anyChange = { session: true, idempotent: true, replies, problems } as const

export const clearCart = defineOperation({
  ...anyChange,
  method: 'delete',
  path: '/v1/cart',
  id: 'clearCart',
  tag: 'Cart',
  summary: 'Empty the cart. A saved cart stays',
})

export const saveCart = defineOperation({
  ...anyChange,
  method: 'post',
  path: '/v1/cart/save',
  id: 'saveCart',
  tag: 'Cart',
  summary: 'Save a copy of the cart for later sessions',
})

const pricesVersion = cartVersion.optional().meta({
  description:
    'Of the cart that the buyer has seen. If it has other prices now, none is accepted ' +
    '(CART_CHANGED). Without it, you accept whatever the prices are.',
})

export const acceptPrices = defineOperation({
  ...anyChange,
  problems: [...problems, 'CART_CHANGED', 'QUANTITY_LIMIT'],
  method: 'post',
  path: '/v1/cart/prices',
  id: 'acceptPrices',
  tag: 'Cart',
  summary: 'Accept the current prices and names of the items in the cart, and their shipping',
  body: z.strictObject({ pricesVersion }),
})

export const mergeCart = defineOperation({
  method: 'post',
  path: '/v1/cart/merge',
  id: 'mergeCart',
  tag: 'Cart',
  summary: 'Save the changes of this session, and take over those that others have saved',
  session: true,
  idempotent: true,
  replies: {
    200: {
      description: 'The cart as it is now',
      schema: cart,
    },
  },
  problems: [...problems, 'QUANTITY_LIMIT'],
})

const anyDelivery = {
  path: '/v1/cart/delivery',
  tag: 'Cart',
  session: true,
  idempotent: true,
  replies,
} as const

const exampleAddress = {
  name: 'Ada Lovelace',
  line1: '12 Main Street',
  city: 'Boulder',
  country: 'US',
}

const delivery = z
  .strictObject({
    address: address.optional().meta({ description: 'It is remembered for later carts.' }),
    contact: optionalFormText(recipientLimits.contact, '+1 303 555 0100').meta({
      description: 'With `address`: a phone number or an email address, for the carrier.',
    }),
    replaces: field.addressId.optional().meta({
      description:
        'With `address`: the remembered address that it corrects. Orders that have that one ' +
        'keep it, and then it is listed as `replaced`. Otherwise it is erased.',
    }),
    addressId: field.addressId.optional().meta({ description: 'Instead: a remembered address.' }),
    pickup: z
      .array(field.integer(1, Number.MAX_SAFE_INTEGER), { error: 'must be a list of store ids' })
      .max(shippingLimits.pickup, { error: `must have at most ${shippingLimits.pickup} entries` })
      .default([])
      .meta({
        description:
          'One store for each seller whose goods you collect; see GET /v1/sellers/{id}/shipping. ' +
          'The goods of other sellers go to the address.',
      }),
  })
  .superRefine(({ address, contact, replaces, addressId, pickup }, context) => {
    const problem = (path: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [path], message })
    if (address && addressId) problem('addressId', 'must be left out with an address')
    if (contact && !address) problem('contact', 'needs an address')
    if (replaces && !address) problem('replaces', 'needs an address')
    if (!address && !addressId && pickup.length === 0)
      problem('address', 'is needed without pickup')
  })
  .meta({ examples: [{ address: exampleAddress, pickup: [3] }] })

export const setDelivery = defineOperation({
  ...anyDelivery,
  method: 'put',
  id: 'setDelivery',
  summary: 'Choose an address or pickup, and see the shipping',
  description:
    'The cart keeps it until it is bought. A seller who does not deliver there is named in ' +
    '`problems`. A cart without a delivery is bought without shipping, and its orders have no ' +
    'address. A public marketplace refuses that with UNDELIVERABLE if a seller charges for ' +
    'shipping, or offers only pickup.',
  body: delivery,
  problems: [...problems, 'ADDRESS_NOT_FOUND', 'STORE_NOT_FOUND'],
})

export const clearDelivery = defineOperation({
  ...anyDelivery,
  method: 'delete',
  id: 'clearDelivery',
  summary: 'Take the choice back',
  problems,
})
