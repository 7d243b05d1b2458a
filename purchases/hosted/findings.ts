/** Tells the groups what a call to Stripe finds on its way: declined cards, and foreign refunds. */
import type { Deadline } from '../../common/deadline.ts'
import { CARDS_MAX } from '../../db-customers/api.ts'
import type { Findings } from '../../integrations/stripe/client.ts'
import { unkeyedContext } from '../../roles/server/groups.ts'
import { mayRefundAfter } from '../reconcile/disputes.ts'
import type { OrderGroups } from '../reconcile/orders.ts'
import { tagOf } from './updates.ts'

const WITHIN_MS = 5_000
const soon = (): Deadline => ({ atUnixMs: Date.now() + WITHIN_MS })

export function findingsFor(groups: OrderGroups): Findings {
  return {
    async onDeclines(purchaseId, tries, deadline = soon()) {
      const cardTags = [...new Set(tries.map(tagOf))].filter(Boolean).slice(-CARDS_MAX)
      const declines = { context: unkeyedContext(), purchaseId, count: tries.length, cardTags }
      await groups.customers.countDeclines(declines, { deadline })
    },
    mayRefund: (foreign, refundId, deadline = soon()) =>
      mayRefundAfter(foreign, refundId, groups, deadline),
  }
}
