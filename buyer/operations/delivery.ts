/** The REST operations with which buyers choose where a cart goes. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { shippingLimits } from '../../common/orders/shipping.ts'
import type { CartReply__Output } from '../../db-customers/api.ts'
import * as field from '../../roles/api/fields.ts'
import { address, optionalFormText } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { newAddressId } from '../server/addresses.ts'
import { changeCart } from '../server/cart/change.ts'
import { readFacts } from '../server/cart/parcels.ts'
import type { BuyerServer } from '../server/options.ts'
import { anyChange } from './cart.ts'

const define = operationsOf<BuyerServer>('Cart')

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

export const setDelivery = define({
  ...anyChange,
  route: 'PUT /v1/cart/delivery',
  summary: 'Choose an address or pickup, and see the shipping',
  description:
    'The cart keeps it until it is bought. A seller who does not deliver there is named in ' +
    '`problems`. A cart without a delivery is bought without shipping, and its orders have no ' +
    'address. A public marketplace refuses that with UNDELIVERABLE if a seller charges for ' +
    'shipping, or offers only pickup.',
  body: delivery,
  problems: [...anyChange.problems, 'ADDRESS_NOT_FOUND', 'STORE_NOT_FOUND'],
  run: ({ request, body, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => {
      const { address, contact, replaces, addressId = '', pickup } = body
      const { customers } = options.groups
      const request = { context: {}, tokenHash: write.tokenHash }
      const { lines } = await customers.getCart(request, { deadline })
      await requireOffered(pickup, lines, options, deadline)
      const to = address
        ? {
            addressId: newAddressId(),
            recipient: { ...address, contact },
            ...(replaces && { replaces }),
          }
        : { addressId }
      return { cart: await customers.setDelivery({ ...write, ...to, pickup }, { deadline }) }
    }),
})

/** STORE_NOT_FOUND. Otherwise a wrong id would have the goods shipped without a word. */
async function requireOffered(
  pickup: readonly number[],
  lines: CartReply__Output['lines'],
  options: BuyerServer,
  deadline: Deadline,
): Promise<void> {
  if (pickup.length === 0) return
  const { products } = options.groups
  const { parcels } = await readFacts({ lines, delivery: null }, options, deadline)
  const terms = await Promise.all(
    parcels.map(({ sellerId }) => products.getShipping({ context: {}, sellerId }, { deadline })),
  )
  const taken = terms.map((own) => pickup.find((id) => own.pickup.some((at) => at.storeId === id)))
  const other = pickup.find((id) => !taken.includes(id))
  if (other === undefined) return
  const message = `Nothing in the cart can be collected at store ${other}. Name at most one store for each seller.`
  throw new AppError('STORE_NOT_FOUND', { message })
}

export const clearDelivery = define({
  ...anyChange,
  route: 'DELETE /v1/cart/delivery',
  summary: 'Take the choice back',
  run: ({ request, deadline }, options) =>
    changeCart({ request, deadline }, options, async (write) => ({
      cart: await options.groups.customers.setDelivery(write, { deadline }),
    })),
})
