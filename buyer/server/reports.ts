/** Handles the operation with which a buyer reports an item to the operator. */
import type { Api } from '../../platform/http/api.ts'
import { writeInSession } from '../../roles/server/writes.ts'
import * as operations from '../api/operations/reports.ts'
import { itemNotFound } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

export function addReports(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  api.operation(operations.reportItem, async (call) => {
    const { params, body, deadline } = call
    const { replayed } = await writeInSession(call, options, 'report', async (write) => {
      // As for its page, so that an item that is hidden already counts as missing.
      const wanted = { context: {}, ids: [params.id], inFull: true }
      const { items } = await products.getItems(wanted, { deadline })
      if (items.length === 0) throw itemNotFound(params.id)
      return await customers.reportItem({ ...write, itemId: params.id, ...body }, { deadline })
    })
    return { replayed }
  })
}
