/** Ports for tests. Several test files run at the same time, each in a process of its own. */
import { createServer } from 'node:net'
import { listenLocally } from './listen.ts'

export { firstPort } from '../port-block.ts'

/** A TCP port of 127.0.0.1 that nobody uses at the moment. */
export async function freePort(): Promise<number> {
  const server = createServer()
  const port = await listenLocally(server)
  await new Promise((resolve) => server.close(resolve))
  return port
}
