/**
 * What a restore would lose right now. The replicas know it, so it is also true while no process
 * sends changes to the repository, or while that process hangs.
 */
import { plural } from '../../../common/plural.ts'
import type { Unsaved } from '../../../replication/backup/tail.ts'
import { formatAge, formatDuration } from '../format.ts'
import { isDatabaseGroup, serviceOf } from '../plan.ts'
import type { BackupsState } from './backups-state.ts'
import type { AtRisk, ProcessStatus, Warning } from './status.ts'

export type Sending = {
  /** BACKUP_CHANGES_SECONDS */
  readonly changesMs: number
  /** Undefined: no process on this machine is on duty. */
  readonly state: BackupsState | undefined
}

/** Undefined: nothing is sent to a repository, as far as the replicas and this machine know. */
export function atRiskIn(
  members: readonly ProcessStatus[],
  { state }: Sending,
  backupAgeMs: number | undefined,
): AtRisk | undefined {
  const replicas = members.filter(({ group }) => isDatabaseGroup(group))
  const groups = [...Map.groupBy(replicas, serviceOf).values()].map(knownBest)
  const known = groups.flatMap((unsaved) => unsaved ?? [])
  const pictures = state?.picturesWaiting ?? 0
  if (known.length === 0) {
    if (state === undefined || backupAgeMs === undefined) return undefined
    return { changes: null, sinceMs: backupAgeMs, isExact: false, hasBackup: true, pictures }
  }
  return {
    changes: known.reduce((sum, { changes }) => sum + changes, 0),
    sinceMs: Math.max(...known.map(({ sinceMs }) => sinceMs ?? 0)),
    isExact: groups.every((unsaved) => unsaved?.isExact),
    hasBackup: known.every(({ hasBackup }) => hasBackup),
    pictures,
  }
}

/**
 * A member that is behind knows neither of the latest changes nor of the latest piece. One that has
 * just joined cannot count those from before, so it is believed only if no other one works.
 */
function knownBest(group: readonly ProcessStatus[]): Unsaved | undefined {
  const told = group
    .flatMap(({ replication }) => (replication?.unsaved ? [replication] : []))
    .sort((a, b) => b.appliedIndex - a.appliedIndex)
  return (told.find(({ writable, unsaved }) => writable && unsaved?.isExact) ?? told[0])?.unsaved
}

export function describeAtRisk({ changes, sinceMs, isExact, pictures }: AtRisk): string {
  const count = (number: number, noun: string) =>
    `${number.toLocaleString('en')} ${plural(number, noun)}`
  const age = sinceMs < 100_000 ? formatDuration(sinceMs) : formatAge(sinceMs)
  const what = changes !== null && isExact ? count(changes, 'change') : 'the changes'
  const lost = [
    ...(changes || sinceMs > 0 ? [`${what} of the last ${age}`] : []),
    ...(pictures > 0 ? [count(pictures, 'picture')] : []),
  ]
  if (lost.length > 0) return `a restore now would lose ${lost.join(', and ')}`
  return isExact || changes === null
    ? 'a restore now would lose nothing'
    : 'not all groups tell what the store lacks'
}

/** Longer than a restart, an election or a few tries at the repository. alerts.yml has the same. */
const LATE_MIN_MS = 60_000

function isLate({ changes, sinceMs, hasBackup }: AtRisk, sending: Sending): boolean {
  const forBackupMs = hasBackup ? 0 : 2 * (sending.state?.tookMs ?? 0)
  return changes !== null && sinceMs > Math.max(LATE_MIN_MS, 3 * sending.changesMs) + forBackupMs
}

/** Each begins with words that stay the same, so that the operator gets one email about it. */
export function unsavedWarnings(atRisk: AtRisk | undefined, sending: Sending): Warning[] {
  const { state } = sending
  const all: Warning[] = []
  if (atRisk !== undefined && isLate(atRisk, sending)) {
    const found = [`changes do not reach the store: ${describeAtRisk(atRisk)}`]
    if (state?.changesProblem !== undefined) found.push(state.changesProblem)
    all.push({ kind: 'backup', found: found.join('. '), advice: adviceFor(state) })
  }
  if (state?.picturesProblem !== undefined) {
    const found = `pictures do not reach the store: ${state.picturesProblem}`
    all.push({ kind: 'backup', found, advice: triesAgain })
  }
  return all
}

export const triesAgain =
  'Agora tries again by itself. After a change of .env: ./agora restart --rolling'

function adviceFor(state: BackupsState | undefined): string {
  if (state === undefined) {
    return 'no process on this machine sends them; run ./agora doctor where the backups are taken'
  }
  return (state.changesProblem ?? state.problem) === undefined
    ? 'run ./agora doctor, which tries the store; if that works, restart Agora on this machine'
    : triesAgain
}
