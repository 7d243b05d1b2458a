/** The typed calls of the office's client, and their time limits. */
import type { ApiClient } from '../../roles/api/http-client.ts'
import { type TypedCalls, typedCalls } from '../../roles/api/typed-calls.ts'

/** For hashing a password, and for what waits for a partner or for Stripe. */
export const slow = { attemptTimeoutMs: 20_000 } as const

/** A write does not wait for an upgrade: the operator is told instead. */
export function officeCalls<Module>(api: ApiClient): TypedCalls<Module> {
  return typedCalls({
    request: (request) =>
      api.request(request.method === 'get' ? request : { waitsForUpgrade: false, ...request }),
  })
}
