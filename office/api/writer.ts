/** How the office's client sends a write. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient, ApiRequest } from '../../roles/api/http-client.ts'

/** For hashing a password, and for what waits for a partner or for Stripe. */
export const slow = { attemptTimeoutMs: 20_000 } as const

export function writer(
  api: ApiClient,
  method: ApiRequest['method'],
  more: Partial<ApiRequest> = {},
) {
  return <Body>(path: string, body?: unknown, options?: WriteOptions): Promise<Body> =>
    api.call({ method, path, body, waitsForUpgrade: false, ...more, ...options })
}
