/**
 * The addresses of the orders that a store has accepted. They have a route of their own: updates
 * must flow without the customers group, and tills of 0.2.0 write all updates into their journal.
 */
import { z } from 'zod'
import type { Api } from '../../../platform/http/api.ts'
import * as field from '../../../roles/api/fields.ts'
import { readRecipients, recipientFields } from '../../../roles/server/order-bodies.ts'
import { bearerToken, tokenHash } from '../../../roles/server/sessions.ts'
import { tillAddress } from '../../api/store-bodies.ts'
import type { SellerOptions } from '../options.ts'

const description = `Send the key of the store as \`Authorization: Bearer …\`.

- Ask when the news has an \`accepted\` order whose \`delivery\` is \`shipping\`. After a 503, go on with the reports, and ask again later.
- Keep addresses out of logs, and delete each one when its order is handed over, refused, given up or gone from the news.`

export function addAddresses(api: Api, { groups: { products, customers } }: SellerOptions): void {
  const schema = z.object({ items: z.array(tillAddress) })
  api.operation(
    {
      method: 'get',
      path: '/v1/stores/{id}/addresses',
      id: 'listTillAddresses',
      tag: 'Tills',
      summary: 'List where the orders go that a store has accepted',
      description,
      params: z.strictObject({ id: field.storeId }),
      replies: { 200: { description: 'All of them', schema } },
      problems: ['UNAUTHENTICATED'],
    },
    async ({ request, params, deadline }) => {
      const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
      const { parts } = await products.listTillAddresses(till, { deadline })
      const ids = parts.map(({ addressId }) => addressId)
      const recipients = await readRecipients(customers, ids, deadline)
      const items = parts.flatMap(({ id, offer, addressId }) => {
        const recipient = recipients.get(addressId)
        return recipient ? { id, offer, ...recipientFields(recipient) } : []
      })
      return { body: { items } }
    },
  )
}
