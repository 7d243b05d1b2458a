/** The methods of a buyer's client for voting on items that one has bought. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { itemPath } from './catalog.ts'

type Vote = 'up' | 'down'

export function voteMethods(api: ApiClient) {
  return {
    /** NOT_PURCHASED, ALREADY_VOTED, ITEM_NOT_FOUND, ACCOUNT_RESTRICTED. */
    giveFeedback: async (itemId: string, vote: Vote, options?: WriteOptions): Promise<ItemBody> =>
      api.call({
        method: 'post',
        path: `${itemPath(itemId)}/feedback`,
        body: { vote },
        ...options,
      }),
    /** Null until the buyer has voted. NOT_PURCHASED. */
    ownVote: async (itemId: string): Promise<Vote | null> =>
      (await api.get<{ vote: Vote | null }>(`${itemPath(itemId)}/feedback`)).vote,
  }
}
