/** `./agora backup FILE`: copies a marketplace while it is used. */
import { randomBytes } from 'node:crypto'
import { constants } from 'node:os'
import process from 'node:process'
import { AppError, errorTable } from '../../common/errors.ts'
import type { Positions } from '../../common/positions.ts'
import { closingAll } from '../../platform/closing.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { isHalt } from '../../replication/halt/halt.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { refuseMisfits } from '../cluster/groups/parts.ts'
import { reportedSettings } from '../cluster/preflight/currency.ts'
import { groupsWithoutMajority, salvageAdvice } from '../cluster/status/lost-majority.ts'
import { readStatus } from '../cluster/status/status.ts'
import { type Failures, fromAnyMember, MemberFailed } from './any-member.ts'
import { isOnDataDisk } from './automatic/marketplace.ts'
import { checkRoomForNext, recordBackup } from './completed.ts'
import { allReady, GroupCopy, type GroupRows } from './copy-group.ts'
import { BackupWriter, formatVersion, type Header, type Totals } from './file.ts'
import { callAllGroups } from './group-calls.ts'
import { secretMarkOf } from './lost-time.ts'
import { inBatches, PaymentLedger } from './payments.ts'
import { type Snapshots, takeSnapshots } from './snapshots.ts'
import { mustLeaveOutLedger } from './without-mock.ts'

const haltedAdvice = 'To copy the data as it is before that entry: ./agora backup --salvage FILE'

/**
 * Throws UsageError, AppError, or the error of the file system. Then there is no file.
 * `isCopiedElsewhere`: the operator sees to it that the file leaves this disk.
 */
export async function backup(
  cluster: Cluster,
  path: string,
  { isCopiedElsewhere = false } = {},
): Promise<void> {
  const startedAtMs = performance.now()
  const withoutLedgerAt = (await mustLeaveOutLedger(cluster)) ? 0 : undefined
  const written = await fromAnyMember((failures) =>
    intoFile(path, (writer) => copyAll(cluster, writer, { failures, withoutLedgerAt })),
  )
  if (withoutLedgerAt === 0)
    say(`The mock payment service is down, so ${path} lacks its test payments.`)
  const isWithData = !isCopiedElsewhere && (await isOnDataDisk(cluster, path))
  for (const problem of await recordBackup(cluster, written, { isWithData })) say(problem)
  for (const problem of await checkRoomForNext(path, written.sizeBytes)) say(problem)
  // Whoever started it from cron wants to hear of problems only.
  if (!process.stderr.isTTY) return
  const { totals, sizeBytes, result: pausedMs } = written
  const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
  const size = `${(sizeBytes / 1e6).toFixed(1)} MB`
  say(`${path}: ${summaryOf(totals)}; ${size} in ${seconds} s.`)
  say(`Writes waited for ${Math.round(pausedMs)} ms.`)
  if (isWithData) say('The file is on the same disk as the data, so copy it to another machine.')
}

/** Leaves no file if `fill` rejects, or somebody stops this process. */
export async function intoFile<Result>(
  path: string,
  fill: (writer: BackupWriter) => Promise<Result>,
): Promise<{ readonly result: Result; readonly totals: Totals; readonly sizeBytes: number }> {
  const writer = await BackupWriter.open(path)
  const stopped = onStop(() => writer.discard())
  const done = progress.begin(() => `Copying the marketplace: ${writer.rows} rows`)
  try {
    const result = await fill(writer)
    return { result, ...(await writer.finish()) }
  } catch (error) {
    await writer.discard()
    throw error
  } finally {
    done()
    stopped()
  }
}

export type CopyAttempt = {
  readonly failures: Failures
  /** If the backup is to have no payments of the mock: the ledger's position in its header. */
  readonly withoutLedgerAt: number | undefined
}

/** One attempt of fromAnyMember(). Resolves with how long writes have waited. */
export async function copyAll(
  cluster: Cluster,
  writer: BackupWriter,
  { failures, withoutLedgerAt }: CopyAttempt,
): Promise<number> {
  // Copies of an empty or foreign part would push the good backups out of the repository.
  await refuseMisfits(cluster)
  const groups = callAllGroups(cluster)
  const ledger = new PaymentLedger(cluster)
  using opened = closingAll<{ close(): void }[]>([...groups, ledger])
  try {
    const { currency } = cluster.config
    // Those of the data: the settings here may be a mere default.
    const reported = await reportedSettings(cluster.config)
    const { currencyDecimals } = reported.find((made) => made.currencyDecimals !== undefined) ?? {}
    const snapshots = await takeSnapshots({
      groups,
      failures,
      ledger: {
        open: async (timeoutMs) =>
          withoutLedgerAt !== undefined
            ? { payments: [], records: withoutLedgerAt }
            : await ledger.openOnDisk(writer.scratchPath(), timeoutMs),
      },
    })
    const takenAt = new Date().toISOString()
    const copies = snapshots.groups.map((snapshot) => new GroupCopy(cluster, snapshot))
    opened.push(...copies)
    await allReady(copies)
    const secretMark = secretMarkOf(cluster)
    const positions = positionsOf(snapshots)
    await writeGroups(writer, copies, {
      takenAt,
      currency,
      currencyDecimals,
      secretMark,
      positions,
    })
    for await (const payments of inBatches(snapshots.ledger.payments)) {
      await writer.write({ payments })
    }
    return snapshots.pausedMs
  } catch (error) {
    if (error instanceof MemberFailed) throw error
    if (!(error instanceof AppError && errorTable[error.code].retry === 'elsewhere')) throw error
    const advice = isHalt(error) ? haltedAdvice : await adviceOnGroups(cluster)
    throw new AppError(error.code, { message: `${error.message}\n${advice}`, cause: error })
  }
}

function positionsOf({ groups, ledger: { records } }: Snapshots): Positions {
  return {
    ...Object.fromEntries(groups.map(({ of, index }) => [of.group, index])),
    ledger: records,
  }
}

/** A salvage can lose writes, so it is named only if a group has lost its majority. */
export async function adviceOnGroups(cluster: Cluster): Promise<string> {
  const isMajorityLost = groupsWithoutMajority(await readStatus(cluster)).length > 0
  return isMajorityLost ? salvageAdvice : 'See ./agora status.'
}

/** What a header says besides the groups. Default: a random id. */
type About = Omit<
  Header,
  'format' | 'version' | 'id' | 'stateVersion' | 'stateVersions' | 'tables'
> &
  Partial<Pick<Header, 'id'>>

/** Writes the header, and all rows. */
export async function writeGroups(
  writer: BackupWriter,
  groups: readonly GroupRows[],
  about: About,
): Promise<void> {
  await writer.write({
    format: 'agora backup',
    version: formatVersion,
    id: randomBytes(8).toString('hex'),
    ...about,
    stateVersion: Math.max(...groups.map(({ stateVersion }) => stateVersion)),
    stateVersions: Object.fromEntries(groups.map((one) => [one.group, one.stateVersion])),
    tables: Object.fromEntries(groups.map(({ group, tables }) => [group, tables])),
  })
  const copyRows = async (group: GroupRows): Promise<void> => {
    for await (const line of group.rows()) await writer.write(line)
  }
  // At the same time, because a replica soon deletes an export that nobody fetches.
  await Promise.all(groups.map(copyRows))
}

export function summaryOf(totals: Totals): string {
  const of = (name: string): number => totals[name] ?? 0
  const items = Object.keys(totals).filter((name) => name.endsWith('.items'))
  return [
    `${of('customers.accounts')} accounts`,
    `${items.reduce((sum, name) => sum + of(name), 0)} items`,
    `${of('customers.purchases')} purchases`,
    `${of('payments')} payments`,
  ].join(', ')
}

/** Runs `clean` when somebody stops this process. Call the returned function when it is done. */
export function onStop(clean: () => Promise<void>): () => void {
  const stop = (signal: NodeJS.Signals): void => {
    void clean().finally(() => process.exit(128 + constants.signals[signal]))
  }
  process.once('SIGINT', stop).once('SIGTERM', stop).once('SIGHUP', stop)
  return () => void process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', stop)
}
