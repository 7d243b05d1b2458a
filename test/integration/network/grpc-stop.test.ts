/** A system test, because newer versions of Node.js close HTTP/2 servers in another way. */
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { createClient } from '../../../platform/rpc/channel.ts'
import { echoDefinition, SECRET, startEcho } from '../../../platform/rpc/testing/echo.ts'

async function serverWithOpenCall() {
  const server = await startEcho(async () => ({}))
  const address = { host: '127.0.0.1', port: server.port }
  const client = createClient(address, { secret: SECRET, group: 'customers' })
  onTestFinished(() => client.close())
  const { path, requestSerialize, responseDeserialize } = echoDefinition.Chat
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize)
  const echo = async (text: string) => {
    call.write({ text })
    return (await once(call, 'data'))[0].text
  }
  await echo('hello')
  return { server, call, echo }
}

it('a gRPC server that stops waits for its open calls', async () => {
  const { server, call, echo } = await serverWithOpenCall()
  const closed = server.close(3_600_000)
  expect(await Promise.race([closed, echo('still there')])).toBe('still there')
  call.end()
  await closed
})

it('it answers nothing once it has stopped', async () => {
  const { server, echo } = await serverWithOpenCall()
  await server.close(0)
  await expect(echo('anybody?')).rejects.toThrow()
})
