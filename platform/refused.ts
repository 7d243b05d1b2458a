/** Asks a machine's kernel whether a process is gone, without waiting for a timeout. */
import { connect } from 'node:net'
import type { HostPort } from '../common/host-port.ts'

const TIMEOUT_MS = 1_000

/**
 * True if a connection to this address is refused, so that nobody listens there. Only use it as a
 * hint: a firewall can refuse for a process that runs, and a proxy can accept for one that is dead.
 * Never rejects.
 */
export function isRefused({ host, port }: HostPort): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: TIMEOUT_MS }).unref()
    socket.on('connect', () => socket.destroy())
    socket.on('timeout', () => socket.destroy())
    socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code === 'ECONNREFUSED'))
    socket.on('close', () => resolve(false))
  })
}
