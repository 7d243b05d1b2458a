/** Handles the operations for the addresses that a buyer has used. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Address__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Groups } from '../../roles/server/groups.ts'
import { recipientFields } from '../../roles/server/order-bodies.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import type { RememberedAddressBody } from '../api/delivery-bodies.ts'
import * as operations from '../operations/orders.ts'
import type { BuyerOptions } from './options.ts'

export function addAddresses(api: Api, options: BuyerOptions): void {
  addList(api, options)
  addErase(api, options)
}

export function rememberedBodies(addresses: readonly Address__Output[]): RememberedAddressBody[] {
  return addresses.flatMap(({ id, recipient, isReplaced }) =>
    recipient
      ? { id, ...recipientFields(recipient), ...(isReplaced && { replaced: true as const }) }
      : [],
  )
}

function addList(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.listAddresses, async ({ request, deadline }) => {
    const { addresses } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      groups.customers.listAddresses({ context: {}, buyerId }, { deadline }),
    )
    return { body: { items: rememberedBodies(addresses) } }
  })
}

function addErase(api: Api, options: BuyerOptions): void {
  api.operation(
    operations.eraseAddress,
    async ({ request, params: { id: addressId }, deadline }) => {
      const { groups } = options
      const { accountId: buyerId, context } = await beginWrite(
        { request, deadline },
        options,
        'address',
      )
      const purchases = await endedPurchases(groups, { buyerId, addressId }, deadline)
      const erasure = { context, buyerId, addressId, purchases }
      return { replayed: (await groups.customers.eraseAddress(erasure, { deadline })).replayed }
    },
  )
}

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
