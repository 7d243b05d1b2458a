/** The client's catalogue at a server of an older release, as during a rolling upgrade. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient } from '../api.ts'

it('new arrivals are the newest listings if the server has no route for them', async () => {
  const items = [{ id: '3-1' }]
  const server = createServer(({ url }, response) => {
    const isSearch = url === '/v1/items?limit=18&variants=grouped'
    response.writeHead(isSearch ? 200 : 404, { 'content-type': 'application/json' })
    response.end(JSON.stringify(isSearch ? { items, next: null } : { code: 'ROUTE_NOT_FOUND' }))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const client = createBuyerClient({ servers: [`http://127.0.0.1:${port}`] })
  onTestFinished(() => {
    client.close()
    server.close()
  })
  expect(await client.newArrivals({ limit: 18 })).toEqual(items)
})
