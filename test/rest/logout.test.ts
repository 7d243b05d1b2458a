import { createServer } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient } from '../../buyer/api.ts'
import { createOfficeClient } from '../../office/api/client.ts'
import { listenLocally } from '../../platform/testing/listen.ts'

it.each([
  ['a buyer', createBuyerClient],
  ['an operator', createOfficeClient],
] as const)('the logout of %s forgets only the token that it has ended', async (_, create) => {
  const server = createServer((_request, response) => response.writeHead(204).end())
  onTestFinished(() => server.close().closeAllConnections())
  const servers = [`http://127.0.0.1:${await listenLocally(server)}`]
  const client = create({ servers, token: 'first' })
  const leaving = client.logout()
  client.token = 'second'
  await leaving
  expect(client.token).toBe('second')
  await client.logout()
  expect(client.token).toBeUndefined()
})
