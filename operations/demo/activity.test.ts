import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { addActivity } from './activity.ts'

const answers: Readonly<Record<string, readonly [status: number, body: object]>> = {
  'POST /v1/accounts': [201, {}],
  'POST /v1/sessions': [201, { token: 'token', account: { id: 1 } }],
  'DELETE /v1/sessions/current': [200, {}],
  'GET /v1/items': [200, { items: [], next: null }],
  'GET /v1/shop': [200, { sellerId: 1, name: 'North Lane' }],
  'PATCH /v1/shop': [200, {}],
  'PUT /v1/shop/logo': [200, {}],
  'GET /v1/cart': [200, { lines: [], paymentProvider: 'stripe' }],
}

it('buys nothing through Stripe, and says so', async () => {
  const asked: string[] = []
  const server = createServer(({ method, url = '' }, response) => {
    asked.push(`${method} ${url.split('?')[0]}`)
    const [status, body] = answers[asked.at(-1) ?? ''] ?? [404, {}]
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  }).listen(0, '127.0.0.1')
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => {
    stderr.mockRestore()
    server.close()
  })
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const servers = { servers: [`http://127.0.0.1:${port}`], ca: undefined }
  await addActivity({ sellers: servers, buyers: servers }, (seller) => seller === 0)
  expect(new Set(asked)).toEqual(new Set(Object.keys(answers)))
  expect(asked.filter((one) => one.startsWith('PATCH'))).toHaveLength(1)
  expect(stderr.mock.calls.map(([text]) => text).join('')).toMatch(/payments through Stripe/)
})
