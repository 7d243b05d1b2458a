import { createServer } from 'node:http'
import { expect, it, onTestFinished, vi } from 'vitest'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { runSeed } from './seed.ts'

it.each([
  ['the demo', undefined],
  ['generated items', 1],
])(
  'seeding %s repeats a request through a minute of outage, and then gives up',
  async (_, count) => {
    vi.useFakeTimers({ toFake: ['Date'] })
    const keys: unknown[] = []
    const server = createServer(({ headers }, response) => {
      keys.push(headers['idempotency-key'])
      vi.advanceTimersByTime(20_000)
      response.writeHead(503).end(JSON.stringify({ code: 'UNAVAILABLE', outage: true }))
    })
    const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    onTestFinished(() => {
      vi.useRealTimers()
      stderr.mockRestore()
      server.close()
    })
    const sellers = { servers: [`http://127.0.0.1:${await listenLocally(server)}`], ca: undefined }
    expect(await runSeed({ sellers, buyers: undefined }, count)).toBe(exitCodes.unavailable)
    expect(keys).toEqual([expect.any(String), keys[0], keys[0]])
    expect(stderr.mock.calls.join('')).toContain('To add the rest: ./agora seed')
  },
)
