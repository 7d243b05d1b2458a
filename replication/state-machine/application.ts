/**
 * What a db-* package implements: its schema, and how it applies one command. SqlStateMachine does
 * the rest: exactly once, group time, position, transactions.
 */
import type { Outcome } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Views } from '../audit/views.ts'
import type { Feed } from '../feed/feed.ts'

/**
 * How long the result is kept for repeated requests: `day` if the client chose the request id,
 * `brief` (10 minutes) if a server did.
 */
export type Retention = 'day' | 'brief'

/** What every command carries besides its body. */
export type RequestContext = {
  readonly requestId: string
  /**
   * HMAC of the request without its secrets. The same request id with another fingerprint is
   * refused (IDEMPOTENCY_MISMATCH).
   */
  readonly fingerprint: string
  readonly retention: Retention
  /** Group time when it was submitted. A late copy is refused (REQUEST_TOO_OLD). */
  readonly submittedAtMs: number
  /**
   * The id that servers of the previous version give the same request, if it differs. Without it, a
   * request that reached such a server and is repeated at a new one would have two effects.
   */
  readonly formerRequestId?: string | undefined
  /**
   * Once the command has succeeded, the rows alone keep a copy from having another effect. So only a
   * refusal is stored: without it, a late copy could succeed after its caller has been told "no".
   */
  readonly isIdempotent?: true | undefined
  /** Since version 26: the number of a cut (cut.ts) that lies before this command. */
  readonly cut?: number | undefined
}

/** `body` is the application's, told apart by its `type`. */
export type Command<Body extends { readonly type: string }> = {
  readonly request: RequestContext
  readonly body: Body
}

export type AppliedResult = {
  readonly outcome: Outcome<unknown>
  /** The request id was applied before, and `outcome` is the stored one. */
  readonly replayed: boolean
  /**
   * The weight (row-bytes.ts) of applying it, unless nothing was applied. It differs between
   * replicas, and is never stored.
   */
  readonly weight?: number
}

/** Takes the tables one version forward (migrations.ts). */
export type Migration = {
  /** It changes data of the version before this one. */
  readonly to: number
  /**
   * One or more statements on schema `state`. Tables and indexes that are new are created by the
   * schema, after all migrations.
   */
  readonly sql: string
}

/** Takes a command one version back. */
export type Translation<Body> = {
  readonly from: number
  /**
   * The command as version `from` − 1 knows it. Undefined: that version cannot do what it asks for.
   */
  back(body: Body): Body | undefined
}

/** What an application is told when its rows have come from a backup. */
export type Restored = {
  /** How many numbers each counter must leave out (gap.ts). */
  readonly gap: number
  /** Unix ms. Group time may not have caught up with it yet. */
  readonly atMs: number
  /** Other tools have put the data back. No log of an earlier release has such an entry. */
  readonly isCopy?: true
}

/** What an application is told when rows may be dated in the future. */
export type SetBack = {
  /** The present date, Unix ms. */
  readonly dateMs: number
  /** How far the date has just gone back. 0 after a restore, which does not know. */
  readonly byMs: number
}

export interface Application<Body extends { readonly type: string }> {
  /** Creates the missing tables of schema `state`. Runs at every start. */
  readonly schemaSql: string
  /** Change the tables of older versions, before `schemaSql` runs. */
  readonly migrations: readonly Migration[]
  /** Creates the tables that the backups of a release fill, without their plain indexes. */
  readonly formerSchemaSql?: (version: number) => string
  /** Used during a rolling upgrade, one after the other down to the group's version (versions.ts). */
  readonly translations: readonly Translation<Body>[]
  /** Optional: loads rows that the batch will need, in few statements. */
  prefetch(bodies: readonly Body[], tables: TableSession): Promise<void>
  /**
   * Changes the state through `tables`. Must be deterministic: no clock, no randomness, no SQL
   * functions that use them. `groupTimeMs` is group time as a date (date.ts), in Unix ms. It is the
   * same on every replica, and goes back only with dateSetBack(). If the outcome is a refusal, all
   * changes are undone.
   */
  apply(body: Body, tables: TableSession, groupTimeMs: number): Promise<Outcome<unknown>>
  /** Whether the operator may refuse this command if `apply` fails at it. Default: none. */
  mayRefuse?(body: Body): boolean
  /** The types of which `mayRefuse` allows at least some commands. The operator may block them. */
  readonly refusableTypes?: readonly string[]
  /**
   * Called when group time reaches a new second, to expire data. Must be deterministic, too. If it
   * resolves with `more`, it is called again, a few times at most.
   */
  groupTimeMoved(
    tables: TableSession,
    groupTimeMs: number,
  ): Promise<'more' | 'done'> | Promise<void>
  /**
   * Called before group time jumps by `byMs`, because the clocks were wrong. Whatever ends at a
   * group time must end that much later. Must be deterministic.
   */
  groupTimeCorrected(tables: TableSession, byMs: number): Promise<void>
  /**
   * Called when clocks that were ahead are right again, and before `restored`. Nothing may stay
   * dated in the future, and no deadline may end early. Must be deterministic.
   */
  dateSetBack?(tables: TableSession, setBack: SetBack): Promise<void>
  /**
   * Called when the rows have come from a backup, before group time moves. What has happened since
   * the backup is lost here, but not outside. Must be deterministic.
   */
  restored?(tables: TableSession, restored: Restored): Promise<void>
  /** Whether Agora orders this by itself when nobody trades. It causes no request to the store. */
  isHousekeeping?(body: Body): boolean
  /** Tell an older copy of the group from the present one (parts/tables.ts). Default: none. */
  readonly progressCounters?: readonly string[]
  /** Which rows readers hear of when they change. Default: there is no feed. */
  readonly feed?: Feed
  /** What `./agora audit` reads. */
  readonly audit?: Views
}
