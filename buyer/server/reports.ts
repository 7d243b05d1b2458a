/** The REST operation with which a buyer reports an item to the operator. */
import { z } from 'zod'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import type { Api } from '../../platform/http/api.ts'
import * as field from '../../roles/api/fields.ts'
import { writeInSession } from '../../roles/server/writes.ts'
import { itemNotFound } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

const reason = field
  .text(1, REASON_LENGTH_MAX)
  .meta({ description: 'One line.', examples: ['This is a forgery.'] })

export function addReports(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  api.operation(
    {
      method: 'post',
      path: '/v1/items/{id}/reports',
      id: 'reportItem',
      tag: 'Feedback',
      summary: 'Report an item to the operator. Its seller is not told',
      description: 'Until the operator has decided, a further report replaces your reason.',
      session: true,
      idempotent: true,
      params: field.itemParams,
      body: z.strictObject({ reason }),
      replies: { 204: { description: 'The operator will see it' } },
      problems: ['ITEM_NOT_FOUND', 'ACCOUNT_RESTRICTED', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    },
    async (call) => {
      const { params, body, deadline } = call
      const { replayed } = await writeInSession(call, options, 'report', async (write) => {
        // As for its page, so that an item that is hidden already counts as missing.
        const wanted = { context: {}, ids: [params.id], inFull: true }
        const { items } = await products.getItems(wanted, { deadline })
        if (items.length === 0) throw itemNotFound(params.id)
        return await customers.reportItem({ ...write, itemId: params.id, ...body }, { deadline })
      })
      return { replayed }
    },
  )
}
