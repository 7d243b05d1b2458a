/** Handles the operations with which buyers choose where a cart goes. */
import { randomBytes } from 'node:crypto'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import * as operations from '../../operations/cart.ts'
import type { BuyerOptions } from '../options.ts'
import { changeCart } from './change.ts'
import { readFacts } from './parcels.ts'

export function addDeliveryOperations(api: Api, options: BuyerOptions): void {
  const { customers } = options.groups
  api.operation(
    operations.setDelivery,
    ({ request, body: { address, contact, replaces, addressId = '', pickup }, deadline }) =>
      changeCart({ request, deadline }, options, async (write) => {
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
  )
  api.operation(operations.clearDelivery, ({ request, deadline }) =>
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
