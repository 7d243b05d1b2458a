/**
 * Replication as an application sees it: a log that puts commands into one order, and a state
 * machine that applies them. The interface is the same for both protocols, and promises only what
 * both do. example/counter.ts uses it.
 */
import type { Brand } from '../common/ids.ts'
import type { Deadline } from '../common/deadline.ts'
import { messageOf } from '../common/errors.ts'
import type { HostPort, Member } from '../common/host-port.ts'
import type { MemberId } from '../common/member.ts'

/**
 * A place in the log, from 1 on. As a replica's position: every command up to here is applied, and
 * 0 means none. Raft: the log index. Sequencer: the global sequence + 1.
 */
export type LogIndex = Brand<number, 'LogIndex'>

export interface ReplicatedLog<C, R> {
  /**
   * A write. Orders the command, applies it at this replica and resolves with its result. Throws
   * AppError: OVERLOADED (definite), UNAVAILABLE (definite if the command was never proposed),
   * DEADLINE_EXCEEDED (indefinite: submit it again with the same request id).
   *
   * The command is ordered AT LEAST once, even if this is called only once and succeeds: a Raft
   * follower forwards it again until it sees it in its own log. So give each command a request
   * id, by which the StateMachine recognises a repeat.
   */
  submit(command: C, deadline: Deadline): Promise<R>
  /**
   * Before a read. Resolves once this replica has applied every command that was acknowledged
   * anywhere before the call. Throws AppError: OVERLOADED, UNAVAILABLE, DEADLINE_EXCEEDED.
   */
  barrier(deadline: Deadline): Promise<void>
  /**
   * For operators. Resolves when the action has taken effect. Throws AppError: MEMBERSHIP_REFUSED
   * (definite; says why), UNAVAILABLE (names the member to ask instead, if there is one),
   * DEADLINE_EXCEEDED (indefinite: look at status() before you try again).
   */
  administer(action: GroupAction, deadline: Deadline): Promise<void>
  status(): GroupStatus
  close(): Promise<void>
}

/**
 * An operator's change of the group. A group refuses those that its protocol does not support.
 *
 *   add       adds a new member, which must be running with an empty disk. It gets the data, and
 *             then a vote, unless it stays a learner. Done when the group has agreed to the change.
 *   promote   gives a learner a vote as soon as it has the data
 *   remove    removes a member, whether it runs or not
 *   replace   gives a member's place to an empty disk, because the member has lost its own or has
 *             moved to another machine (`address`). Then everything continues as with `add`.
 *   transfer  hands the leadership to `to`, or to the voter with the longest log
 */
export type GroupAction =
  | { readonly kind: 'add'; readonly member: Member; readonly learner: boolean }
  | { readonly kind: 'promote'; readonly id: MemberId }
  | { readonly kind: 'remove'; readonly id: MemberId }
  | { readonly kind: 'replace'; readonly id: MemberId; readonly address: HostPort | undefined }
  | { readonly kind: 'transfer'; readonly to: MemberId | undefined }

/** A command at its place in the order. */
export type Ordered<C> = {
  readonly index: LogIndex
  readonly command: C
  /** The operator has refused it (halt/gate.ts), so it must have no effect. */
  readonly isRefused?: boolean
}

/** One command of the log. `place` counts from 0: an index of the sequencer can hold several. */
export type EntryId = { readonly index: LogIndex; readonly place: number }

export type Halt = EntryId & {
  /** Of its command. */
  readonly type: string
  /** Why `apply` has failed. Undefined: it has not, and the replica only keeps a promise. */
  readonly error?: string | undefined
  readonly isRefusable: boolean
}

/** Which entry `batch[offset]` is. A batch always holds whole indexes. */
export function entryAt(batch: readonly Ordered<unknown>[], offset: number): EntryId {
  const { index } = batch[offset] as Ordered<unknown>
  return { index, place: offset - batch.findIndex((one) => one.index === index) }
}

/** A bug keeps one command of a batch from being applied. The database is as before the batch. */
export class ApplyFailure extends Error {
  override readonly name = 'ApplyFailure'
  /** Of the command in its batch. */
  readonly offset: number

  constructor(offset: number, cause: unknown) {
    super(`a command cannot be applied: ${messageOf(cause)}`, { cause })
    this.offset = offset
  }
}

export type Position = {
  readonly index: LogIndex
  /** What the protocol must know about the log up to here to continue. Only it reads this. */
  readonly context: Uint8Array | undefined
}

/**
 * What a database implements. All replicas get the same commands in the same order, and must
 * compute the same state and results from them.
 *
 * A command can arrive MORE THAN ONCE, at different places of the log and with others in between.
 * The log removes no repeats, whether they come from a caller or from the protocol. A repeat must
 * change nothing and return the first result, for the caller who has tried again. So keep results
 * by request id, as part of the replicated state. SqlStateMachine does that for its applications.
 */
export interface StateMachine<C, R> {
  /** How far the database has applied the log. Read once at the start. */
  position(): Promise<Position>
  /**
   * Writes the effects, the stored results and the new position in ONE transaction, which may
   * commit asynchronously. Returns one result for each command, in order. An empty `batch` only
   * moves the position.
   *
   * With `positionAt`, it may end after an earlier index if the batch is much work, and then returns
   * fewer results. After an ApplyFailure it can be called again. Any other exception stops the
   * replica.
   */
  apply(
    batch: readonly Ordered<C>[],
    upTo: Position,
    positionAt?: (index: LogIndex) => Position,
  ): Promise<R[]>
  /** Called after a snapshot has been installed: reads everything from the database again. */
  reload(): Promise<Position>
}

/** Turns commands into log payloads and back. A payload holds everything that apply() needs. */
export interface CommandCodec<C> {
  encode(command: C): Uint8Array
  decode(payload: Uint8Array): C
}

/** For people and dashboards, as JSON. */
export type GroupStatus = {
  readonly protocol: 'raft' | 'sequencer' | 'postgres'
  readonly self: MemberId
  /** Whether submit() accepts commands right now. If not, `reason` says why, for a person. */
  readonly writable: boolean
  readonly reason?: string
  readonly appliedIndex: number
  readonly members: readonly MemberStatus[]
  readonly madeWith?: DataSettings
  /** Set while this replica applies nothing, because of this entry. */
  readonly halt?: Halt
  /** The types of commands that the operator has blocked, if there are any. */
  readonly blocked?: readonly string[]
  /** Depends on the protocol: term, role and leader, or the view and the next sequencer. */
  readonly protocolDetails: Readonly<Record<string, unknown>>
}

/** Settings that must stay the same as long as the data exists, and be the same at all replicas. */
export type DataSettings = {
  /** Of the customers group, ascending. In a status: its voters, once they are known. */
  readonly members?: readonly MemberId[] | undefined
  readonly currency?: string | undefined
  readonly currencyDecimals?: number | undefined
  /** The number of a products group other than the first. */
  readonly productGroup?: number | undefined
}

/** The members whose clocks and rows count: all but those that still catch up. */
export function caughtUpIn({ members }: Pick<GroupStatus, 'members'>): MemberId[] {
  return members.filter(({ details }) => details.role !== 'joining').map(({ id }) => id)
}

export type MemberStatus = {
  readonly id: MemberId
  /** Undefined for this replica itself. */
  readonly lastHeardMsAgo: number | undefined
  readonly details: Readonly<Record<string, unknown>>
}
