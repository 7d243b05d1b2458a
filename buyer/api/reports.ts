/** The methods of a buyer's client that report an item to the operator. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/reports.ts'

type GuestReport = BodyOf<typeof operations.reportItemAsGuest>

export type ReportClient = {
  /**
   * The seller is not told. A further report of the same item replaces the reason. ITEM_NOT_FOUND,
   * ACCOUNT_RESTRICTED; QUANTITY_LIMIT while too many of the buyer's reports are open.
   */
  reportItem(itemId: string, reason: string, options?: WriteOptions): Promise<void>
  /** The same without an account. RATE_LIMITED; QUANTITY_LIMIT while too many of these are open. */
  reportItemAsGuest(itemId: string, report: GuestReport, options?: WriteOptions): Promise<void>
}

export function reportMethods(api: ApiClient): ReportClient {
  const { call } = typedCalls<typeof operations>(api)
  return {
    async reportItem(id, reason, options) {
      await call('POST /v1/items/{id}/reports', id, { reason }, options)
    },
    async reportItemAsGuest(id, body, options) {
      await call('POST /v1/items/{id}/guest-reports', id, body, options)
    },
  }
}
