/**
 * Applies the commands of one batch in order: each request id once, and clocks to group time. What
 * they change goes into the feed.
 */
import { assert } from '../../common/assert.ts'
import { refuse, succeed } from '../../common/errors.ts'
import type { SqlTableSession } from '../../platform/postgres/tables/table-session.ts'
import { extent, theOne } from '../feed/feed.ts'
import { beginFeed, Recorder, trimFeed } from '../feed/record.ts'
import type { LogIndex, Ordered, Position } from '../replicated-log.ts'
import type { AppliedResult, Application, Command, RequestContext } from './application.ts'
import {
  type ClockBody,
  type GroupBody,
  isCheckCommand,
  isClockCommand,
  isUpgradeCommand,
} from './group-commands.ts'
import {
  forgetTimeMs,
  type GroupTime,
  isTooOld,
  keptUntilMs,
  mayForget,
  nextGroupTime,
  type Readings,
  withCorrections,
} from './group-time.ts'
import { applyRestore, isRestoreBody } from './restore.ts'
import {
  clockTable,
  deleteExpiredResultsSql,
  groupTimeTable,
  groupVersionTable,
  type ResultRow,
  resultsTable,
} from './state-tables.ts'
import { type GroupVersions, stateVersion } from './versions.ts'

/** What a batch starts from. Replaced as a whole when its transaction has committed. */
export type Applied = {
  readonly position: Position
  readonly time: GroupTime
  /** The latest reading of each member. */
  readonly readings: Readings
  /** Group time when expired results were last deleted. */
  readonly forgottenMs: number
  readonly versions: GroupVersions
}

const forgetEveryMs = 10_000
const expiryRunsMax = 5
/** Replicas of older versions write no feed, so it begins when the group has left them behind. */
const feedSinceVersion = 5

export class BatchApplier<Body extends { readonly type: string }> {
  /** As of the command under way. */
  applied: Applied
  readonly #session: SqlTableSession
  readonly #application: Application<Body>
  /** Commands up to here were applied in an earlier transaction. */
  readonly #appliedIndex: LogIndex

  constructor(session: SqlTableSession, application: Application<Body>, applied: Applied) {
    this.#session = session
    this.#application = application
    this.applied = applied
    this.#appliedIndex = applied.position.index
  }

  async run(batch: readonly Ordered<Command<Body | GroupBody>>[]): Promise<AppliedResult[]> {
    const results: AppliedResult[] = []
    let prefetchedTo = 0
    for (const [place, { index, command }] of batch.entries()) {
      await this.#session.makeRoom()
      if (isClockCommand(command)) {
        results.push(await this.#clock(index, command.body))
        continue
      }
      if (isUpgradeCommand(command)) {
        this.#upgrade(command.body.version)
        results.push({ outcome: succeed({}), replayed: false })
        continue
      }
      if (isCheckCommand(command)) {
        results.push({ outcome: succeed({}), replayed: false })
        continue
      }
      if (place >= prefetchedTo) prefetchedTo = await this.#prefetch(batch, place)
      results.push(await this.#once(index, command as Command<Body>))
    }
    return results
  }

  /**
   * Loads the rows that the commands from `place` on need, up to the next clock command. A clock
   * may delete expired rows with SQL, which drops all loaded rows. Returns where it stopped.
   */
  async #prefetch(
    batch: readonly Ordered<Command<Body | GroupBody>>[],
    place: number,
  ): Promise<number> {
    const commands: Command<Body>[] = []
    let end = place
    for (; end < batch.length; end += 1) {
      const command = batch[end]?.command
      if (command === undefined || isClockCommand(command)) break
      if (!isCheckCommand(command) && !isUpgradeCommand(command))
        commands.push(command as Command<Body>)
    }
    const keys = commands.flatMap(({ request }) => idsOf(request).map((id) => ({ request_id: id })))
    const bodies = commands.map(({ body }) => body).filter((body) => !isRestoreBody(body))
    await Promise.all([
      this.#session.prefetch(resultsTable, keys),
      this.#session.prefetch(extent, this.#application.feed ? [theOne] : []),
      this.#application.prefetch(bodies, this.#session),
    ])
    return end
  }

  /** Applies the command, or returns the stored result of its request id. */
  async #once(index: LogIndex, { request, body }: Command<Body>): Promise<AppliedResult> {
    const { fingerprint } = request
    const stored = await this.#storedResult(request)
    if (stored !== undefined) {
      const differs = fingerprint !== '' && stored.fingerprint !== ''
      if (differs && fingerprint !== stored.fingerprint) {
        return { outcome: refuse('IDEMPOTENCY_MISMATCH'), replayed: false }
      }
      return { outcome: stored.outcome, replayed: true }
    }
    // This refusal is not stored: nothing has happened, and a new copy may succeed.
    if (index <= this.#appliedIndex || isTooOld(this.applied.time, request.submittedAtMs)) {
      return { outcome: refuse('REQUEST_TOO_OLD'), replayed: false }
    }
    return this.#apply(request, body)
  }

  async #storedResult(request: RequestContext): Promise<ResultRow | undefined> {
    for (const request_id of idsOf(request)) {
      const stored = await this.#session.get(resultsTable, { request_id })
      if (stored !== undefined) return stored
    }
    return undefined
  }

  async #apply(request: Command<Body>['request'], body: Body): Promise<AppliedResult> {
    const { time } = this.applied
    const session = this.#session
    const tables = new Recorder(session, this.#application.feed)
    session.beginCommand()
    const outcome = isRestoreBody(body)
      ? await applyRestore(body, session, this.#application, time.unixMs)
      : await this.#application.apply(body, tables, time.unixMs)
    // A refusal must change nothing, even if the application did before it refused.
    if (outcome.ok) session.keepCommand()
    else await session.undoCommand()
    if (outcome.ok) await tables.record(time.unixMs)
    session.put(resultsTable, {
      request_id: request.requestId,
      fingerprint: request.fingerprint,
      outcome,
      applied_at_ms: time.unixMs,
      kept_until_ms: keptUntilMs(time, request.retention),
    })
    // Read back, so that the first answer is the same as the answer to a repeated request.
    const stored = await session.get(resultsTable, { request_id: request.requestId })
    assert(stored !== undefined, 'a row that was put is there')
    return { outcome: stored.outcome, replayed: false }
  }

  async #clock(index: LogIndex, body: ClockBody): Promise<AppliedResult> {
    if (index > this.#appliedIndex) {
      const { time } = this.applied
      const { member, unixMs, aheadMs = 0, members, version = 1 } = body
      const { correctedMs = time.correctedMs } = body
      // A new group is of the version that the first member to submit its clock runs.
      if (time.unixMs === 0) this.#upgrade(version)
      const { group, programs } = this.applied.versions
      const versions = { group, programs: new Map(programs).set(member, version) }
      this.applied = { ...this.applied, versions }
      // The clocks of removed members have stopped, and would hold group time up.
      const present = [...this.applied.readings].filter(([id]) => members?.includes(id) ?? true)
      const reading = withCorrections({ unixMs, aheadMs }, correctedMs, time)
      await this.#moveGroupTime(new Map(present).set(member, reading), members?.length)
      if (this.#application.feed && group >= feedSinceVersion)
        await beginFeed(this.#session, unixMs)
    }
    const groupTimeMs = this.applied.time.unixMs
    return { outcome: succeed({ groupTimeMs }), replayed: false }
  }

  /** Never goes back to an older version. */
  #upgrade(version: number): void {
    const { group, programs } = this.applied.versions
    if (version <= group) return
    assert(version <= stateVersion, `this program knows version ${version}`)
    this.applied = { ...this.applied, versions: { group: version, programs } }
    this.#session.put(groupVersionTable, { one: true, version })
  }

  async #moveGroupTime(latest: Readings, memberCount: number | undefined): Promise<void> {
    const before = this.applied
    const { time, readings, correctionMs } = nextGroupTime(before.time, latest, memberCount)
    this.applied = { ...before, time, readings }
    // All SQL comes before the puts, because it first writes the rows that were put.
    if (correctionMs > 0) await this.#application.groupTimeCorrected(this.#session, correctionMs)
    if (time !== before.time) await this.#groupTimeMoved(before.time)
    for (const member of before.readings.keys()) {
      if (!readings.has(member)) this.#session.remove(clockTable, { member })
    }
    for (const [member, reading] of readings) {
      if (reading === before.readings.get(member)) continue
      const { unixMs, aheadMs } = reading
      this.#session.put(clockTable, { member, stamp_ms: unixMs, ahead_ms: aheadMs })
    }
  }

  async #groupTimeMoved(before: GroupTime): Promise<void> {
    const { time, forgottenMs } = this.applied
    if (mayForget(time) && time.unixMs >= forgottenMs + forgetEveryMs) {
      await this.#session.execute(deleteExpiredResultsSql, [forgetTimeMs(time)], [resultsTable])
      this.applied = { ...this.applied, forgottenMs: time.unixMs }
    }
    await this.#expire(before)
    this.#session.put(groupTimeTable, {
      one: true,
      unix_ms: time.unixMs,
      gap_from_ms: time.gapFromMs,
      gap_to_ms: time.gapToMs,
      forgotten_ms: this.applied.forgottenMs,
      corrected_ms: time.correctedMs,
    })
  }

  /**
   * The clocks of all members come together, and most of them move the time by a few milliseconds.
   * Up to version 3, the application looked for expired rows after each of them, once.
   */
  async #expire(before: GroupTime): Promise<void> {
    const { time, versions } = this.applied
    const isOldGroup = versions.group < 4
    const isNewSecond = Math.floor(time.unixMs / 1_000) !== Math.floor(before.unixMs / 1_000)
    if (!isNewSecond && !isOldGroup) return
    const { feed } = this.#application
    if (feed) await trimFeed(this.#session, feed.kept, time.unixMs)
    const tables = new Recorder(this.#session, feed)
    for (let left = isOldGroup ? 1 : expiryRunsMax; left > 0; left -= 1) {
      if ((await this.#application.groupTimeMoved(tables, time.unixMs)) !== 'more') break
    }
    await tables.record(time.unixMs)
  }
}

function idsOf({ requestId, formerRequestId }: RequestContext): string[] {
  return formerRequestId === undefined ? [requestId] : [requestId, formerRequestId]
}
