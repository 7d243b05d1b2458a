/** Handles the operations with which buyers and guests report an item to the operator. */
import type { Deadline } from '../../common/deadline.ts'
import type { Api } from '../../platform/http/api.ts'
import { AttemptCounter } from '../../roles/server/attempt-limits.ts'
import { writeOnce } from '../../roles/server/groups.ts'
import { keyOf, writeInSession } from '../../roles/server/writes.ts'
import * as operations from '../operations/reports.ts'
import { itemNotFound } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

/** From one address, at one server. The group has the bounds for all guests together. */
export const GUEST_REPORTS_AN_HOUR = 10

export function addReports(api: Api, options: BuyerOptions): void {
  const { customers, products } = options.groups
  const attempts = new AttemptCounter(GUEST_REPORTS_AN_HOUR, 3_600, 'Too many reports have come')

  /** As for its page, so that an item that is hidden already counts as missing. */
  async function requireItem(id: string, deadline: Deadline): Promise<void> {
    const { items } = await products.getItems(
      { context: {}, ids: [id], inFull: true },
      { deadline },
    )
    if (items.length === 0) throw itemNotFound(id)
  }

  api.operation(operations.reportItem, async (call) => {
    const { params, body, deadline } = call
    const { replayed } = await writeInSession(call, options, 'report', async (write) => {
      await requireItem(params.id, deadline)
      return await customers.reportItem({ ...write, itemId: params.id, ...body }, { deadline })
    })
    return { replayed }
  })

  api.operation(operations.reportItemAsGuest, async ({ request, params, body, deadline }) => {
    attempts.count(request)
    await requireItem(params.id, deadline)
    const { reason, name = '', email = '' } = body
    const report = { itemId: params.id, reason, guest: { name, email } }
    const { replayed } = await writeOnce(keyOf(request, 'guest', options), 'report', (context) =>
      customers.reportItemAsGuest({ context, ...report }, { deadline }),
    )
    return { replayed }
  })
}
