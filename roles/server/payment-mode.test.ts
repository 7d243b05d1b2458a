import { createServer } from 'node:http'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import type { HostPort } from '../../common/host-port.ts'
import { askPaymentMode } from './payment-mode.ts'

/** Without a body, it never answers. */
async function buyerServer(status: number, body?: object): Promise<HostPort> {
  const server = createServer((_, response) => {
    if (body) response.writeHead(status).end(JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
}

const ask = async (...servers: Promise<HostPort>[]) =>
  askPaymentMode({ tls: undefined, buyerServers: await Promise.all(servers) })

it('takes the mode from any buyer server that tells it', async () => {
  const others = [buyerServer(200), buyerServer(503, {}), buyerServer(200, { name: 'Older' })]
  expect(await ask(...others, buyerServer(200, { paymentMode: 'live' }))).toBe('live')
})

it('does not guess if none tells it', async () => {
  expect(await ask(buyerServer(503, {}), buyerServer(200, { name: 'Older' }))).toBeUndefined()
})
