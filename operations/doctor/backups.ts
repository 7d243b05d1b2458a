/** Checks the repository of the automatic backups, and that a machine is there to take them. */
import { AppError } from '../../common/errors.ts'
import { marketplaceIdOf } from '../backup/automatic/marketplace.ts'
import { listUnlessMissing } from '../backup/automatic/missing-disk.ts'
import { CLOCK_SLACK_MS, type Known, nextTurn } from '../backup/automatic/schedule.ts'
import { examineBucket, tryRepository } from '../backup/repository/examine.ts'
import { readNotes } from '../backup/repository/machines.ts'
import { backupsAmong, type StoredBackup } from '../backup/repository/names.ts'
import { openRepository } from '../backup/repository/open.ts'
import {
  type Predecessor,
  readPredecessors,
  replacedAmong,
} from '../backup/repository/predecessors.ts'
import { type Cluster, isOnOneMachine } from '../cluster/cluster.ts'
import { isOnDuty } from '../cluster/duties.ts'
import { formatAge, formatList, formatSize } from '../cluster/format.ts'
import { overdueAfterMs } from '../cluster/status/backups-state.ts'
import { readStatus } from '../cluster/status/status.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const subject = 'backups'
const REPOSITORY_WAIT_MS = 15_000

export async function checkBackups(cluster: Cluster): Promise<Finding[]> {
  const { backups: config } = cluster.config
  if (config === undefined) return []
  const repository = openRepository(config.repository, AbortSignal.timeout(REPOSITORY_WAIT_MS))
  const findings: Finding[] = []
  try {
    const files = await listUnlessMissing({ cluster, config, repository })
    await tryRepository(repository)
    const marketplace = marketplaceIdOf(await readStatus(cluster, 'customers'))
    if (marketplace === undefined) findings.push(ok(subject, `${repository.place} takes files`))
    else {
      const all = backupsAmong(files)
      const known = {
        backups: all.filter((one) => one.marketplace === marketplace),
        notes: await readNotes(repository, files, marketplace),
        nowMs: Date.now(),
      }
      const predecessors = readPredecessors(cluster.directory.path)
      findings.push(...describeStored(repository.place, known, all, predecessors))
      if (!isOnOneMachine(cluster)) findings.push(describeMachines(known, config.intervalMs))
      else if (!isOnDuty(cluster.directory.path, 'backups')) {
        const advice = 'run ./agora restart --rolling'
        findings.push(warning(subject, 'no running process takes them', advice))
      }
    }
    if (config.repository.kind === 'bucket') {
      findings.push(
        ...(await examineBucket(config.repository.bucket, AbortSignal.timeout(REPOSITORY_WAIT_MS))),
      )
    }
  } catch (cause) {
    if (!(cause instanceof AppError)) throw cause
    return [error(subject, cause.message, 'see docs/operating/backup.md#making-backups')]
  }
  return findings
}

const sizeOf = (backups: readonly StoredBackup[]): string =>
  formatSize(backups.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0))

export function describeStored(
  place: string,
  { backups, nowMs }: Known,
  all: readonly StoredBackup[],
  predecessors: readonly Predecessor[],
): Finding[] {
  const [newest] = backups
  const ageOf = ({ takenAtMs }: StoredBackup): string =>
    takenAtMs > nowMs + CLOCK_SLACK_MS
      ? 'dated in the future'
      : `${formatAge(Math.max(0, nowMs - takenAtMs))} old`
  const replaced = replacedAmong(predecessors, all)
  const foreign = all.filter((one) => !backups.includes(one))
  const inherited = foreign.filter(({ marketplace }) => replaced.includes(marketplace))
  const others = foreign.filter((one) => !inherited.includes(one))
  const more = (some: readonly StoredBackup[], what: string): string[] =>
    some.length === 0 ? [] : [`${some.length} more (${sizeOf(some)}) are ${what}`]
  return [
    newest === undefined
      ? `${place} takes files, and has no backup of this marketplace yet`
      : `${backups.length} in ${place} (${sizeOf(backups)}); the newest is ${ageOf(newest)}`,
    ...more(inherited, 'from before a restore, and are deleted when their days are over'),
    ...more(others, 'of other marketplaces, or from before a restore; only you delete them'),
  ].map((found) => ok(subject, found))
}

/** For a marketplace on several machines. */
export function describeMachines(known: Known, configuredMs: number): Finding {
  const { intervalMs } = nextTurn(known, { name: '', intervalMs: configuredMs, hesitation: 0 })
  const hosts = known.notes
    .filter(({ writtenAtMs }) => known.nowMs - writtenAtMs < overdueAfterMs(intervalMs))
    .map(({ host }) => host)
    .sort()
  if (hosts.length > 1) return ok(subject, `${formatList('machine', hosts)} can take them`)
  const advice =
    'on two machines, set the whole CLUSTER_SECRET and the BACKUP_ variables, and run ' +
    './agora start-server-group or ./agora office'
  return hosts.length === 0
    ? error(subject, 'no machine takes them', advice)
    : warning(subject, `only ${hosts[0]} takes them, and no other machine can take over`, advice)
}
