/** What a member hands to its driver: stable entries, and the peers of the epoch that they begin. */
import type { Member } from '../../../common/host-port.ts'
import type { Delivered } from '../../protocol.ts'
import { finishChange } from '../epochs/changes.ts'
import { learnConfiguration } from '../epochs/epoch.ts'
import type { Node } from '../node.ts'
import { higher, lower } from '../view.ts'

export function takeDelivered(node: Node): readonly Delivered[] {
  const { delivery, log, state } = node
  if (node.installingSnapshot !== undefined) return []
  if (state.kind === 'operational') {
    node.stableUpTo = higher(node.stableUpTo, state.viewState.stableUpTo)
  } else if (state.kind !== 'gather') return []
  else if (state.catchUp?.stage.kind === 'fetching' || state.catchUp?.stage.kind === 'done') {
    // Members of a view have reported these entries as stable.
    node.stableUpTo = higher(node.stableUpTo, lower(state.catchUp.target.end, log.receivedUpTo))
  }
  return delivery.deliver(node.stableUpTo)
}

/** Enters the epoch that a delivered change or an installed snapshot begins. */
export function followLog(node: Node): void {
  const { configuration } = node.delivery
  if (configuration !== undefined) learnConfiguration(node, configuration)
  finishChange(node)
}

export function takePeers(node: Node): readonly Member[] | undefined {
  const { arePeersDue, seats, self } = node
  node.arePeersDue = false
  return arePeersDue ? seats.filter(({ id }) => id !== self) : undefined
}
