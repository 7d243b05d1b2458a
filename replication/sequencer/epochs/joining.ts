/**
 * A joining member has no vote. It reports how far it is, and the voters answer as they answer a
 * join: with their view and its stable entries, which it fetches (membership/catch-up.ts). Once it
 * is close, the first member of the view requests its vote.
 */
import { ticksOf } from '../config.ts'
import { type Seat, withSeat } from '../configuration.ts'
import { sendCurrentView } from '../membership/operational.ts'
import type { Gather } from '../membership/states.ts'
import type { Node } from '../node.ts'
import { noneGlobal } from '../view.ts'
import type { CandidatePart } from '../wire/message.ts'
import { requestChange } from './changes.ts'

export function sendCandidate(node: Node, gather: Gather): void {
  const { config, delivery, hardState, isLeaving, now, outbox, writes } = node
  // A vote for an id that a crash can take from this disk would be lost.
  if (isLeaving || !writes.isHardStateDurable || now < gather.nextJoinTick) return
  gather.nextJoinTick = now + ticksOf(config.joinMs, config)
  // A voter that has much to apply would hold its turn, so those entries do not count yet.
  // A member that has halted is close to nothing, however little it lacks.
  const upTo = delivery.isHalted ? noneGlobal : delivery.appliedUpTo
  outbox.broadcast([{ kind: 'candidate', disk: hardState.disk, upTo }])
}

export function receiveCandidate(node: Node, seat: Seat, { disk, upTo }: CandidatePart): void {
  const { config, seats, self, state } = node
  if (state.kind !== 'operational') return
  sendCurrentView(node, state.viewState, seat.id)
  const { highestSeen, stableUpTo, view } = state.viewState
  // Entries that this group has never ordered are those of another.
  if (upTo > highestSeen) return
  const isClose = stableUpTo - upTo <= 4 * config.joinLagMaxEntries
  const hasCaughtUp = isClose && upTo >= view.firstGlobal - 1
  if (!hasCaughtUp || view.members[0]?.id !== self) return
  requestChange(node, view, withSeat(seats, { ...seat, role: 'voter', disk }))
}
