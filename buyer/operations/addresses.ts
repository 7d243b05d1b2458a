/** The REST operations for the addresses that a buyer has used. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { Groups } from '../../roles/server/groups.ts'
import { rememberedAddress } from '../api/delivery-bodies.ts'
import { rememberedBodies } from '../server/addresses.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Orders')

const addresses = z.object({ items: z.array(rememberedAddress) })

export const listAddresses = define({
  route: 'GET /v1/addresses',
  summary: 'List the addresses that you have chosen for a cart',
  session: true,
  replies: { 200: { description: 'Up to 100, the latest first', schema: addresses } },
  async run({ request, deadline }, { groups, sessions }) {
    const { addresses } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      groups.customers.listAddresses({ context: {}, buyerId }, { deadline }),
    )
    return { body: { items: rememberedBodies(addresses) } }
  },
})

export const eraseAddress = define({
  route: 'DELETE /v1/addresses/{id}',
  summary: 'Erase an address, also from the orders that went there',
  step: 'address',
  params: z.strictObject({ id: field.addressId }),
  replies: { 204: { description: 'It is erased' } },
  problems: ['ADDRESS_NOT_FOUND', 'ADDRESS_IN_USE'],
  async run({ params: { id: addressId }, deadline, accountId: buyerId, context }, { groups }) {
    const purchases = await endedPurchases(groups, { buyerId, addressId }, deadline)
    const erasure = { context, buyerId, addressId, purchases }
    return { replayed: (await groups.customers.eraseAddress(erasure, { deadline })).replayed }
  },
})

/**
 * How many purchases have used the address. ADDRESS_IN_USE unless they and their orders have ended.
 * Purchases come first, because one that completes meanwhile has its orders by then.
 */
async function endedPurchases(
  { customers, products }: Groups,
  named: { readonly buyerId: number; readonly addressId: string },
  deadline: Deadline,
): Promise<number> {
  const request = { context: {}, ...named }
  const use = await customers.getAddressUse(request, { deadline }).catch((error: unknown) => {
    // The command says so, too, unless this is the repeat of a request that has erased it.
    if (error instanceof AppError && error.code === 'ADDRESS_NOT_FOUND') return undefined
    throw error
  })
  if (!use?.purchases) return 0
  const inUse = (what: string): AppError =>
    new AppError('ADDRESS_IN_USE', {
      message: `${what} still needs this address. Delete it afterwards.`,
    })
  if (use.openPurchaseId !== '') throw inUse('An order in progress')
  const [order] = (
    await products.listBuyerOrders({ ...request, state: 'open', limit: 1 }, { deadline })
  ).orders
  if (order !== undefined) throw inUse(`Order ${order.id}`)
  const claimed = { ...request, isUnsettled: true, limit: 1 }
  const [unsettled] = (await products.listBuyerOrders(claimed, { deadline })).orders
  if (unsettled !== undefined) throw inUse(`A return or a dispute of order ${unsettled.id}`)
  return use.purchases
}
