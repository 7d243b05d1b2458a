/**
 * A program: forwards the ports that compose.yaml publishes, as Docker's proxy does. It prints a
 * line when it listens.
 *
 *   publish.js ADDRESS-OF-THE-CONTAINER
 */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import process from 'node:process'
import { pipeline } from 'node:stream'
import { readService } from './files.ts'

const [, , container = ''] = process.argv
for (const { host, outside, inside } of readService().ports) {
  const server = createServer((client) => {
    pipeline(client, connect(inside, container), client, () => {})
  })
  await once(server.listen(outside, host), 'listening')
}
process.stdout.write('listening\n')
