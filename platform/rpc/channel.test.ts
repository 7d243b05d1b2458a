import { setImmediate as nextTurn } from 'node:timers/promises'
import { connectivityState } from '@grpc/grpc-js'
import { expect, it } from 'vitest'
import { firstPort } from '../testing/ports.ts'
import { createClient } from './channel.ts'
import { echoDefinition, SECRET } from './testing/echo.ts'

it('a client that is closed right after its first call stays closed', async () => {
  const address = { host: '127.0.0.1', port: firstPort }
  const client = createClient(address, { secret: SECRET, group: 'customers' })
  const { path, requestSerialize, responseDeserialize } = echoDefinition.Say
  client.makeUnaryRequest(path, requestSerialize, responseDeserialize, {}, () => {})
  client.close()
  await nextTurn()
  await nextTurn()
  expect(client.getChannel().getConnectivityState(false)).toBe(connectivityState.SHUTDOWN)
})
