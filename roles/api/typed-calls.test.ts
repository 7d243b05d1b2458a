// test/rest/type-tests.ts has what the type checker must refuse.
import { expect, it, vi } from 'vitest'
import type * as operations from '../operations/orders.ts'
import { typedCalls } from './typed-calls.ts'

it('a call fills in its path and its query, keeps its options, and resolves with the body', async () => {
  const request = vi.fn().mockResolvedValue({ status: 200, body: 'the receipt' })
  const { call } = typedCalls<typeof operations>({ request })
  const input = { params: { id: 'a/b $&?' }, query: { skipNotes: 2 }, attemptTimeoutMs: 2 }
  expect(await call('GET /v1/orders/{id}/receipt', input)).toBe('the receipt')
  expect(request).toHaveBeenCalledExactlyOnceWith({
    method: 'get',
    path: '/v1/orders/a%2Fb%20%24%26%3F/receipt?skipNotes=2',
    attemptTimeoutMs: 2,
  })
})
