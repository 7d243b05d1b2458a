/** How a member enters a later epoch, and tells those that are in an earlier one. */
import type { MemberId } from '../../../common/member.ts'
import {
  type Configuration,
  firstConfiguration,
  type Seat,
  seatOf,
  votersOf,
} from '../configuration.ts'
import { isEmptyDisk } from '../log/disk-format.ts'
import { updateHardState } from '../membership/transitions.ts'
import type { Node } from '../node.ts'
import type { SequencerMessage } from '../wire/message.ts'
import { inConfiguration, seatingOf } from './seats.ts'
import { type HostPort, isSameAddress } from '../../../common/host-port.ts'

/** The group has, or once had, this configuration. True: that is news, and the member gathers. */
export function learnConfiguration(node: Node, configuration: Configuration): boolean {
  const { hardState, joinTable, outbox, self, state, voters: before } = node
  if (state.kind === 'starting') return false
  if (isOfAnotherGroup(node, configuration)) return meetAnotherGroup(node, configuration)
  if (!isNews(node, configuration)) return false
  updateHardState(node, inConfiguration(hardState, self, configuration))
  refreshSeating(node)
  joinTable.beginEpoch(node.voters)
  // What waits here was meant for the past epoch.
  outbox.clear()
  if (configuration.epoch > 0) {
    const concerned = new Set([...before, ...node.seats.map(({ id }) => id)])
    for (const id of concerned) if (id !== self) sendConfiguration(node, id)
  }
  node.returnToGather(`epoch ${configuration.epoch} has the voters ${node.voters.join(', ')}`)
  return true
}

/** An empty disk goes back to its list, because it may have learnt the epoch of another group. */
export function forgetConfiguration(node: Node): void {
  if (node.hardState.configuration.epoch === 0) return
  updateHardState(node, { configuration: firstConfiguration(node.listed) })
  node.found = []
  node.isForeign = false
  refreshSeating(node)
  node.joinTable.beginEpoch(node.voters)
  node.outbox.clear()
  if (node.state.kind !== 'starting') node.returnToGather('this empty disk looks for its group')
}

/** The disk of this seat answers at another address, and nothing answers for it at its own. */
export function learnAddress(node: Node, seat: Seat, at: HostPort): void {
  node.found = [...node.found.filter((one) => one.seat.id !== seat.id), { seat, at }]
  refreshSeating(node)
}

function refreshSeating(node: Node): void {
  Object.assign(node, seatingOf(node.hardState, node))
  node.arePeersDue = true
}

function isOfAnotherGroup({ hardState }: Node, { groupId }: Configuration): boolean {
  const { epoch, groupId: own } = hardState.configuration
  return groupId !== own && (epoch > 0 || !isEmptyDisk(hardState))
}

/** A member that the other group expects at its address has the wrong data, and stops using it. */
function meetAnotherGroup(node: Node, { seats }: Configuration): boolean {
  const { isForeign, listed, self } = node
  const [seat, own] = [seatOf(seats, self), listed.find(({ id }) => id === self)]
  if (isForeign || seat === undefined || own === undefined || !isSameAddress(seat, own))
    return false
  node.isForeign = true
  refreshSeating(node)
  node.returnToGather('another group expects this member')
  return true
}

/** An empty disk only assumes that its list of members is the first configuration. */
function isNews({ hardState, voters }: Node, { groupId, epoch, seats }: Configuration): boolean {
  if (epoch !== 0 || hardState.configuration.epoch !== 0) {
    return epoch > hardState.configuration.epoch
  }
  const isSame =
    groupId === hardState.configuration.groupId && String(votersOf(seats)) === String(voters)
  return isEmptyDisk(hardState) && !isSame
}

/**
 * Takes a configuration from the message, and makes sure that whoever is behind gets one. True: the
 * rest of the message is of this member's epoch.
 */
export function receiveEpoch(node: Node, { header, parts }: SequencerMessage): boolean {
  const [first] = parts
  const told = first?.kind === 'configuration' ? first.configuration : undefined
  if (told !== undefined) learnConfiguration(node, told)
  if (node.isForeign || (told !== undefined && isOfAnotherGroup(node, told))) return false
  const { epoch } = node.hardState.configuration
  if (header.epoch < epoch) sendConfiguration(node, header.sender)
  // The header of this status asks for the configuration.
  if (header.epoch > epoch) node.outbox.send(header.sender, [])
  // A member that only tells the configuration may be outside of it.
  return header.epoch === epoch && (told === undefined || parts.length > 1)
}

function sendConfiguration({ hardState, outbox }: Node, to: MemberId): void {
  outbox.sendFirst(to, { kind: 'configuration', configuration: hardState.configuration })
}
