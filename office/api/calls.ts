/** How the office's client calls. */
import type { ApiClient } from '../../roles/api/http-client.ts'
import { type TypedCalls, typedCalls } from '../../roles/api/typed-calls.ts'

/** For hashing a password, and for what waits for a partner or for Stripe. */
export const slow = { attemptTimeoutMs: 20_000 } as const

type Call<Module> = TypedCalls<Module>['call']

/** A write does not wait for an upgrade: the operator is told instead. */
export function officeCalls<Module>(api: ApiClient): {
  readonly read: Call<Module>
  readonly write: Call<Module>
} {
  return {
    read: typedCalls<Module>(api).call,
    write: typedCalls<Module>(api, { waitsForUpgrade: false }).call,
  }
}
