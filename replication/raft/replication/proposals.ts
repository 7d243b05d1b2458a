/**
 * Proposals that this replica has taken and not yet delivered. It forwards them to the leader,
 * again and again until they appear in its own log. Duplicates do no harm, because the state
 * machine applies each request id once.
 */
import { assert } from '../../../common/assert.ts'
import { backoff } from '../../../common/backoff.ts'
import type { ErrorCode } from '../../../common/errors.ts'
import type { MemberId } from '../../../common/member.ts'
import type { ProposalId } from '../../protocol.ts'
import { commandEntry } from '../log/entry.ts'
import { nextIndexAfter, type PendingProposal, type Raft } from '../state.ts'
import { refusalReason } from '../availability.ts'
import type { Entry, Forward, ForwardedProposal, ProposalOrigin } from '../types.ts'

export type Proposal = { readonly id: ProposalId; readonly payload: Uint8Array }

/** Takes a proposal or rejects it. A rejection is definite: the command will not be applied. */
export function propose(raft: Raft, { id, payload }: Proposal): void {
  const { proposals, options } = raft
  assert(!proposals.byId.has(id), 'a proposal id is used once')
  const { payloadMaxBytes, pendingProposalsMax, pendingProposalsMaxBytes } = options
  const refuse = (code: ErrorCode, message: string) => {
    raft.outbox.rejected.push({ kind: 'proposal', id, code, definite: true, message })
  }
  if (payload.length > payloadMaxBytes) {
    const message = `The command has ${payload.length} bytes; at most ${payloadMaxBytes} are allowed.`
    refuse('BODY_TOO_LARGE', message)
    return
  }
  const reason = refusalReason(raft)
  if (reason !== undefined) {
    refuse('UNAVAILABLE', reason)
    return
  }
  const sizeBytes = proposals.sizeBytes + payload.length
  if (proposals.byId.size >= pendingProposalsMax || sizeBytes > pendingProposalsMaxBytes) {
    const message = `${proposals.byId.size} commands are already waiting at this replica.`
    refuse('OVERLOADED', message)
    return
  }
  const proposal: PendingProposal = {
    id,
    payload,
    stage: 'waiting',
    everLeft: false,
    forwardedTick: 0,
    forwards: 0,
  }
  proposals.byId.set(id, proposal)
  proposals.waiting.add(proposal)
  proposals.sizeBytes = sizeBytes
}

/** The caller no longer waits. The proposal is not withdrawn, but not sent again either. */
export function abandonProposal(raft: Raft, id: ProposalId): void {
  const proposal = raft.proposals.byId.get(id)
  if (proposal !== undefined) forget(raft, proposal)
}

/**
 * Appends waiting proposals to the log if this member leads; otherwise forwards them to the
 * leader.
 */
export function drainProposals(raft: Raft): void {
  if (raft.proposals.waiting.size === 0 || raft.leader === undefined) return
  if (raft.role.kind === 'leader') {
    if (raft.role.transfer === undefined) appendWaiting(raft)
  } else forwardWaiting(raft, raft.leader)
}

function appendWaiting(raft: Raft): void {
  for (const { id, payload } of raft.proposals.waiting) {
    if (!hasRoom(raft)) return
    appendCommand(raft, { member: raft.self, incarnation: raft.incarnation, proposal: id }, payload)
  }
}

function forwardWaiting(raft: Raft, leader: MemberId): void {
  const { forwardProposalsMax, forwardSizeMaxBytes } = raft.options
  let batch: ForwardedProposal[] = []
  let sizeBytes = 0
  const flush = () => {
    if (batch.length === 0) return
    const message: Forward = { kind: 'forward', incarnation: raft.incarnation, proposals: batch }
    raft.outbox.send.push({ to: leader, message })
    batch = []
    sizeBytes = 0
  }
  for (const proposal of raft.proposals.waiting) {
    const { id, payload } = proposal
    if (batch.length >= forwardProposalsMax || sizeBytes + payload.length > forwardSizeMaxBytes) {
      flush()
    }
    batch.push({ id, payload })
    sizeBytes += payload.length
    proposal.stage = 'forwarded'
    proposal.everLeft = true
    proposal.forwardedTick = raft.now
    proposal.forwards += 1
  }
  flush()
  raft.proposals.waiting.clear()
}

/**
 * Proposals of another replica. A member ignores them if it does not lead, transfers its
 * leadership, or has too much uncommitted. The other replica still holds them and forwards them
 * again.
 */
export function receiveForward(raft: Raft, from: MemberId, message: Forward): void {
  if (raft.role.kind !== 'leader' || raft.role.transfer !== undefined) return
  const { forwarded } = raft.role
  const { incarnation, proposals } = message
  for (const { id, payload } of proposals) {
    const origin = { member: from, incarnation, proposal: id }
    const name = originKey(origin)
    if (payload.length > raft.options.payloadMaxBytes || forwarded.has(name)) continue
    if (!hasRoom(raft)) return
    forwarded.add(name)
    appendCommand(raft, origin, payload)
  }
}

/**
 * By this key a leader recognizes proposals that are in its log and not yet committed. Slow ones
 * are forwarded again; if it appended them again, a slow group would get ever more work.
 */
export function originKey({ member, incarnation, proposal }: ProposalOrigin): string {
  return `${member}/${incarnation}/${proposal}`
}

function hasRoom(raft: Raft): boolean {
  const { uncommittedEntriesMax, uncommittedMaxBytes } = raft.options
  const entries = raft.log.lastIndex - raft.commitIndex
  return entries < uncommittedEntriesMax && raft.uncommittedBytes < uncommittedMaxBytes
}

function appendCommand(raft: Raft, origin: ProposalOrigin, payload: Uint8Array): void {
  const index = nextIndexAfter(raft.log.lastIndex)
  const entry = commandEntry({ index, term: raft.term, origin, payload })
  raft.log.append(entry)
  raft.uncommittedBytes += entry.bytes.length
  noteLogged(raft, entry)
  // Its caller waits until that member has the entry.
  if (raft.role.kind === 'leader') raft.role.waitingMembers.add(origin.member)
}

/** An entry was appended here. If this replica proposed it, it need not be forwarded any more. */
export function noteLogged(raft: Raft, entry: Entry): void {
  const proposal = ours(raft, entry)
  if (proposal === undefined) return
  raft.proposals.waiting.delete(proposal)
  proposal.stage = 'logged'
  proposal.everLeft = true
}

/**
 * A later leader has replaced these entries. This replica forwards its own proposals to it again.
 */
export function noteTruncated(raft: Raft, entries: readonly Entry[]): void {
  for (const entry of entries) {
    const proposal = ours(raft, entry)
    if (proposal?.stage === 'logged') putBack(raft, proposal)
  }
}

/** The entry is delivered. Returns its proposal if a caller waits for it here. */
export function completeProposal(raft: Raft, entry: Entry): ProposalId | undefined {
  const proposal = ours(raft, entry)
  if (proposal === undefined) return undefined
  forget(raft, proposal)
  return proposal.id
}

/** The leader has changed. What was forwarded to the former one may be lost. */
export function requeueForwarded(raft: Raft): void {
  for (const proposal of raft.proposals.byId.values()) {
    if (proposal.stage !== 'forwarded') continue
    proposal.forwards = 0
    putBack(raft, proposal)
  }
}

/**
 * Forwards again what has not appeared in the log, at a bounded rate and with growing intervals.
 */
export function tickForwards(raft: Raft): void {
  const { proposals, options, now } = raft
  if (proposals.byId.size === 0 || now < proposals.nextRetryTick) return
  proposals.nextRetryTick = now + Math.ceil(options.forwardRetryTicks / 5)
  let again = 0
  for (const proposal of proposals.byId.values()) {
    if (proposal.stage !== 'forwarded') continue
    const first = options.forwardRetryTicks
    const patience = backoff(proposal.forwards - 1, { first, max: 8 * first })
    if (now - proposal.forwardedTick < patience) continue
    putBack(raft, proposal)
    again += 1
    if (again >= options.forwardRetriesMax) return
  }
}

/** Called while this member refuses proposals. `reason` comes from refusalReason(). */
export function rejectProposals(raft: Raft, reason: string): void {
  for (const { id, everLeft } of raft.proposals.byId.values()) {
    const message = everLeft ? `${reason} The command may still be applied.` : reason
    raft.outbox.rejected.push({
      kind: 'proposal',
      id,
      code: 'UNAVAILABLE',
      definite: !everLeft,
      message,
    })
  }
  raft.proposals.byId.clear()
  raft.proposals.waiting.clear()
  raft.proposals.sizeBytes = 0
}

function ours(raft: Raft, entry: Entry): PendingProposal | undefined {
  if (entry.kind !== 'command') return undefined
  const { member, incarnation, proposal } = entry.origin
  if (member !== raft.self || incarnation !== raft.incarnation) return undefined
  return raft.proposals.byId.get(proposal)
}

function putBack(raft: Raft, proposal: PendingProposal): void {
  proposal.stage = 'waiting'
  raft.proposals.waiting.add(proposal)
}

function forget(raft: Raft, proposal: PendingProposal): void {
  raft.proposals.byId.delete(proposal.id)
  raft.proposals.waiting.delete(proposal)
  raft.proposals.sizeBytes -= proposal.payload.length
}
