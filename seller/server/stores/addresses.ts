/**
 * The addresses of the orders that a store has accepted. They have a route of their own, because
 * updates must flow without the customers group.
 */
import type { Api } from '../../../platform/http/api.ts'
import { readRecipients, recipientFields } from '../../../roles/server/order-bodies.ts'
import { bearerToken, tokenHash } from '../../../roles/server/sessions.ts'
import * as operations from '../../api/operations/tills.ts'
import type { SellerOptions } from '../options.ts'

export function addAddresses(api: Api, { groups: { products, customers } }: SellerOptions): void {
  api.operation(operations.listTillAddresses, async ({ request, params, deadline }) => {
    const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
    const { parts } = await products.listTillAddresses(till, { deadline })
    const ids = parts.map(({ addressId }) => addressId)
    const recipients = await readRecipients(customers, ids, deadline)
    const items = parts.flatMap(({ id, offer, addressId }) => {
      const recipient = recipients.get(addressId)
      return recipient ? { id, offer, ...recipientFields(recipient) } : []
    })
    return { body: { items } }
  })
}
