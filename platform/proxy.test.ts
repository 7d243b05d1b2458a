import { afterEach, expect, it, vi } from 'vitest'
import { createHttpClient } from './http/client.ts'
import { serveApp } from './http/testing.ts'
import { createClient } from './rpc/channel.ts'
import { isServing } from './rpc/client.ts'
import { startGrpcServer } from './rpc/server.ts'
import { silent as logger } from './testing/log.ts'

afterEach(() => void vi.unstubAllEnvs())

/** Nothing listens there. */
const proxy = 'http://127.0.0.1:9'

it('calls between our own parts ignore every proxy', async () => {
  for (const name of ['http_proxy', 'https_proxy', 'all_proxy', 'grpc_proxy']) {
    vi.stubEnv(name, proxy)
    vi.stubEnv(name.toUpperCase(), proxy)
  }
  vi.stubEnv('no_proxy', '')
  vi.stubEnv('NO_PROXY', '')
  const server = await serveApp(() => undefined)
  const { http, close } = createHttpClient()
  expect((await http.get(`${server.url}/livez`)).status).toBe(200)
  close()
  await server.close(0)

  const options = { host: '127.0.0.1', port: 0, services: [], secret: 'sixteen letters!', logger }
  const replica = await startGrpcServer(options)
  replica.setServing(true)
  const client = createClient(
    { host: '127.0.0.1', port: replica.port },
    { ...options, group: 'test' },
  )
  expect(await isServing(client, 60_000)).toBe(true)
  client.close()
  await replica.close(0)
})
