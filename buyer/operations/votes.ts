/** The REST operations for voting on items that one has bought. */
import { z } from 'zod'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'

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
