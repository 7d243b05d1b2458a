/** The REST operation with which a buyer reports an item to the operator. */
import { z } from 'zod'
import { REASON_LENGTH_MAX } from '../../../common/office/standing.ts'
import { defineOperation } from '../../../platform/http/operation.ts'
import * as field from '../../../roles/api/fields.ts'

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
