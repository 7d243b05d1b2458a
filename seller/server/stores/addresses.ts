/**
 * The addresses and notes of the orders that a store has accepted. They have a route of their own,
 * because updates must flow without the customers group.
 */
import { parsePurchaseId } from '../../../common/ids.ts'
import type { TillNote } from '../../../common/stores.ts'
import type { Api } from '../../../platform/http/api.ts'
import { noteFields, recipientFields } from '../../../roles/server/order-bodies.ts'
import { bearerToken, tokenHash } from '../../../roles/server/sessions.ts'
import * as operations from '../../operations/tills.ts'
import type { SellerOptions } from '../options.ts'

export function addAddresses(api: Api, { groups: { products, customers } }: SellerOptions): void {
  api.operation(operations.listTillAddresses, async ({ request, params, deadline }) => {
    const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
    const { parts, accepted, sellerId } = await products.listTillAddresses(till, { deadline })
    const ids = [...new Set(parts.map(({ addressId }) => addressId))]
    const notesOf = [...new Set(accepted.flatMap((one) => parsePurchaseId(one.purchaseId) ?? []))]
    const { addresses = [], notes: written = [] } =
      ids.length + notesOf.length === 0
        ? {}
        : await customers.getAddresses({ context: {}, ids, notesOf }, { deadline })
    const items = parts.flatMap(({ id, offer, addressId }) => {
      const recipient = addresses.find((one) => one.id === addressId)?.recipient
      return recipient ? { id, offer, ...recipientFields(recipient) } : []
    })
    const notes = accepted.map(({ id, offer, purchaseId, isPickup }): TillNote => {
      const found = written.find((one) => one.purchaseId === purchaseId)
      const { collector, note } = found ? noteFields({ sellerId, pickup: isPickup }, found) : {}
      return { id, offer, collector, note }
    })
    return { body: { items, notes } }
  })
}
