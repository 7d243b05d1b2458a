/**
 * Notices that the process of a member has died, long before a timeout does. Its kernel then closes
 * its connections and refuses new ones. A closed connection alone says little, because a proxy or a
 * firewall may have cut it (docs/internals/decisions/0086).
 */
import { type Client, connectivityState } from '@grpc/grpc-js'
import { formatHostPort, type HostPort, type Member } from '../../common/host-port.ts'
import { isRefused } from '../../platform/refused.ts'
import { createClient, type RpcClientOptions } from '../../platform/rpc/channel.ts'
import type { Suspect } from '../ports.ts'

/**
 * There are several probes, because a dying process may close its listening socket last, and because
 * a core that reads its last datagram after a hint takes it for alive again.
 */
const probesAfterMs = [0, 5, 20, 60]

/** Call it when a connection with this address has closed. `onRefused` may be called repeatedly. */
export function probeForRefusal(address: HostPort, onRefused: () => void): void {
  const probe = async (): Promise<void> => {
    if (await isRefused(address)) onRefused()
  }
  for (const afterMs of probesAfterMs) setTimeout(probe, afterMs).unref()
}

/** The peer's server pings anyway. Those of this end only find a connection that a reboot has left. */
const rarePings = { 'grpc.keepalive_time_ms': 60_000 }

/** For a protocol without connections: holds an idle one to the gRPC port of each peer. */
export class IdleConnections {
  readonly #options: RpcClientOptions
  /** By id and address. */
  readonly #clients = new Map<string, Client>()
  #suspect: Suspect | undefined

  constructor(options: RpcClientOptions) {
    this.#options = options
  }

  onSuspect(suspect: Suspect): void {
    this.#suspect = suspect
  }

  setPeers(peers: readonly Member[]): void {
    const wanted = new Map(peers.map((peer) => [`${peer.id} ${formatHostPort(peer)}`, peer]))
    for (const [key, client] of this.#clients) {
      if (wanted.has(key)) continue
      this.#clients.delete(key)
      client.close()
    }
    for (const [key, peer] of wanted) if (!this.#clients.has(key)) this.#hold(key, peer)
  }

  close(): void {
    this.setPeers([])
  }

  #hold(key: string, peer: Member): void {
    const client = createClient(peer, this.#options, rarePings)
    this.#clients.set(key, client)
    const watch = (before: connectivityState): void => {
      if (this.#clients.get(key) !== client) return
      if (before === connectivityState.READY)
        probeForRefusal(peer, () => this.#suspect?.(peer.id, 'refused'))
      const channel = client.getChannel()
      const state = channel.getConnectivityState(true)
      channel.watchConnectivityState(state, Infinity, () => watch(state))
    }
    watch(connectivityState.IDLE)
  }
}
