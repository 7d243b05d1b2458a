/**
 * What the type checker must refuse in declarations, handlers and clients. `npm run typecheck`
 * fails if a line after `@ts-expect-error` has no error. Nothing here runs.
 */
import { expectTypeOf } from 'vitest'
import { z } from 'zod'
import type * as cart from '../../buyer/operations/cart.ts'
import type { OfficeClient } from '../../office/api/client.ts'
import { operationsOf } from '../../office/work/define.ts'
import { type AnswerOf, defineOperation } from '../../platform/http/operation.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { operationsOf as roleOperationsOf } from '../../roles/operations/define.ts'
import type * as shared from '../../roles/operations/orders.ts'
import { type OrderBody, order as schema } from '../../roles/api/orders.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as orders from '../../seller/operations/orders.ts'

export function declarations() {
  const show = { method: 'get', id: 'show', tag: 'Tests', summary: 'Show', replies: {} } as const
  const params = z.strictObject({ id: z.string() })
  defineOperation({ ...show, path: '/v1/things/{id}', params })
  // @ts-expect-error The path has another name.
  defineOperation({ ...show, path: '/v1/things/{name}', params })
  // @ts-expect-error No schema checks the id.
  defineOperation({ ...show, path: '/v1/things/{id}' })
  // @ts-expect-error A misspelt property.
  defineOperation({ ...show, path: '/v1/things', sesion: true })
}

export function handlers(order: OrderBody, shown: AnswerOf<typeof cart.showCart>) {
  const define = roleOperationsOf<object>('Tests')
  const ship = {
    route: 'POST /v1/things/{id}',
    summary: 'Ship',
    params: z.strictObject({ id: z.string().transform(Number) }),
    body: z.strictObject({ carrier: z.string().default('') }),
    replies: { 201: { description: 'It', schema } },
  } as const
  define({
    ...ship,
    async run(call) {
      expectTypeOf(call.params.id).toEqualTypeOf<number>()
      expectTypeOf(call.body.carrier).toEqualTypeOf<string>()
      // @ts-expect-error The request has no such field.
      call.body.courier
      // @ts-expect-error Without a step, nobody has checked the session.
      call.accountId
      return { status: 201, body: order }
    },
  })
  const run = async () => ({ status: 201, body: order }) as const
  define({ ...ship, run })
  // @ts-expect-error The path has another name.
  define({ ...ship, route: 'POST /v1/things/{name}', run })
  // @ts-expect-error No schema checks the id.
  define({ route: 'GET /v1/things/{id}', summary: 'Show', replies: ship.replies, run })
  // @ts-expect-error A misspelt property.
  define({ ...ship, restrcted: true, run })
  // @ts-expect-error A wrong body.
  define({ ...ship, run: async (_) => ({ status: 201, body: 'nonsense' }) })
  // @ts-expect-error A wrong field in the body.
  define({ ...ship, run: async (_) => ({ status: 201, body: { ...order, state: 'lost' } }) })
  // @ts-expect-error The body of another operation.
  define({ ...ship, run: async (_) => ({ status: 201, body: shown }) })
  // @ts-expect-error No body.
  define({ ...ship, run: async (_) => ({ status: 201 }) })
  // @ts-expect-error A wrong status.
  define({ ...ship, run: async (_) => ({ status: 299, body: order }) })
  // @ts-expect-error Without a status it would be 200.
  define({ ...ship, run: async (_) => ({ body: order }) })

  const end = { ...ship, replies: { 204: { description: 'It has ended' } } }
  define({ ...end, run: async (_) => ({ replayed: true }) })
  // @ts-expect-error 204 has no body.
  define({ ...end, run: async (_) => ({ body: order }) })
}

export function officeDeclarations() {
  const define = operationsOf('Tests')
  const list = { route: 'GET /v1/things', summary: 'List' } as const
  const answer = z.string()
  const query = z.strictObject({ limit: z.number().default(20) })
  define({ ...list, query, answer, run: async (_, { limit }) => limit.toFixed() })
  // @ts-expect-error The office has `answer` instead.
  define({ ...list, replies: {}, run: async () => {} })
  // @ts-expect-error The path has no such name.
  define({ ...list, params: z.strictObject({ id: z.string() }), run: async () => {} })
  // @ts-expect-error A wrong body.
  define({ ...list, answer, run: async () => 7 })
  // @ts-expect-error No body.
  define({ ...list, answer, run: async () => undefined })
  const command = { name: 'list', description: 'list them' }
  define({ ...list, query, run: async () => {}, command: { ...command, flags: { limit: '' } } })
  // @ts-expect-error A flag without a field.
  define({ ...list, query, run: async () => {}, command: { ...command, flags: { limt: '' } } })
}

export async function clients(api: ApiClient, { call: office }: OfficeClient) {
  const { call } = typedCalls<typeof orders | typeof shared | typeof cart>(api)
  const shipped = await call('POST /v1/orders/{id}/shipments', 7, { carrier: 'UPS' })
  expectTypeOf(shipped).toEqualTypeOf<OrderBody>()
  // @ts-expect-error A wrong path.
  await call('POST /v1/orders/{id}/shipmentz', 7)
  // @ts-expect-error A wrong method.
  await call('PUT /v1/orders/{id}/shipments', 7)
  // @ts-expect-error No id.
  await call('POST /v1/orders/{id}/shipments')
  // @ts-expect-error The body in the place of the id.
  await call('POST /v1/orders/{id}/shipments', { carrier: 'UPS' })
  // @ts-expect-error Options in the place of the body.
  await call('POST /v1/orders/{id}/shipments', 7, { idempotencyKey: 'once' })
  // @ts-expect-error An unknown field.
  await call('POST /v1/orders/{id}/shipments', 7, { carrier: 'UPS', tracking: '1' })
  // @ts-expect-error A field of a wrong type.
  await call('POST /v1/orders/{id}/shipments', 7, { carrier: 7 })

  await call('POST /v1/cart/items', { itemId: '3-1', quantity: 1 })
  // @ts-expect-error A field is missing.
  await call('POST /v1/cart/items', { itemId: '3-1' })
  // @ts-expect-error It takes no body.
  await call('POST /v1/cart/save', { itemId: '3-1' })

  await call('GET /v1/orders', { limit: 5, state: 'open' })
  // @ts-expect-error An unknown filter.
  await call('GET /v1/orders', { limit: 5, status: 'open' })

  await office('POST /v1/items/{id}/hide', '3-1', { reason: 'Forged' })
  // @ts-expect-error The reason is missing.
  await office('POST /v1/items/{id}/hide', '3-1', { note: 'Forged' })
  await office('GET /v1/accounts/{role}/{id}', 'seller', 7)
  // @ts-expect-error The values of the path in another order.
  await office('GET /v1/accounts/{role}/{id}', 7, 'seller')
}
