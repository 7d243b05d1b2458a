/** What the driver needs from outside. Production and tests each bring their own. */
import type { Member } from '../common/host-port.ts'
import type { MemberId } from '../common/member.ts'
import type { DurableState, FetchSnapshot, Hint, LogWrite } from './protocol.ts'
import type { LogIndex, Position } from './replicated-log.ts'

/**
 * A write of the log usually also makes durable what the state machine has committed before.
 * `journaled`: this one has not, because it did not go to the database.
 */
export type Written = 'journaled' | undefined

/** The durable log of one replica. */
export interface LogStorage {
  /** The whole log. Called at the start, and again after a snapshot has been installed. */
  load(): Promise<Omit<DurableState, 'applied'>>
  /**
   * Resolves when the write is durable. Returns undefined if it already is, as in a log that is
   * kept in memory. If it rejects, the replica stops. An empty write is a durable write, too, and
   * is never journaled.
   */
  write(write: LogWrite): Promise<Written> | undefined
  /** Entries up to `index` may be deleted, now or later. */
  trim(index: LogIndex): Promise<void>
  close(): Promise<void>
}

/** Copies another member's state here when the log no longer reaches back far enough. */
export interface StateTransfer {
  /**
   * Stores a snapshot on disk beside the present state and resolves to its position. Rejects if no
   * source has one now; the next call resumes where this one ended. `signal` cancels it.
   */
  fetch(wanted: FetchSnapshot, signal: AbortSignal): Promise<Position>
  /**
   * In one durable transaction the snapshot fetched last replaces schema `state` and the position,
   * the log becomes empty, and `meta` replaces the protocol's durable values. Nothing else may
   * write meanwhile, and storage and state machine must be loaded again afterwards. If it rejects,
   * the replica stops.
   */
  install(meta: Uint8Array): Promise<void>
  close(): Promise<void>
}

export type Suspect = (member: MemberId, hint: Hint) => void

/** Carries encoded messages between members. It may lose, repeat, delay and reorder them. */
export interface Transport {
  /**
   * Needs the member's address: from the configuration, from an earlier setPeers(), or from a
   * message that it has sent. Without one the message is dropped.
   */
  send(to: MemberId, message: Uint8Array): void
  /** Sends to all peers, encoded and authenticated once. */
  broadcast(message: Uint8Array): void
  /** Sets the receivers of broadcast(). Before the first call: all other configured members. */
  setPeers(peers: readonly Member[]): void
  /** Called once, before anything is sent. Any process with the group's secret may send. */
  onMessage(receive: (from: MemberId, message: Uint8Array) => void): void
  /** Called once, for hints that the process of a member has died (ProtocolCore.suspect). */
  onSuspect?(suspect: Suspect): void
  close(): Promise<void>
}

export interface Clock {
  /** Milliseconds from an arbitrary start. Never runs backwards. */
  nowMs(): number
  nowUnixMs(): number
  every(intervalMs: number, action: () => void): { cancel(): void }
}
