/** Sockets are real, and the server's clock is simulated. */
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { connect } from 'node:net'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { listenHttp } from '../listen.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
afterEach(() => void vi.useRealTimers())

/** Sends a body of 250 kB, with `bytesIn` each second, until it is whole or the server ends it. */
async function upload(bytesIn: (second: number) => number, isRefused = false) {
  const bodyBytes = 250_000
  let seen: IncomingMessage | undefined
  const server = await listenHttp(
    (request, response) => {
      seen = request
      if (isRefused) response.writeHead(401).end()
      else request.resume().on('end', () => response.end())
    },
    { host: '127.0.0.1', port: 0 },
  )
  onTestFinished(() => server.close(0))
  const socket = connect({ host: '127.0.0.1', port: server.port, noDelay: true })
  onTestFinished(() => void socket.destroy())
  const answer = once(socket, 'data')
  socket.write(`POST / HTTP/1.1\r\nHost: a\r\nContent-Length: ${bodyBytes}\r\n\r\n`)
  while (seen === undefined) await nextTurn()
  let [seconds, leftBytes] = [0, bodyBytes]
  for (; leftBytes > 0 && !seen.socket.destroyed && seconds < 1_000; seconds += 1) {
    const bytes = Math.min(bytesIn(seconds), leftBytes)
    leftBytes -= bytes
    socket.write(Buffer.alloc(bytes))
    while (seen.socket.bytesRead < socket.bytesWritten) await nextTurn()
    vi.advanceTimersByTime(1_000)
  }
  return { status: String(await answer).split(' ')[1], seconds }
}

it('waits for a body that keeps the lowest rate [L15]', async () => {
  expect(await upload(() => 1_000)).toEqual({ status: '200', seconds: 250 })
})

it.each<[string, (second: number) => number, number]>([
  ['never begins', () => 0, 10],
  ['trickles', () => 10, 11],
  ['stalls after a quick beginning', (second) => (second === 0 ? 200_000 : 0), 11],
])('cuts off a body that %s [L15]', async (_, bytesIn, seconds) => {
  expect(await upload(bytesIn)).toEqual({ status: '408', seconds })
})

it('cuts off the trickling rest of a body that it has refused [L15]', async () => {
  expect(await upload(() => 10, true)).toEqual({ status: '401', seconds: 11 })
})
