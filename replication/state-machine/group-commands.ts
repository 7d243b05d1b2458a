/**
 * The commands that replicas submit themselves, besides the application's. Their `type`s are
 * reserved.
 *
 *   clock    one replica's reading of group time, which is computed from these
 *   upgrade  all replicas run a new version, and from now on commands may be written in it
 *   hash     each replica hashes its rows, or some of them, as of exactly this position
 *   hashed   the hashes of one replica. Like `hash`, this changes no row.
 *   verdict  whether the operator's attempt to refuse an earlier entry has succeeded (halt/gate.ts)
 *   cut      carries the number of a cut, and tells how far the store of backups is (cut.ts)
 */
import { assert } from '../../common/assert.ts'
import type { MemberId } from '../../common/member.ts'
import type { EntryId, LogIndex } from '../replicated-log.ts'
import type { Command } from './application.ts'
import type { Head } from './cut.ts'
import type { Readings } from './group-time.ts'
import type { KeyRange, StateReport } from './state-hash.ts'
import { stateVersion } from './versions.ts'

export type ClockBody = {
  readonly type: 'clock'
  readonly member: MemberId
  readonly unixMs: number
  /** As in Reading (group-time.ts). Version 1 submitted its clock, so it was 0. */
  readonly aheadMs?: number
  /** The corrections of group time that `unixMs` includes. Undefined: all. */
  readonly correctedMs?: number
  /** The members whose readings count, as far as the replica knows. Undefined: version 1. */
  readonly members?: readonly MemberId[]
  /** The version that the replica runs. Undefined: version 1. */
  readonly version?: number
}

export type UpgradeBody = { readonly type: 'upgrade'; readonly version: number }

export type HashBody = {
  readonly type: 'hash'
  /**
   * Group time, Unix ms, of the last `hash` that the submitter knew. If a later one has been
   * applied, another replica was faster, and this command is skipped.
   */
  readonly noneSinceMs: number
  /**
   * For a backup: hashes nothing, and applies nothing more for a while instead. Replicas that do
   * not know this skip the command.
   */
  readonly pause?: PauseOrder
  /** Since version 18. Undefined: all rows are hashed. */
  readonly step?: PassStep
}

/** A pass goes through the tables by name, and through each table by its primary key. */
export type PassCursor = Omit<KeyRange, 'upTo'> & {
  /** The table's highest key when the pass reached it. Later rows wait for the next pass. */
  readonly last?: KeyRange['upTo']
}

/** One step of a pass over all rows. A replica that has missed the earlier ones can go on from it. */
export type PassStep = {
  readonly ranges: readonly KeyRange[]
  /** Undefined: this step is the last. */
  readonly next?: PassCursor | undefined
  /** How long it took the submitter to choose the ranges. */
  readonly costMs: number
  readonly stepsBefore: number
  /** Group time, Unix ms, at which this pass began, and at which the one before it ended. */
  readonly beganAtMs: number
  readonly lastEndedAtMs?: number | undefined
}

/** Whoever has ordered the pause can end it earlier, by its id. */
export type PauseOrder = { readonly id: string; readonly forMs: number }

export type HashedBody = {
  readonly type: 'hashed'
  readonly member: MemberId
  /** Of the `hash` that asked for it. */
  readonly position: LogIndex
  readonly report: StateReport
  /** How long the hashing took. Versions up to 17 do not tell. */
  readonly costMs?: number
}

/** Only the first verdict on an attempt counts. */
export type VerdictBody = EntryId & {
  readonly type: 'verdict'
  readonly attempt: string
  readonly isRefused: boolean
}

/** Since version 26. Its result is the CutRow. */
export type CutBody = { readonly type: 'cut'; readonly head?: Head | undefined }

export type GroupBody = ClockBody | UpgradeBody | HashBody | HashedBody | VerdictBody | CutBody

/** They may be applied twice without harm, so they need no request id and no stored result. */
const noRequest = { requestId: '', fingerprint: '', retention: 'brief', submittedAtMs: 0 } as const

/** Without `more` it is a command of version 1. */
export function clockCommand(
  member: MemberId,
  unixMs: number,
  more: Pick<ClockBody, 'aheadMs' | 'correctedMs' | 'members'> = {},
): Command<ClockBody> {
  assert(Number.isSafeInteger(unixMs) && unixMs > 0, 'a clock shows Unix milliseconds')
  const body = { type: 'clock', member, unixMs, ...more, version: stateVersion } as const
  return { request: noRequest, body }
}

export function upgradeCommand(version: number): Command<UpgradeBody> {
  return { request: noRequest, body: { type: 'upgrade', version } }
}

export function hashCommand(noneSinceMs: number, step?: PassStep): Command<HashBody> {
  assert(Number.isSafeInteger(noneSinceMs) && noneSinceMs >= 0, 'group time is in Unix ms')
  return { request: noRequest, body: { type: 'hash', noneSinceMs, ...(step && { step }) } }
}

export function pauseCommand(pause: PauseOrder): Command<HashBody> {
  return { request: noRequest, body: { type: 'hash', noneSinceMs: 0, pause } }
}

export function hashedCommand(body: Omit<HashedBody, 'type'>): Command<HashedBody> {
  return { request: noRequest, body: { type: 'hashed', ...body } }
}

export function verdictCommand(body: Omit<VerdictBody, 'type'>): Command<VerdictBody> {
  return { request: noRequest, body: { type: 'verdict', ...body } }
}

export function cutCommand(number: number, head?: Head): Command<CutBody> {
  return { request: { ...noRequest, cut: number }, body: { type: 'cut', head } }
}

type AnyCommand = Command<{ readonly type: string }>

export function isClockCommand(command: AnyCommand): command is Command<ClockBody> {
  return command.body.type === 'clock'
}

export function isUpgradeCommand(command: AnyCommand): command is Command<UpgradeBody> {
  return command.body.type === 'upgrade'
}

export function isCheckCommand(command: AnyCommand): command is Command<HashBody | HashedBody> {
  return command.body.type === 'hash' || command.body.type === 'hashed'
}

export function isVerdictCommand(command: AnyCommand): command is Command<VerdictBody> {
  return command.body.type === 'verdict'
}

export function isCutCommand(command: AnyCommand): command is Command<CutBody> {
  return command.body.type === 'cut'
}

export function isGroupCommand(command: AnyCommand): command is Command<GroupBody> {
  return (
    isClockCommand(command) ||
    isUpgradeCommand(command) ||
    isCheckCommand(command) ||
    isVerdictCommand(command) ||
    isCutCommand(command)
  )
}

/** A `hash` must be the last of its batch, or the rows would hold effects of later commands. */
export function endsBatch({ body }: AnyCommand): boolean {
  return body.type === 'hash'
}

/**
 * Told of `hash` and `hashed` in order, after they are applied and before anything else is. The
 * next batch waits for the promise of hashOrdered(), which must not reject.
 */
export interface CheckObserver {
  hashOrdered(body: HashBody, at: AppliedAt & { readonly readings: Readings }): Promise<void>
  hashesReported(body: HashedBody, at: AppliedAt): void
}

/** Other connections see everything up to `position`, and nothing after it. */
export type AppliedAt = { readonly position: LogIndex; readonly groupTimeMs: number }
