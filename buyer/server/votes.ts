/** REST operations for voting on items that one has bought. */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import type { Api } from '../../platform/http/api.ts'
import * as bodies from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { itemBody } from '../../roles/server/wire.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import type { BuyerOptions } from './options.ts'

export function addVoteOperations(api: Api, options: BuyerOptions): void {
  addFeedback(api, options)
  addOwnVote(api, options)
}

function addFeedback(api: Api, options: BuyerOptions): void {
  api.operation(
    {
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
    },
    async (call) => {
      const { params, body, deadline } = call
      const { accountId: buyerId, context } = await beginWrite(call, options, 'vote')
      const vote = { context, buyerId, itemId: params.id, up: body.vote === 'up' }
      const { item, replayed } = await options.groups.products.vote(vote, { deadline })
      assert(item !== null, 'an item that was voted on is returned')
      return { status: 201, body: itemBody(item), replayed }
    },
  )
}

function addOwnVote(api: Api, { groups, sessions }: BuyerOptions): void {
  const schema = z.object({ vote: z.enum(['up', 'down']).nullable() })
  api.operation(
    {
      method: 'get',
      path: '/v1/items/{id}/feedback',
      id: 'showFeedback',
      tag: 'Feedback',
      summary: 'Show your vote on an item that you have bought',
      session: true,
      params: field.itemParams,
      replies: { 200: { description: 'Your vote. Null: you can still vote', schema } },
      problems: ['NOT_PURCHASED'],
    },
    async ({ request, params, deadline }) => {
      const { up, down } = await sessions.checkAndRead(request, deadline, (buyerId) =>
        groups.products.getVote({ context: {}, buyerId, itemId: params.id }, { deadline }),
      )
      return { body: { vote: up ? 'up' : down ? 'down' : null } }
    },
  )
}
