/** Works out the plain backup of the moment that is restored, and tells the operator about it. */
import { hash } from 'node:crypto'
import { renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DAY_MS } from '../../common/time.ts'
import type { ListedPayment } from '../../payment-soap/ledger-copy.ts'
import { shellWord } from '../../platform/postgres/processes.ts'
import { gapAfter, gapRule } from '../../replication/state-machine/gap.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { DamagedChanges, type Rolled } from '../backup/changes/roll-forward.ts'
import { BackupWriter, type Header } from '../backup/file.ts'
import { gapSince } from '../backup/lost-time.ts'
import { inBatches } from '../backup/payments.ts'
import { readBackup, readHeader } from '../backup/read.ts'
import { DamagedBackup } from '../backup/sealed/encrypted-tar.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import { adviceAfter, type Found } from './find.ts'
import type { Source, Wanted } from './source.ts'
import { unpack, type Unpacking } from './unpack.ts'
import { readEnds, type Unchecked } from './until/ends.ts'
import { readFacts } from './until/facts.ts'
import { compare, type Later } from './until/later.ts'
import { uncheckedLines } from './until/report.ts'
import { timeWithZone } from './until/time.ts'

export type Moment = {
  readonly atMs: number
  /** Of its plain file. */
  readonly fileId: string
  /** Only if `--until` leaves out something that the repository has. */
  readonly rewound: Rewound | undefined
}

type Rewound = Omit<Later, 'payments'> & {
  /** Nothing is known of the time after this. */
  readonly endAtMs: number
  readonly unchecked: Unchecked | undefined
}

type Options = Pick<Wanted, 'key' | 'repository'> & {
  readonly path: string
  readonly signal: AbortSignal
  /** The operator's command without the backup's name and `--until`. */
  readonly command: string
}

/** Writes it to `path`. Throws UsageError, AppError, or the error of the file system. */
export async function reachMoment({ found, changes }: Source, options: Options): Promise<Moment> {
  const { key, path, signal } = options
  const unpacking = { key, path, signal, repository: undefined, ...changes }
  const rolled = await unpack(found, unpacking).catch(async (error) => {
    throw await withAdvice(error, found, options)
  })
  for (const sentence of aboutChanges({ found, changes }, rolled)) say(sentence)
  const leavesOut = changes?.untilMs !== undefined || rolled.laterBackup !== undefined
  const rewound =
    changes && leavesOut ? await rewind(found, { ...unpacking, ...changes }) : undefined
  // A mistyped day or zone would bring back what the operator wants to undo.
  if (rewound === undefined && (changes?.untilMs ?? 0) > Date.now()) {
    throw new UsageError(
      'That time is in the future, so nothing was changed. Check its day and its zone. For all ' +
        'that the store has: --until now',
    )
  }
  return { atMs: rolled.reachedAtMs, rewound, fileId: (await readHeader(path)).id }
}

function aboutChanges({ found, changes }: Source, rolled: Rolled): string[] {
  const { reachedAtMs, pieces, totals, laterBackup } = rolled
  if (changes === undefined) {
    const mayHaveSome = found.manifest.serial > 0
    return mayHaveSome ? ['The changes after it are left out. To apply them, add --until now.'] : []
  }
  const reached =
    pieces === 0
      ? `No changes follow it${changes.untilMs === undefined ? '' : ' up to that time'}.`
      : `With its changes, it goes up to ${timeWithZone(reachedAtMs)}, and has ${summaryOf(totals)}.`
  if (laterBackup === undefined) return [reached]
  return [
    reached,
    `Its changes end there. What has happened next is only in ${laterBackup}.`,
    'If that one is sound, and you want all that the store has, leave out the name and --until.',
  ]
}

async function withAdvice(error: unknown, found: Found, options: Options): Promise<unknown> {
  const { repository, key, command } = options
  if (error instanceof DamagedChanges) {
    const { message, soundUntilMs } = error
    return new UsageError(`${message}
Nothing was changed. If you have another copy of the store, take the file from there.
To restore what is sound, and lose the rest:
  ${command} ${shellWord(found.name)} --until ${new Date(soundUntilMs).toISOString()}`)
  }
  if (!(error instanceof DamagedBackup) || repository === undefined) return error
  return new UsageError(`${error.message}\n${await adviceAfter(found, repository, key)}`)
}

type Given = Omit<Unpacking, 'untilMs'> & { readonly repository: BackupRepository }

/**
 * Makes the backup of an earlier moment fit to go back to: it gets the payments of the end.
 *
 * `path` has the moment, which has come from `found`. The file is replaced, and the operator is
 * told what is undone. Undefined: the moment is the end.
 */
async function rewind(found: Found, given: Given): Promise<Rewound | undefined> {
  const { path } = given
  const scratch = join(dirname(path), '1.gz')
  const moment = await readFacts(path)
  const { ends, unchecked } = await readEnds(found, { ...given, path: scratch, moment })
  const endAtMs = Date.parse((ends.at(-1) ?? moment).header.takenAt)
  for (const line of uncheckedLines(unchecked)) say(line)
  if (unchecked === undefined && ends.every(({ header }) => header.id === moment.header.id)) {
    say('The store has nothing after that time, so nothing is undone.')
    return undefined
  }
  const { payments, ...later } = compare(moment, ends)
  if (later.changedPayments > 0) {
    const id = hash('sha256', [moment, ...ends].map(({ header }) => header.id).join()).slice(0, 16)
    await copyWithPayments(path, scratch, { header: { ...moment.header, id }, payments })
    renameSync(scratch, path)
  }
  if (endAtMs === Date.parse(moment.header.takenAt)) return { ...later, endAtMs, unchecked }
  say(`From then to ${timeWithZone(endAtMs)}, all is undone, except for payments and erasures.
  Payments that are new or have changed, and stay so: ${later.changedPayments}
  Accounts that were deleted: ${later.deleted.length}. Addresses: ${later.addresses.length}
  Payouts that are undone, and listed at the end: ${later.payouts.length}`)
  return { ...later, endAtMs, unchecked }
}

type Replaced = { readonly header: Header; readonly payments: readonly ListedPayment[] }

async function copyWithPayments(from: string, to: string, replaced: Replaced): Promise<void> {
  const { positions: _, ...header } = replaced.header
  rmSync(to, { force: true })
  const writer = await BackupWriter.open(to)
  try {
    // As after a salvage, the parts are not of one moment. So the restore settles them.
    const salvaged = Object.keys(header.tables).map((group) => [group, header.takenAt])
    await writer.write({ ...header, salvaged: Object.fromEntries(salvaged) })
    for await (const line of readBackup(from)) if ('rows' in line) await writer.write(line)
    for await (const payments of inBatches(replaced.payments)) await writer.write({ payments })
    await writer.finish()
  } catch (error) {
    await writer.discard()
    throw error
  }
}

/** Twice this still gives a gap that leaves the ids short. */
const UNKNOWN_AGE_MS = 28 * DAY_MS

/**
 * Nobody knows the age of a backup that is dated in the future. It counts as one to two times
 * UNKNOWN_AGE_MS, and grows with the clock, so that a second restore passes the ids of the first.
 */
function assumedAgeMs(aheadMs: number): number {
  return 2 * UNKNOWN_AGE_MS - (aheadMs % UNKNOWN_AGE_MS)
}

/**
 * How many ids to leave out. It counts from the backup, so that it also passes the ids of an earlier
 * restore of that backup alone. And it passes all that the end of the repository is known to have
 * given out. Throws UsageError if the backup seems to be centuries old.
 */
export function gapFor({ manifest }: Found, { atMs, rewound }: Moment, nowMs = Date.now()): number {
  const sinceMs = Math.min(Date.parse(manifest.takenAt), atMs)
  const isInFuture = sinceMs > nowMs && gapAfter(nowMs - sinceMs) === undefined
  const usual = gapSince(isInFuture ? nowMs - assumedAgeMs(sinceMs - nowMs) : sinceMs, nowMs)
  if (rewound === undefined) return usual
  const afterEnd = gapSince(Math.min(rewound.endAtMs, nowMs), nowMs)
  return Math.min(Math.max(usual, rewound.idsGivenOut + afterEnd), gapRule.max)
}
