/** What a member sends: the entry of its turn, its requests, the questions of reads, its status. */
import { assert } from '../../../common/assert.ts'
import type { Outgoing, PassedBarrier } from '../../protocol.ts'
import { headerOf, type Node } from '../node.ts'
import { quorumPeersOf, soleSender } from '../ordering/sole-sender.ts'
import { noteEntry, noteReader } from '../ordering/streak.ts'
import { takeTurn } from '../ordering/take-turn.ts'
import { higher, logIndexOf } from '../view.ts'
import { requestParts, type SequencerMessage } from '../wire/message.ts'

/** If it is this member's turn: assigns the next entry, and tells the others at once. */
export function assignEntry(node: Node): void {
  const { outbox, state } = node
  if (state.kind !== 'operational') return
  const { viewState } = state
  const sequence = takeTurn(node, viewState)
  if (sequence === undefined) return
  noteEntry(viewState.streak, sequence)
  // The entry may name requests of this member that the others do not have yet.
  broadcastRequests(node)
  viewState.highestSeen = higher(viewState.highestSeen, sequence.globalSequence)
  outbox.broadcast([{ kind: 'sequence', sequence }])
}

export function broadcastRequests(node: Node): void {
  const { outbox, ownRequests, pool, state } = node
  if (state.kind !== 'operational') return
  for (const id of ownRequests.takeUnsent()) {
    const payload = pool.payload(id)
    assert(payload !== undefined, 'an own request is held until its entry is trimmed')
    outbox.broadcast(requestParts(id, payload))
  }
}

export function takeBarriers(node: Node): PassedBarrier[] {
  const { barriers, log, now, outbox, quorum, self, state } = node
  if (state.kind !== 'operational') return []
  const round = barriers.begin(log.receivedUpTo, now)
  if (round !== undefined) {
    const { peers, streak, view } = state.viewState
    noteReader(streak, self)
    // Asks only as many members as a quorum needs. If one does not answer, tick.ts asks the
    // others, too.
    const recipients =
      soleSender(node, state.viewState) === self
        ? quorumPeersOf(self, view, quorum)
        : peers.heardLast(barriers.answersNeeded, round)
    for (const to of recipients) outbox.send(to, [{ kind: 'barrierAsk', round }])
  }
  const passed: PassedBarrier[] = []
  for (let one = barriers.takePassed(now); one !== undefined; one = barriers.takePassed(now)) {
    for (const id of one.ids) passed.push({ id, index: logIndexOf(one.highest) })
  }
  return passed
}

export function takeSend(node: Node): readonly Outgoing<SequencerMessage>[] {
  const { now, nowMs, outbox, seats, state } = node
  const viewState = state.kind === 'operational' ? state.viewState : undefined
  if (viewState?.batchDelay.isStatusDue(nowMs) === true) outbox.broadcastStatus()
  if (viewState?.streak.hasUnreported && soleSender(node, viewState) === undefined) {
    outbox.broadcastStatus()
  }
  // Until the incarnation is durable, nothing may be sent, not even an answer to an earlier
  // question.
  if (state.kind === 'starting') outbox.clear()
  if (seats.length === 1) outbox.clearBroadcast()
  if (outbox.isEmpty) return []
  if (outbox.hasBroadcast && viewState !== undefined) {
    viewState.heartbeat.statusSent(now)
    viewState.batchDelay.statusSent()
    viewState.streak.hasUnreported = false
  }
  return outbox.take(headerOf(node))
}
