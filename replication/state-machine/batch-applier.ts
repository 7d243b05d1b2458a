/**
 * Applies the commands of one batch in order: each request id once, and clocks to group time. What
 * they change goes into the feed.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { SqlTableSession } from '../../platform/postgres/tables/table-session.ts'
import { extent, theOne } from '../feed/feed.ts'
import { beginFeed, Recorder, trimFeed } from '../feed/record.ts'
import {
  type EntryId,
  entryAt,
  type LogIndex,
  type Ordered,
  type Position,
} from '../replicated-log.ts'
import type { AppliedResult, Application, Command, RequestContext } from './application.ts'
import { type CutRow, noCut, noteCut } from './cut.ts'
import { dateOf, withDate } from './date.ts'
import {
  type ClockBody,
  type GroupBody,
  isClockCommand,
  isCutCommand,
  isGroupCommand,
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
  groupDateTable,
  groupTimeTable,
  groupVersionTable,
  type ResultRow,
  resultsTable,
} from './state-tables.ts'
import { applyVerdict, noteRefused } from './verdicts.ts'
import { versionOf, type GroupVersions, stateVersion } from './versions.ts'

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

type RunOptions = {
  /** Ends before the next log index once the commands have handled `workMaxBytes` of rows. */
  readonly mayEndEarly?: boolean
  /** Loads and writes the rows of each command apart, so that a failure belongs to that command. */
  readonly isSingly?: boolean
}

/** Callers get their results, and memory is freed, at least this often. */
const workMaxBytes = 8 * 1024 * 1024
const forgetEveryMs = 10_000
/** At each step of group time. After a long outage, the results of a whole day have expired. */
const forgottenMax = 20_000
const expiryRunsMax = 5

export class BatchApplier<Body extends { readonly type: string }> {
  /** As of the command under way. */
  applied: Applied
  readonly results: AppliedResult[] = []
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

  /** Appends to `results`. If it rejects, the failure is at the first command without a result. */
  async run(
    batch: readonly Ordered<Command<Body | GroupBody>>[],
    { mayEndEarly = false, isSingly = false }: RunOptions = {},
  ): Promise<void> {
    const session = this.#session
    let prefetchedTo = 0
    for (const [place, { index, command, isRefused }] of batch.entries()) {
      const beginsIndex = place > 0 && index !== batch[place - 1]?.index
      if (mayEndEarly && beginsIndex && session.workBytes > workMaxBytes) return
      await session.makeRoom()
      let result: AppliedResult
      const cut = command.request.cut === undefined ? noCut : await this.#cut(index, command)
      if (isCutCommand(command)) result = { outcome: succeed(cut), replayed: false }
      else if (isGroupCommand(command)) result = await this.#ofGroup(index, command.body)
      else if (isRefused) result = await this.#refused(entryAt(batch, place), command.request)
      else {
        const end = isSingly ? place + 1 : batch.length
        if (place >= prefetchedTo)
          prefetchedTo = place + (await this.#prefetch(batch.slice(place, end)))
        result = await this.#once(index, command as Command<Body>)
      }
      // Any SQL first writes the rows that were put.
      if (isSingly) await session.execute('SELECT', [], [])
      this.results.push(result)
    }
  }

  async #cut(index: LogIndex, command: Command<Body | GroupBody>): Promise<CutRow> {
    if (this.applied.versions.group < versionOf['0.6.0']) return noCut
    const head = isCutCommand(command) ? command.body.head : undefined
    return await noteCut({ index, number: command.request.cut ?? 0, head }, this.#session)
  }

  async #ofGroup(index: LogIndex, body: GroupBody): Promise<AppliedResult> {
    if (body.type === 'clock') return await this.#clock(index, body)
    if (body.type === 'upgrade') this.#upgrade(body.version)
    if (body.type === 'verdict') await applyVerdict(body, this.#session, this.applied.time)
    return { outcome: succeed({}), replayed: false }
  }

  /** If it is a late copy of a request that has had its effect, that result stays. */
  async #refused(entry: EntryId, request: RequestContext): Promise<AppliedResult> {
    noteRefused(entry, this.#session, this.applied.time)
    const stored = await this.#storedResult(request)
    if (stored !== undefined) return replayOf(stored, request)
    return await this.#store(request, refuse('REQUEST_REFUSED'))
  }

  /**
   * Loads the rows that these commands need, up to the next clock command. A clock may delete
   * expired rows with SQL, which drops all loaded rows. Returns how many it has covered.
   */
  async #prefetch(next: readonly Ordered<Command<Body | GroupBody>>[]): Promise<number> {
    const clockAt = next.findIndex(({ command }) => isClockCommand(command))
    const end = clockAt < 0 ? next.length : clockAt
    const commands = next
      .slice(0, end)
      .filter(({ command, isRefused }) => !isRefused && !isGroupCommand(command))
      .map(({ command }) => command as Command<Body>)
    const keys = commands.flatMap(({ request }) => idsOf(request).map((id) => ({ request_id: id })))
    const bodies = commands.map(({ body }) => body).filter((body) => !isRestoreBody(body))
    await Promise.all([
      this.#session.prefetch(resultsTable, keys, 'new'),
      this.#session.prefetch(extent, this.#application.feed ? [theOne] : []),
      this.#application.prefetch(bodies, this.#session),
    ])
    return end
  }

  /** Applies the command, or returns the stored result of its request id. */
  async #once(index: LogIndex, { request, body }: Command<Body>): Promise<AppliedResult> {
    const stored = await this.#storedResult(request)
    if (stored !== undefined) return replayOf(stored, request)
    // This refusal is not stored, because a new copy may succeed. Nothing has happened, unless the
    // request is idempotent: its success leaves no result.
    if (index <= this.#appliedIndex || isTooOld(this.applied.time, request.submittedAtMs)) {
      return { outcome: refuse('REQUEST_TOO_OLD'), replayed: false }
    }
    const weightBefore = this.#session.weight
    const { outcome, replayed } = await this.#apply(request, body)
    return { outcome, replayed, weight: this.#session.weight - weightBefore }
  }

  async #storedResult(request: RequestContext): Promise<ResultRow | undefined> {
    for (const request_id of idsOf(request)) {
      const stored = await this.#session.get(resultsTable, { request_id })
      if (stored !== undefined) return stored
    }
    return undefined
  }

  async #apply(request: Command<Body>['request'], body: Body): Promise<AppliedResult> {
    const { time, versions } = this.applied
    const session = this.#session
    const tables = new Recorder(session, this.#application.feed)
    session.beginCommand()
    const outcome = isRestoreBody(body)
      ? await applyRestore(body, session, this.#application, dateOf(time))
      : await this.#application.apply(body, tables, dateOf(time))
    // A refusal must change nothing, even if the application did before it refused.
    if (outcome.ok) session.keepCommand()
    else await session.undoCommand()
    if (outcome.ok) await tables.record(time.unixMs)
    const needsNoResult = request.isIdempotent && versions.group >= versionOf['0.4.0']
    if (outcome.ok && needsNoResult) return { outcome, replayed: false }
    return await this.#store(request, outcome)
  }

  async #store(request: RequestContext, outcome: Outcome<unknown>): Promise<AppliedResult> {
    const { time } = this.applied
    const session = this.#session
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
      if (this.#application.feed && group >= versionOf['0.2.0'])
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
    const { readings, correctionMs, ...next } = nextGroupTime(before.time, latest, memberCount)
    // Before 0.6.0, the date of a group is its group time.
    const hasDate = before.versions.group >= versionOf['0.6.0'] && next.time.unixMs > 0
    const time = hasDate ? withDate(before.time, next.time, readings) : next.time
    const backMs = time.dateBehindMs - before.time.dateBehindMs
    this.applied = { ...before, time, readings }
    // All SQL comes before the puts, because it first writes the rows that were put.
    await this.#dateJumped(correctionMs - backMs)
    if (time !== next.time) {
      const { dateBehindMs: behind_ms, earlierGap } = time
      const gap = { gap_ms: earlierGap?.ms ?? 0, gap_to_ms: earlierGap?.toMs ?? 0 }
      this.#session.put(groupDateTable, { one: true, behind_ms, ...gap })
    }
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

  async #dateJumped(byMs: number): Promise<void> {
    if (byMs > 0) await this.#application.groupTimeCorrected(this.#session, byMs)
    if (byMs >= 0) return
    const setBack = { dateMs: dateOf(this.applied.time), byMs: -byMs }
    await this.#application.dateSetBack?.(this.#session, setBack)
  }

  async #groupTimeMoved(before: GroupTime): Promise<void> {
    const { time, forgottenMs, versions } = this.applied
    if (mayForget(time) && time.unixMs >= forgottenMs + forgetEveryMs) {
      const limit = versions.group >= versionOf['0.4.0'] ? forgottenMax : null
      const values = [forgetTimeMs(time), limit]
      const { rows } = await this.#session.execute(deleteExpiredResultsSql, values, [resultsTable])
      if (rows[0]?.count !== limit) this.applied = { ...this.applied, forgottenMs: time.unixMs }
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
   * In a log of 0.1.0, the application looked for expired rows after each of them, once.
   */
  async #expire(before: GroupTime): Promise<void> {
    const { time, versions } = this.applied
    const isOldGroup = versions.group < versionOf['0.2.0']
    const isNewSecond = Math.floor(time.unixMs / 1_000) !== Math.floor(before.unixMs / 1_000)
    if (!isNewSecond && !isOldGroup) return
    const { feed } = this.#application
    if (feed) await trimFeed(this.#session, feed.kept, time.unixMs)
    const tables = new Recorder(this.#session, feed)
    for (let left = isOldGroup ? 1 : expiryRunsMax; left > 0; left -= 1) {
      if ((await this.#application.groupTimeMoved(tables, dateOf(time))) !== 'more') break
    }
    await tables.record(time.unixMs)
  }
}

/** The answer to a request whose id has a stored result. */
export function replayOf(
  stored: Pick<ResultRow, 'fingerprint' | 'outcome'>,
  { fingerprint }: RequestContext,
): AppliedResult {
  const areKnown = fingerprint !== '' && stored.fingerprint !== ''
  if (areKnown && fingerprint !== stored.fingerprint) {
    return { outcome: refuse('IDEMPOTENCY_MISMATCH'), replayed: false }
  }
  return { outcome: stored.outcome, replayed: true }
}

export function idsOf({ requestId, formerRequestId }: RequestContext): string[] {
  return formerRequestId === undefined ? [requestId] : [requestId, formerRequestId]
}
