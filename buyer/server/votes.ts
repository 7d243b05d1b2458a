/** Handles the operations for voting on items that one has bought. */
import { assert } from '../../common/assert.ts'
import type { Api } from '../../platform/http/api.ts'
import { itemBody } from '../../roles/server/wire.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import * as operations from '../operations/votes.ts'
import type { BuyerOptions } from './options.ts'

export function addVoteOperations(api: Api, options: BuyerOptions): void {
  addFeedback(api, options)
  addOwnVote(api, options)
}

function addFeedback(api: Api, options: BuyerOptions): void {
  api.operation(operations.giveFeedback, async (call) => {
    const { params, body, deadline } = call
    const { accountId: buyerId, context } = await beginWrite(call, options, 'vote')
    const vote = { context, buyerId, itemId: params.id, up: body.vote === 'up' }
    const { item, replayed } = await options.groups.products.vote(vote, { deadline })
    assert(item !== null, 'an item that was voted on is returned')
    return { status: 201, body: itemBody(item), replayed }
  })
}

function addOwnVote(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.showFeedback, async ({ request, params, deadline }) => {
    const { up, down } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      groups.products.getVote({ context: {}, buyerId, itemId: params.id }, { deadline }),
    )
    return { body: { vote: up ? 'up' : down ? 'down' : null } }
  })
}
