/** The REST operations with which buyers and guests report an item to the operator. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { AttemptCounter } from '../../roles/server/attempt-limits.ts'
import { type Groups, writeOnce } from '../../roles/server/groups.ts'
import { keyOf, writeInSession } from '../../roles/server/writes.ts'
import { itemNotFound } from '../server/catalog.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Feedback')

const reason = field
  .text(1, REASON_LENGTH_MAX)
  .meta({ description: 'One line.', examples: ['This is a forgery.'] })

/** As for its page, so that an item that is hidden already counts as missing. */
async function requireItem({ products }: Groups, id: string, deadline: Deadline): Promise<void> {
  const { items } = await products.getItems({ context: {}, ids: [id], inFull: true }, { deadline })
  if (items.length === 0) throw itemNotFound(id)
}

export const reportItem = define({
  route: 'POST /v1/items/{id}/reports',
  summary: 'Report an item to the operator. Its seller is not told',
  description: 'Until the operator has decided, a further report replaces your reason.',
  session: true,
  idempotent: true,
  params: field.itemParams,
  body: z.strictObject({ reason }),
  replies: { 204: { description: 'The operator will see it' } },
  problems: ['ITEM_NOT_FOUND', 'ACCOUNT_RESTRICTED', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  async run(call, options) {
    const { params, body, deadline } = call
    const { replayed } = await writeInSession(call, options, 'report', async (write) => {
      await requireItem(options.groups, params.id, deadline)
      const report = { ...write, itemId: params.id, ...body }
      return await options.groups.customers.reportItem(report, { deadline })
    })
    return { replayed }
  },
})

const name = field.text(1, recipientLimits.name).meta({ examples: ['Ada Lovelace'] })

/** From one address, at one server. The group has the bounds for all guests together. */
export const GUEST_REPORTS_AN_HOUR = 10

export const reportItemAsGuest = define.perServer(() => {
  const attempts = new AttemptCounter(GUEST_REPORTS_AN_HOUR, 3_600, 'Too many reports have come')
  return define({
    route: 'POST /v1/items/{id}/guest-reports',
    summary: 'Report an item to the operator, without an account',
    description:
      'The operator sees the name and the email address, to answer you. Each IP address can send ' +
      'a few reports an hour.',
    idempotent: true,
    params: field.itemParams,
    body: z.strictObject({ reason, name: name.optional(), email: emailAddress.optional() }),
    replies: { 204: { description: 'The operator will see it' } },
    problems: ['ITEM_NOT_FOUND', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
    async run({ request, params, body, deadline }, options) {
      attempts.count(request)
      await requireItem(options.groups, params.id, deadline)
      const { reason, name = '', email = '' } = body
      const report = { itemId: params.id, reason, guest: { name, email } }
      const { replayed } = await writeOnce(keyOf(request, 'guest', options), 'report', (context) =>
        options.groups.customers.reportItemAsGuest({ context, ...report }, { deadline }),
      )
      return { replayed }
    },
  })
})
