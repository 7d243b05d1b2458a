/** Claims ports when it is imported, so that tests and torture can run at the same time. */
import { createServer } from 'node:net'

const portsEach = 2_000

/** The first of 2,000 ports that belong to this process alone. */
export const firstPort = await reservePorts()

/**
 * Takes the first block whose last port is free, and holds that port until this process ends.
 * VITEST_POOL_ID would not do: Vitest 4.1 sometimes gives one id to two files that run together.
 */
async function reservePorts(): Promise<number> {
  for (let first = 10_000; first < 32_000; first += portsEach) {
    if (await holdPort(first + portsEach - 1)) return first
  }
  throw new Error('All ports for tests and torture are in use')
}

function holdPort(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().unref()
    server.once('error', () => resolve(false))
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(true))
  })
}
