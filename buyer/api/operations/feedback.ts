/** The REST operations for voting on items and reporting them. */
import { z } from 'zod'
import { REASON_LENGTH_MAX } from '../../../common/office/standing.ts'
import { defineOperation } from '../../../platform/http/operation.ts'
import * as bodies from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'

export const giveFeedback = defineOperation({
  method: 'post',
  path: '/v1/items/{id}/feedback',
  id: 'giveFeedback',
  tag: 'Feedback',
  summary: 'Vote on an item that you have bought. One vote per item',
  session: true,
  idempotent: true,
  params: field.itemParams,
  body: z.strictObject({
    vote: z.enum(['up', 'down'], { error: 'must be "up" or "down"' }),
  }),
  replies: { 201: { description: 'The item, with the vote counted', schema: bodies.item } },
  problems: ['ITEM_NOT_FOUND', 'NOT_PURCHASED', 'ALREADY_VOTED', 'IDEMPOTENCY_MISMATCH'],
})

const ownVote = z.object({ vote: z.enum(['up', 'down']).nullable() })

export const showFeedback = defineOperation({
  method: 'get',
  path: '/v1/items/{id}/feedback',
  id: 'showFeedback',
  tag: 'Feedback',
  summary: 'Show your vote on an item that you have bought',
  session: true,
  params: field.itemParams,
  replies: { 200: { description: 'Your vote. Null: you can still vote', schema: ownVote } },
  problems: ['NOT_PURCHASED'],
})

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
