/**
 * The link between a member and the rest of its group. The cluster page can cut it or slow it down,
 * to show what the protocol does then. Either ends by itself unless the page keeps asking for it.
 */
import type { Transport } from '../ports.ts'

export type Disturbance = { readonly isCutOff: boolean; readonly delayMs: number }

const lastsMs = 5_000
/** Further messages are lost, which both protocols expect of a network. */
const delayedMax = 10_000

export type Link = Transport & { disturb(disturbance: Disturbance): void }

export function linkOver(transport: Transport): Link {
  let disturbance: Disturbance | undefined
  let ending: NodeJS.Timeout | undefined
  const delayed = new Set<NodeJS.Timeout>()

  function pass(message: Uint8Array, deliver: (message: Uint8Array) => void): void {
    if (disturbance === undefined) deliver(message)
    else if (!disturbance.isCutOff && delayed.size < delayedMax) {
      // The transport may use its buffer again.
      const copy = Uint8Array.from(message)
      const timer = setTimeout(() => {
        delayed.delete(timer)
        deliver(copy)
      }, disturbance.delayMs)
      delayed.add(timer)
    }
  }

  return {
    disturb(wanted) {
      disturbance = wanted.isCutOff || wanted.delayMs > 0 ? wanted : undefined
      clearTimeout(ending)
      ending = setTimeout(() => {
        disturbance = undefined
      }, lastsMs).unref()
    },
    send: (to, message) => pass(message, (bytes) => transport.send(to, bytes)),
    broadcast: (message) => pass(message, (bytes) => transport.broadcast(bytes)),
    setPeers: (peers) => transport.setPeers(peers),
    onMessage: (receive) =>
      transport.onMessage((from, message) => pass(message, (bytes) => receive(from, bytes))),
    onSuspect: (suspect) =>
      transport.onSuspect?.((...hint) => disturbance === undefined && suspect(...hint)),
    close() {
      disturbance = undefined
      for (const timer of delayed) clearTimeout(timer)
      return transport.close()
    },
  }
}
