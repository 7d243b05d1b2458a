/** Ports for tests. Several test files run at the same time, each in a process of its own. */
import { createServer } from 'node:net'

const portsEach = 2_000

/** The first of 2,000 ports that belong to this process alone. */
export const firstPort = await claimPorts()

/**
 * Takes the first block whose last port is free, and holds that port until this process ends.
 * VITEST_POOL_ID would not do: Vitest 4.1 sometimes gives one id to two files that run together.
 */
async function claimPorts(): Promise<number> {
  for (let first = 10_000; first < 32_000; first += portsEach) {
    if (await holdPort(first + portsEach - 1)) return first
  }
  throw new Error('All ports for tests are in use')
}

function holdPort(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().unref()
    server.once('error', () => resolve(false))
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(true))
  })
}

/** A TCP port of 127.0.0.1 that nobody uses at the moment. */
export async function freePort(): Promise<number> {
  const server = createServer()
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  await new Promise((resolve) => server.close(resolve))
  if (address === null || typeof address === 'string') throw new Error('a TCP server has a port')
  return address.port
}
