/** The REST operations with which buyers choose where a cart goes. */
import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { type Deadline, unlessTooOld } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { recipientLimits } from '../../../common/orders/address.ts'
import { shippingLimits } from '../../../common/orders/shipping.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import * as field from '../../../roles/api/fields.ts'
import { address, typedIfAny } from '../../../roles/api/order-fields.ts'
import { cart } from '../../api/bodies.ts'
import type { BuyerOptions } from '../options.ts'
import { changeCart } from './change.ts'
import { readFacts } from './parcels.ts'

const example = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }

const chosen = z
  .strictObject({
    address: address.optional().meta({ description: 'It is remembered for later carts.' }),
    contact: typedIfAny(recipientLimits.contact, '+1 303 555 0100').meta({
      description: 'With `address`: a phone number or an e-mail address, for the carrier.',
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
  .superRefine(({ address, contact, addressId, pickup }, context) => {
    const problem = (path: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [path], message })
    if (address && addressId) problem('addressId', 'must be left out with an address')
    if (contact && !address) problem('contact', 'needs an address')
    if (!address && !addressId && pickup.length === 0)
      problem('address', 'is needed without pickup')
  })
  .meta({ examples: [{ address: example, pickup: [3] }] })

export function addDeliveryOperations(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  const shared = {
    path: '/v1/cart/delivery',
    tag: 'Cart',
    session: true,
    idempotent: true,
    replies: { 200: { description: 'The cart as it is now', schema: cart } },
  } as const
  const problems = ['PURCHASE_IN_PROGRESS', 'IDEMPOTENCY_MISMATCH'] as const
  api.operation(
    {
      ...shared,
      method: 'put',
      id: 'setDelivery',
      summary: 'Choose an address or pickup, and see the postage',
      description:
        'The cart keeps it until it is bought. A seller who does not deliver there is named in ' +
        '`problems`. A cart without a delivery is bought without postage, and its orders have no ' +
        'address.',
      body: chosen,
      problems: [...problems, 'ADDRESS_NOT_FOUND', 'STORE_NOT_FOUND'],
    },
    ({ request, body: { address, contact, addressId = '', pickup }, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
        const request = { context: {}, tokenHash: write.tokenHash }
        const { lines } = await customers.getCart(request, { deadline })
        // During an upgrade this fails, and the cart can still be bought without a delivery.
        const hurried = { deadline: unlessTooOld(deadline) }
        await products.quoteDelivery({ context: {}, lines }, hurried)
        await requireOffered(pickup, lines, options, deadline)
        const to = address
          ? { addressId: newAddressId(), recipient: { ...address, contact } }
          : { addressId }
        return { cart: await customers.setDelivery({ ...write, ...to, pickup }, hurried) }
      }),
  )
  api.operation(
    { ...shared, method: 'delete', id: 'clearDelivery', summary: 'Take the choice back', problems },
    ({ request, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => ({
        cart: await customers.setDelivery(write, { deadline }),
      })),
  )
}

/** Not derived from the idempotency key: once that has expired, it may come with another address. */
export function newAddressId(): string {
  return `a${randomBytes(16).toString('base64url')}`
}

/** STORE_NOT_FOUND. Otherwise a wrong id would have the goods shipped without a word. */
async function requireOffered(
  pickup: readonly number[],
  lines: CartReply__Output['lines'],
  options: BuyerOptions,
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
