/** What every change of state does, and what the states of a view change share. */
import type { MemberId } from '../../../common/member.ts'
import type { HardState } from '../log/disk-format.ts'
import type { Node } from '../node.ts'
import type { ProposedView } from '../view.ts'
import type { State } from './states.ts'

const transitionsKept = 20

export function enterState(node: Node, state: State, reason: string): void {
  const { barriers, delivery, log, now, state: before, transitions } = node
  const number = (transitions.at(-1)?.number ?? 0) + 1
  const transition = { number, tick: now, from: before.kind, to: state.kind, reason }
  node.transitions = [...transitions, transition].slice(-transitionsKept)
  node.state = state
  if (before.kind === 'operational') {
    node.withoutViewSinceTick = now
    barriers.restart()
  }
  // Both belong to a catch-up in the previous state.
  node.fetchedSnapshot = undefined
  node.wantedSnapshot = undefined
  // Nobody counts on entries that are neither durable nor in the write in progress.
  if (state.kind !== 'operational' && log.orderedUpTo > log.persistingUpTo) {
    log.cutTo(log.persistingUpTo, delivery.prefix)
  }
}

/** In memory now, on disk with the next write. */
export function updateHardState(node: Node, change: Partial<HardState>): void {
  node.hardState = { ...node.hardState, ...change }
  node.writes.hardStateChanged()
}

/** The proposed view failed. The next attempt has longer timeouts. */
export function abandonProposal(node: Node, reason: string): void {
  node.failedProposals += 1
  node.returnToGather(reason)
}

/**
 * Damps the members that did not answer the representative's proposal. Their disks may hang, and
 * the others should not wait for them again and again.
 */
export function dampSilent(
  { damping, now, self }: Node,
  { members }: ProposedView,
  answered: { has(member: MemberId): boolean },
): void {
  for (const { id } of members) if (id !== self && !answered.has(id)) damping.returned(id, now)
}
