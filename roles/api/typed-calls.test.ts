// test/rest/type-tests.ts has what the type checker must refuse.
import { expect, it, vi } from 'vitest'
import type { ApiClient } from './http-client.ts'
import type * as operations from './operations/orders.ts'
import { typedCalls } from './typed-calls.ts'

it('a call fills in its path and its query, and its options count before the defaults', async () => {
  const api = { call: vi.fn() }
  const defaults = { waitsForUpgrade: false, attemptTimeoutMs: 1 }
  const { call } = typedCalls<typeof operations>(api as unknown as ApiClient, defaults)
  const input = { params: { id: 'a/b $&?' }, query: { skipNotes: 2 }, attemptTimeoutMs: 2 }
  await call('GET /v1/orders/{id}/receipt', input)
  expect(api.call).toHaveBeenCalledExactlyOnceWith({
    method: 'get',
    path: '/v1/orders/a%2Fb%20%24%26%3F/receipt?skipNotes=2',
    waitsForUpgrade: false,
    attemptTimeoutMs: 2,
  })
})
