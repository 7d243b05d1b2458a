/** The method of a buyer's client that reports an item to the operator. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { itemPath } from './catalog.ts'

export type ReportClient = {
  /**
   * The seller is not told. A further report of the same item replaces the reason. ITEM_NOT_FOUND,
   * ACCOUNT_RESTRICTED; QUANTITY_LIMIT while too many of the buyer's reports are open.
   */
  reportItem(itemId: string, reason: string, options?: WriteOptions): Promise<void>
}

export function reportMethods(api: ApiClient): ReportClient {
  return {
    async reportItem(itemId, reason, options) {
      const path = `${itemPath(itemId)}/reports`
      await api.call({ method: 'post', path, body: { reason }, ...options })
    },
  }
}
