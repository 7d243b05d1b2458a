// test/rest/type-tests.ts has what the type checker must refuse.
import { expect, it, vi } from 'vitest'
import type * as operations from '../operations/orders.ts'
import { typedCalls } from './typed-calls.ts'

it('a call fills in its path and its query, keeps its options, and resolves with the body', async () => {
  const request = vi.fn().mockResolvedValue({ status: 200, body: 'the receipt' })
  const { call } = typedCalls<typeof operations>({ request })
  const options = { attemptTimeoutMs: 2 }
  const answer = await call('GET /v1/orders/{id}/receipt', 'a/b $&?', { skipNotes: 2 }, options)
  expect(answer).toBe('the receipt')
  expect(request).toHaveBeenCalledExactlyOnceWith({
    method: 'get',
    path: '/v1/orders/a%2Fb%20%24%26%3F/receipt?skipNotes=2',
    attemptTimeoutMs: 2,
  })
})

it('a write takes the values of its path in their order, then its body, and its query as an option', async () => {
  const request = vi.fn().mockResolvedValue({ status: 204 })
  const { call } = typedCalls<unknown>({ request }) as { call(...input: unknown[]): Promise<void> }
  await call('PUT /v1/orders/{id}/shipments/{number}', 7, 2, { carrier: 'UPS' })
  await call('DELETE /v1/cart/items/{id}', '3-1', undefined, { query: { quantity: 2 } })
  expect(request.mock.calls).toEqual([
    [{ method: 'put', path: '/v1/orders/7/shipments/2', body: { carrier: 'UPS' } }],
    [{ method: 'delete', path: '/v1/cart/items/3-1?quantity=2' }],
  ])
})
