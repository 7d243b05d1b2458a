import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createClient } from './channel.ts'
import { isServing } from './client.ts'
import { listen, type ListenOptions } from './listen.ts'
import { SECRET, startEcho } from './testing/echo.ts'

/** Begins a TLS handshake and never goes on. */
async function stranger(port: number): Promise<Socket> {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined)
  onTestFinished(() => void socket.destroy())
  await once(socket, 'connect')
  socket.write(Buffer.from([0x16, 0x03, 0x01]))
  return socket.resume()
}

/** Not `once`, which rejects if the connection was reset. */
const closed = (socket: Socket) => new Promise((resolve) => socket.once('close', resolve))

async function open(options: Partial<ListenOptions>): Promise<number> {
  const address = { host: '127.0.0.1', port: 0 }
  const { port, stop } = await listen(address, { secret: SECRET, connected: () => {}, ...options })
  onTestFinished(stop)
  return port
}

describe('connections without a certificate', () => {
  it('do not add up, and do not keep others out', async () => {
    const server = await startEcho(async () => ({}))
    onTestFinished(() => server.close(0))
    server.setServing(true)
    const strangers = await Promise.all(Array.from({ length: 1_100 }, () => stranger(server.port)))
    const refused = () => strangers.filter((socket) => socket.closed).length
    await expect.poll(refused, { timeout: 20_000 }).toBeGreaterThanOrEqual(100)
    const client = createClient(
      { host: '127.0.0.1', port: server.port },
      { secret: SECRET, group: 'products' },
    )
    onTestFinished(() => client.close())
    expect(await isServing(client, 10_000)).toBe(true)
  })

  it('are closed after a while', async () => {
    const port = await open({ handshakeMaxMs: 50 })
    await closed(await stranger(port))
    await closed(connect(port, '127.0.0.1').resume())
  })

  it('are closed when the server stops', async () => {
    const { port, stop } = await listen(
      { host: '127.0.0.1', port: 0 },
      { secret: SECRET, connected: () => {} },
    )
    const waiting = await stranger(port)
    stop()
    await closed(waiting)
  })
})
