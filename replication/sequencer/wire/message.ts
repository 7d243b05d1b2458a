/**
 * The messages that members send to each other. A message is a header and any number of parts. The
 * header is the *status* of its sender: every message reports how far the sender is.
 */
import type { MemberId } from '../../../common/member.ts'
import type { LogExtent, RecoveredLog } from '../log/recovered-log.ts'
import {
  type GlobalSequence,
  type Incarnation,
  type LocalSequence,
  type ProposedView,
  sameViewId,
  step,
  type View,
  type ViewId,
  type ViewMember,
} from '../view.ts'
import type { Configuration, DiskId } from '../configuration.ts'

export type SequencerMessage = { readonly header: Header; readonly parts: readonly Part[] }

export type Header = {
  readonly cluster: number
  /** Of the sender's configuration. All else in the message belongs to this epoch. */
  readonly epoch: number
  /** The view in which the sender is operational. Undefined: what it says belongs to no view. */
  readonly viewId: ViewId | undefined
  readonly sender: MemberId
  readonly incarnation: Incarnation
  readonly metadata: Metadata
  /** The sender applies no entries (epochs/halts.ts). */
  readonly isHalted?: boolean
}

/** How far a member is. −1 where there is nothing yet. */
export type Metadata = {
  /** It has every entry up to here, *durably*. */
  readonly receivedUpTo: GlobalSequence
  readonly deliveredUpTo: GlobalSequence
  /**
   * The highest entry whose sequence message it has held. So others know that this entry exists.
   */
  readonly highestSeen: GlobalSequence
  /** The last of its own requests that it has sent. */
  readonly requestsSentUpTo: LocalSequence
  /** The members that it has heard lately, as bits: see maskOf(). */
  readonly hears: number
  /** The members that it does not let into a view yet, because they keep coming and going. */
  readonly damped: number
}

export type Part =
  | RequestPart
  | SequencePart
  | RetransmitRequestPart
  | BarrierAskPart
  | BarrierAnswerPart
  | MembershipPart

// In a view --------------------------------------------------------------------------------------

export type RequestId = {
  readonly sender: MemberId
  readonly incarnation: Incarnation
  readonly localSequence: LocalSequence
}

/** Requests of one sender incarnation: `first`, `first + 1`, … (`count` of them, at least 1). */
export type RequestRun = {
  readonly sender: MemberId
  readonly incarnation: Incarnation
  readonly first: LocalSequence
  readonly count: number
}

/** One chunk of a request's command. A lost datagram costs one chunk, not all. */
export type RequestPart = {
  readonly kind: 'request'
  readonly id: RequestId
  readonly chunk: number
  readonly chunks: number
  readonly bytes: Uint8Array
}

/** Orders the requests that it names, in the order in which it names them. */
export type SequenceMessage = {
  readonly viewId: ViewId
  readonly globalSequence: GlobalSequence
  readonly names: readonly RequestRun[]
}

export type SequencePart = { readonly kind: 'sequence'; readonly sequence: SequenceMessage }

/** Sequence messages `first`, `first + 1`, … (`count` of them). */
export type SequenceRun = { readonly first: GlobalSequence; readonly count: number }

/** A negative acknowledgement. If it lists nothing, it asks for the status alone. */
export type RetransmitRequestPart = {
  readonly kind: 'retransmitRequest'
  readonly sequences: readonly SequenceRun[]
  readonly requests: readonly RequestRun[]
}

/** Asks how far the receiver's log is durable. Each round of an incarnation has a new number. */
export type BarrierAskPart = { readonly kind: 'barrierAsk'; readonly round: number }

export type BarrierAnswerPart = {
  readonly kind: 'barrierAnswer'
  /** The incarnation that asked, and its round. */
  readonly incarnation: Incarnation
  readonly round: number
  readonly highest: GlobalSequence
}

// Membership -------------------------------------------------------------------------------------

export type MembershipPart =
  | JoinPart
  | CurrentViewPart
  | ProposePart
  | PromisePart
  | RecoverPart
  | RecoveredPart
  | RebuildAskPart
  | RebuildAnswerPart
  | ConfigurationPart
  | CandidatePart

/**
 * Whether a member without a view can join one.
 * - `empty`: its disk holds neither a promise nor a view. It is new, or the disk was lost.
 * - `intact`: its log holds everything that it ever acknowledged.
 * - `lagging`: intact, but so far behind that the others should not wait for it.
 * - `recovering`: its disk was lost, and its data is not restored yet. The member counts in no
 *   quorum.
 * - `leaving`: its process is about to end.
 */
export const memberConditions = ['empty', 'intact', 'lagging', 'recovering', 'leaving'] as const
export type MemberCondition = (typeof memberConditions)[number]

/**
 * What one gathering member says about itself. The others pass on the latest record of each member.
 */
export type JoinRecord = {
  readonly member: MemberId
  readonly incarnation: Incarnation
  /** Grows with each join of this incarnation. */
  readonly number: number
  readonly condition: MemberCondition
  readonly promised: ViewId | undefined
  readonly installed: ViewId | undefined
  readonly receivedUpTo: GlobalSequence
  /** The members that it has heard lately itself. */
  readonly hears: readonly ViewMember[]
  /** As bits: with whom it would form a view, and who should not be waited for. */
  readonly choice: number
  readonly damped: number
}

/** The first record is the sender's own. */
export type JoinPart = { readonly kind: 'join'; readonly records: readonly JoinRecord[] }

/** Tells a member outside of the view that the sender is in it, and how much is stable in it. */
export type CurrentViewPart = {
  readonly kind: 'currentView'
  readonly view: View
  readonly stable: LogExtent
}

export type ProposePart = { readonly kind: 'propose'; readonly view: ProposedView }

/** The promise is durable, and so is the log that it describes. */
export type PromisePart = {
  readonly kind: 'promise'
  readonly viewId: ViewId
  readonly installed: View | undefined
  readonly log: LogExtent
}

export type RecoverPart = {
  readonly kind: 'recover'
  readonly viewId: ViewId
  readonly recovered: RecoveredLog
}

export const recoveryStages = ['fetching', 'transferring', 'installed'] as const
export type RecoveryStage = (typeof recoveryStages)[number]

/** How far the sender is with the recovered log. `installed` is said once it is durable. */
export type RecoveredPart = {
  readonly kind: 'recovered'
  readonly viewId: ViewId
  readonly receivedUpTo: GlobalSequence
  readonly stage: RecoveryStage
}

/**
 * The sender has lost its disk. It asks the receiver to fence its earlier incarnations, and to
 * report its own log.
 */
export type RebuildAskPart = { readonly kind: 'rebuildAsk'; readonly round: number }

export type RebuildAnswerPart = {
  readonly kind: 'rebuildAnswer'
  /** The incarnation that asked, and its round. */
  readonly incarnation: Incarnation
  readonly round: number
  /** The highest known incarnation of the asker. If it is higher, nothing was fenced. */
  readonly known: Incarnation
  readonly promised: ViewId | undefined
  readonly installed: View | undefined
  readonly log: LogExtent
  /** The asker's list of members may be wrong. Undefined: from 0.5.0 in a new group. */
  readonly configuration: Configuration | undefined
}

/** Tells a member of the sender's epoch. It is the first part of its message. */
export type ConfigurationPart = {
  readonly kind: 'configuration'
  readonly configuration: Configuration
}

/** A joining member has applied the log up to here, on this disk. */
export type CandidatePart = {
  readonly kind: 'candidate'
  readonly disk: DiskId
  readonly upTo: GlobalSequence
}

// Limits of the format. A decoder refuses more, so the code behind it need not expect it. --------

/** Not configurable: chunks that two members cut differently would not fit together. */
export const chunkBytes = 1_200
export const maxChunks = 4_096
export const maxRunsPerSequence = 64
export const maxRequestsPerSequence = 4_096
export const maxRunsPerRetransmitRequest = 64
/** Ids of each kind that one retransmit request may ask for. */
export const maxIdsPerRetransmitRequest = 512
/** Limited, so that the description of a log fits a datagram. Earlier views are left out. */
export const maxViewRuns = 40

/** The chunks in which a request travels; one, except for large commands. */
export function requestParts(id: RequestId, payload: Uint8Array): RequestPart[] {
  const chunks = Math.max(1, Math.ceil(payload.length / chunkBytes))
  if (chunks === 1) return [{ kind: 'request', id, chunk: 0, chunks, bytes: payload }]
  return Array.from({ length: chunks }, (_, chunk) => {
    const bytes = payload.subarray(chunk * chunkBytes, (chunk + 1) * chunkBytes)
    return { kind: 'request', id, chunk, chunks, bytes }
  })
}

export function runOf(id: RequestId, count: number): RequestRun {
  return { sender: id.sender, incarnation: id.incarnation, first: id.localSequence, count }
}

/** The ids that runs stand for, in order. */
export function idsOf(runs: readonly RequestRun[]): RequestId[] {
  const ids: RequestId[] = []
  for (const { sender, incarnation, first, count } of runs) {
    for (let offset = 0; offset < count; offset += 1) {
      ids.push({ sender, incarnation, localSequence: step(first, offset) })
    }
  }
  return ids
}

/** The key of a request in a Map. */
export function requestKey(id: RequestId): string {
  return `${id.sender}/${id.incarnation}/${id.localSequence}`
}

export function sameSequence(a: SequenceMessage, b: SequenceMessage): boolean {
  return (
    sameViewId(a.viewId, b.viewId) &&
    a.names.length === b.names.length &&
    a.names.every((run, at) => {
      const other = b.names[at]
      return (
        other !== undefined &&
        run.sender === other.sender &&
        run.incarnation === other.incarnation &&
        run.first === other.first &&
        run.count === other.count
      )
    })
  )
}
