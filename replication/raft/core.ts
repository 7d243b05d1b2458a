/**
 * Raft as the driver sees it: inputs come in, takeReady() returns what to do. Each input is handed
 * to the file that has the rules for it.
 */
import { assert, unreachable } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import type {
  ActionId,
  Activity,
  BarrierId,
  Completed,
  CoreStatus,
  Hint,
  ProposalId,
  ProtocolCore,
  Ready,
} from '../protocol.ts'
import type { GroupAction } from '../replicated-log.ts'
import { refusalReason } from './availability.ts'
import { tickLeader } from './election/check-quorum.ts'
import { advanceCommit } from './replication/commit-rule.ts'
import { campaignInTurn, ownVoteIsDurable, tickElection } from './election/election.ts'
import {
  abandonProposal,
  type Proposal,
  propose,
  rejectProposals,
  tickForwards,
} from './replication/proposals.ts'
import { tickApplying } from './membership/applying.ts'
import { isBlank, tickFormation } from './membership/formation.ts'
import { noteHeldByAll } from './election/heartbeat.ts'
import { administer } from './membership/membership.ts'
import { abandonBarrier, readBarrier, rejectBarriers, tickBarriers } from './read-index.ts'
import { gatherReady } from './ready.ts'
import { snapshotFetched, snapshotInstalled } from './log/snapshot.ts'
import { createRaft, type RaftCoreOptions } from './start.ts'
import type { Raft } from './state.ts'
import { activityOf, statusOf } from './status.ts'
import { step } from './step.ts'
import { mayStop, stepAside, tickHandover } from './election/transfer.ts'
import { tickPatience } from './election/patience.ts'
import { suspectLeader } from './election/succession.ts'
import type { RaftMessage } from './types.ts'

export class RaftCore implements ProtocolCore<RaftMessage> {
  readonly #raft: Raft

  /** Throws CodecError or InvariantError when `durable` is not what Raft left there. */
  constructor(options: RaftCoreOptions) {
    this.#raft = createRaft(options)
  }

  /** For tests and the simulator's checks. */
  get state(): Readonly<Raft> {
    return this.#raft
  }

  tick(): void {
    const raft = this.#raft
    raft.now += 1
    if (raft.role.kind === 'leader') tickLeader(raft, raft.role)
    else tickElection(raft)
    tickPatience(raft)
    tickForwards(raft)
    tickBarriers(raft)
    tickFormation(raft)
    tickHandover(raft)
    tickApplying(raft)
    const reason = refusalReason(raft)
    if (reason === undefined) return
    rejectProposals(raft, reason)
    rejectBarriers(raft, reason)
  }

  /**
   * Accepts unknown senders: they may belong to a configuration that this member has yet to learn.
   */
  receive(from: MemberId, message: RaftMessage): void {
    const raft = this.#raft
    if (from === raft.self) return
    raft.lastHeard.set(from, raft.now)
    step(raft, from, message)
  }

  suspect(member: MemberId, hint: Hint): void {
    suspectLeader(this.#raft, member, hint)
    campaignInTurn(this.#raft)
  }

  propose(proposal: Proposal): void {
    propose(this.#raft, proposal)
  }

  abandon(id: ProposalId | BarrierId, kind: 'proposal' | 'barrier'): void {
    if (kind === 'proposal') abandonProposal(this.#raft, id as ProposalId)
    else abandonBarrier(this.#raft, id as BarrierId)
  }

  readBarrier(id: BarrierId): void {
    readBarrier(this.#raft, id)
  }

  administer(id: ActionId, action: GroupAction): void {
    administer(this.#raft, id, action)
  }

  prepareToStop(): void {
    stepAside(this.#raft)
  }

  canStop(): boolean {
    return mayStop(this.#raft)
  }

  takeReady(): Ready<RaftMessage> | undefined {
    return gatherReady(this.#raft)
  }

  advance(done: Completed): void {
    const raft = this.#raft
    switch (done.kind) {
      case 'persisted':
        persisted(raft)
        return
      case 'applied':
        assert(done.index <= raft.deliveredIndex, 'only what was delivered is applied')
        assert(done.index >= raft.appliedIndex, 'entries are applied in order')
        raft.appliedIndex = done.index
        return
      case 'halted':
        raft.haltedIndex = done.index
        return
      case 'appliedDurably':
        assert(done.index <= raft.appliedIndex, 'only what is applied is durably applied')
        if (done.index > raft.appliedDurablyIndex) raft.appliedDurablyIndex = done.index
        return
      case 'fetched':
        snapshotFetched(raft, done.position)
        return
      default:
        unreachable(done)
    }
  }

  unavailableReason(): string | undefined {
    return refusalReason(this.#raft)
  }

  leader(): MemberId | undefined {
    return this.#raft.leader
  }

  isEmpty(): boolean {
    return isBlank(this.#raft)
  }

  activity(): Activity {
    return activityOf(this.#raft)
  }

  status(): CoreStatus {
    return statusOf(this.#raft)
  }
}

/** The write in flight has become durable. */
function persisted(raft: Raft): void {
  const { writing } = raft
  assert(writing !== undefined, 'a log write was in flight')
  raft.writing = undefined
  if (raft.restoring?.kind === 'installing') snapshotInstalled(raft, raft.restoring)
  else raft.log.confirmWritten()
  if (writing.term !== undefined) raft.diskIdIsDurable = true
  if (writing.term === raft.term) ownVoteIsDurable(raft)
  if (raft.role.kind !== 'leader') return
  advanceCommit(raft, raft.role)
  noteHeldByAll(raft, raft.role)
}
