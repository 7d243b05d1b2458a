/** The REST operations with which buyers and guests report an item to the operator. */
import { z } from 'zod'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { emailAddress } from '../../roles/api/email-address.ts'
import * as field from '../../roles/api/fields.ts'

const reason = field
  .text(1, REASON_LENGTH_MAX)
  .meta({ description: 'One line.', examples: ['This is a forgery.'] })

export const reportItem = defineOperation({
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
})

const name = field.text(1, recipientLimits.name).meta({ examples: ['Ada Lovelace'] })

export const reportItemAsGuest = defineOperation({
  method: 'post',
  path: '/v1/items/{id}/guest-reports',
  id: 'reportItemAsGuest',
  tag: 'Feedback',
  summary: 'Report an item to the operator, without an account',
  description:
    'The operator sees the name and the email address, to answer you. Each IP address can send ' +
    'a few reports an hour.',
  idempotent: true,
  params: field.itemParams,
  body: z.strictObject({ reason, name: name.optional(), email: emailAddress.optional() }),
  replies: { 204: { description: 'The operator will see it' } },
  problems: ['ITEM_NOT_FOUND', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})
