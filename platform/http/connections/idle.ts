/** Connections that have had a request, and have none now. Closing them costs a client little. */
import type { Socket } from 'node:net'
import { limitedAddress } from '../rate-limit.ts'

export class IdleConnections {
  readonly #addressOf = new Map<Socket, string>()
  /** Those that have been idle longest come first. */
  readonly #byAddress = new Map<string, Set<Socket>>()

  add(socket: Socket): void {
    const address = limitedAddress(socket.remoteAddress ?? '')
    this.#addressOf.set(socket, address)
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set()).add(socket))
  }

  /** False if it was not idle. */
  delete(socket: Socket): boolean {
    const address = this.#addressOf.get(socket)
    if (address === undefined) return false
    const sockets = this.#byAddress.get(address)
    sockets?.delete(socket)
    if (sockets?.size === 0) this.#byAddress.delete(address)
    return this.#addressOf.delete(socket)
  }

  closeAll(): void {
    for (const socket of this.#addressOf.keys()) socket.destroy()
  }

  /** False if this address has none. */
  closeOldestOf(address: string): boolean {
    const [oldest] = this.#byAddress.get(address) ?? []
    oldest?.destroy()
    return oldest !== undefined && this.delete(oldest)
  }
}
