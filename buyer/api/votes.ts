/** The methods of a buyer's client for voting on items that one has bought. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/votes.ts'

type Vote = BodyOf<typeof operations.giveFeedback>['vote']

export function voteMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
    /** NOT_PURCHASED, ALREADY_VOTED, ITEM_NOT_FOUND, ACCOUNT_RESTRICTED. */
    giveFeedback: (itemId: string, vote: Vote, options?: WriteOptions): Promise<ItemBody> =>
      call('POST /v1/items/{id}/feedback', itemId, { vote }, options),
    /** Null until the buyer has voted. NOT_PURCHASED. */
    ownVote: async (itemId: string): Promise<Vote | null> =>
      (await call('GET /v1/items/{id}/feedback', itemId)).vote,
  }
}
