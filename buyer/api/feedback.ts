/** The methods of a buyer's client that vote on a bought item, or report an item to the operator. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as reports from '../operations/reports.ts'
import type * as votes from '../operations/votes.ts'

type Vote = BodyOf<typeof votes.giveFeedback>['vote']
type GuestReport = BodyOf<typeof reports.reportItemAsGuest>

export function feedbackMethods(api: ApiClient) {
  const { call } = typedCalls<typeof votes | typeof reports>(api)
  return {
    /** NOT_PURCHASED, ALREADY_VOTED, ITEM_NOT_FOUND, ACCOUNT_RESTRICTED. */
    giveFeedback: (itemId: string, vote: Vote, options?: WriteOptions): Promise<ItemBody> =>
      call('POST /v1/items/{id}/feedback', itemId, { vote }, options),
    /** Null until the buyer has voted. NOT_PURCHASED. */
    ownVote: async (itemId: string): Promise<Vote | null> =>
      (await call('GET /v1/items/{id}/feedback', itemId)).vote,
    /**
     * The seller is not told. A further report of the same item replaces the reason. ITEM_NOT_FOUND,
     * ACCOUNT_RESTRICTED; QUANTITY_LIMIT while too many of the buyer's reports are open.
     */
    async reportItem(itemId: string, reason: string, options?: WriteOptions): Promise<void> {
      await call('POST /v1/items/{id}/reports', itemId, { reason }, options)
    },
    /** The same without an account. RATE_LIMITED; QUANTITY_LIMIT while too many of these are open. */
    async reportItemAsGuest(
      itemId: string,
      report: GuestReport,
      options?: WriteOptions,
    ): Promise<void> {
      await call('POST /v1/items/{id}/guest-reports', itemId, report, options)
    },
  }
}
