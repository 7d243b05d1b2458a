/**
 * A program: passes each connection to a port on to a Unix socket. Those reach across network
 * namespaces, so hosts with no route out can use a server that a test runs on its own loopback.
 *
 *   relay.js PORT SOCKET
 */
import { connect, createServer } from 'node:net'
import process from 'node:process'
import { pipeline } from 'node:stream'

/** What it prints when it listens. */
export type Listening = 'listening'

const [, , port = '', path = ''] = process.argv
createServer((near) => pipeline(near, connect(path), near, () => {})).listen(Number(port), () => {
  process.stdout.write('listening' satisfies Listening)
})
