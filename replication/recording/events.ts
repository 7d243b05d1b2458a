/** What a member records while somebody watches it on the cluster page. All of it is JSON. */

/** The part that a member plays in its group at the moment. */
export type Standing = {
  /** Raft: its role, such as `follower`. Sequencer: its state, such as `gather`. */
  readonly state: string
  /** Raft: its term. Sequencer: the number of its view, while it is in one. */
  readonly termOrView: number | undefined
  /** Raft only. */
  readonly leader?: number | undefined
  /** Sequencer only: who takes turns, and why this member has entered its state. */
  readonly view?: readonly number[] | undefined
  readonly reason?: string | undefined
}

/** An entry is on the member's disk; it is known to be final; it is in the member's tables. */
export type Stage = 'logged' | 'committed' | 'applied'

/** What a message is about. */
export type Gist = {
  /** As in the tables of messages in docs/internals/raft.md and docs/internals/sequencer.md. */
  readonly name: string
  /** The last log index that it carries or confirms. */
  readonly index?: number
  /** Of the answer to a request for a vote. */
  readonly granted?: boolean
}

export type EventBody =
  | ({ readonly kind: 'sent'; readonly to: number | 'others' } & Gist)
  | { readonly kind: 'standing'; readonly standing: Standing }
  | { readonly kind: Stage; readonly index: number }
  /** Sequencer only: who assigns the next entry, as far as this member knows. */
  | { readonly kind: 'turn'; readonly member: number }
  /** A server's write is answered. */
  | {
      readonly kind: 'write'
      readonly command: string
      readonly index: number
      readonly tookMs: number
    }

/** `atMs`: by the monotonic clock of the member's machine. */
export type MemberEvent = EventBody & { readonly atMs: number }

/** The writes since the recording began, and the queues at this moment. */
export type Load = {
  readonly writes: number
  readonly writesMs: number
  readonly waitingCalls: number
  readonly toApply: number
}

export type Recording = {
  /** Changes whenever a recording begins. */
  readonly id: string
  readonly nowMs: number
  /** Pass it with the next call. */
  readonly next: number
  readonly events: readonly MemberEvent[]
  readonly load: Load
}
