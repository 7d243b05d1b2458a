/** The REST operations for voting on items that one has bought. */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { itemBody } from '../../roles/server/wire.ts'
import type { BuyerServer } from '../server/options.ts'

const define = operationsOf<BuyerServer>('Feedback')

export const giveFeedback = define({
  route: 'POST /v1/items/{id}/feedback',
  summary: 'Vote on an item that you have bought. One vote per item',
  step: 'vote',
  params: field.itemParams,
  body: z.strictObject({
    vote: z.enum(['up', 'down'], { error: 'must be "up" or "down"' }),
  }),
  replies: { 201: { description: 'The item, with the vote counted', schema: bodies.item } },
  problems: ['ITEM_NOT_FOUND', 'NOT_PURCHASED', 'ALREADY_VOTED'],
  restricted: true,
  async run({ params, body, deadline, accountId: buyerId, context }, { groups }) {
    const vote = { context, buyerId, itemId: params.id, up: body.vote === 'up' }
    const { item, replayed } = await groups.products.vote(vote, { deadline })
    assert(item !== null, 'an item that was voted on is returned')
    return { status: 201, body: itemBody(item), replayed }
  },
})

const ownVote = z.object({ vote: z.enum(['up', 'down']).nullable() })

export const showFeedback = define({
  route: 'GET /v1/items/{id}/feedback',
  summary: 'Show your vote on an item that you have bought',
  session: true,
  params: field.itemParams,
  replies: { 200: { description: 'Your vote. Null: you can still vote', schema: ownVote } },
  problems: ['NOT_PURCHASED'],
  async run({ request, params, deadline }, { groups, sessions }) {
    const { up, down } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      groups.products.getVote({ context: {}, buyerId, itemId: params.id }, { deadline }),
    )
    return { body: { vote: up ? 'up' : down ? 'down' : null } }
  },
})
