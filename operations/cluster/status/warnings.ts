/**
 * Warns of what will go wrong unless somebody acts: damage, backups, certificates, disks, pictures.
 * deploy/monitoring/alerts.yml has most of these rules, too.
 */
import { groupByKnown } from '../../../common/group-by.ts'
import { parseHostPort } from '../../../common/host-port.ts'
import type { CertificateExpiry } from '../../../platform/observability/certificates.ts'
import {
  backupAgeMs,
  type BackupStatus,
  type DiskStatus,
} from '../../../replication/replica/watch/details.ts'
import { reserveBytes } from '../../../replication/transfer/export-files.ts'
import { type Cluster, isOnNetwork, isOnOneMachine } from '../cluster.ts'
import { formatAge, formatDuration, formatSize } from '../format.ts'
import { serviceOf } from '../plan.ts'
import { describeStale, type VariablesByProcess } from '../settings/stale.ts'
import { type BackupsState, overdueAfterMs, readBackupsState } from './backups-state.ts'
import { dateWarnings } from './dates.ts'
import { bucketWarnings } from './pictures.ts'
import type { ProcessStatus, Warning } from './status.ts'
import { atRiskIn, triesAgain, unsavedWarnings } from './unsaved.ts'

/** With the processes that it is about. */
type Found = Warning & { readonly about: readonly ProcessStatus[] }

type Situation = {
  readonly isDemo: boolean
  readonly isClosed?: boolean
  readonly nowMs: number
  /** Only if this machine takes backups by itself. */
  readonly backups?: BackupsState | undefined
  /** BACKUP_CHANGES_SECONDS. Undefined: no machine has a repository. */
  readonly changesMs?: number | undefined
}

const hourMs = 3_600_000
const dayMs = 24 * hourMs
/** A night, and two hours for a backup that takes longer or a clock that is put back. */
const backupAgeMaxMs = 26 * hourMs
export const renewalDays = 30
/** The state can grow by a quarter between the warning and the failure. */
export const spaceMargin = 1.25

export const closedCheckout: Warning = {
  kind: 'payments',
  found: 'nobody can buy, because PAYMENT_PROVIDER is none',
  advice:
    'set it to pickup, to stripe (docs/operating/stripe.md), or to mock for test orders, and run ./agora restart --rolling',
}

const isBuyerServer = ({ group }: ProcessStatus): boolean => group === 'buyers'

/** Nobody else can reach it, and it takes no money. */
export function situationOf({ config }: Pick<Cluster, 'config'>): Situation {
  const isPublic = isOnNetwork({ config }) || config.siteUrls.buyer.length > 0
  const isDemo = !isPublic && config.paymentProvider === 'mock'
  const isClosed = config.paymentProvider === 'none'
  const backups = readBackupsState(config.dataDir)
  // The replicas go on counting when the operator has taken the repository out of the settings.
  const mayHaveRepository = (backups ?? config.backups) !== undefined || !isOnOneMachine({ config })
  const changesMs = mayHaveRepository ? config.backupChangesMs : undefined
  return { isDemo, isClosed, nowMs: Date.now(), backups, changesMs }
}

/** A warning about several processes is the same for each of them. */
export function withWarnings(
  processes: readonly ProcessStatus[],
  situation: Situation,
): ProcessStatus[] {
  const members = processes.filter(({ role }) => role !== 'removed')
  const customers = members.filter(({ group }) => group === 'customers')
  const { atRisk, warnings: ofChanges = [] } = ofUnsaved(members, situation)
  const all = [
    ...damageWarnings(members),
    ...dateWarnings(members),
    ...ofChanges.map((warning) => ({ ...warning, about: customers })),
    ...ofAutomaticBackups(members, situation),
    ...ofBackup(members, situation),
    ...ofCertificates(members, situation),
    ...ofDisks(members),
    ...bucketWarnings(members),
    ...(situation.isClosed ? [{ ...closedCheckout, about: members.filter(isBuyerServer) }] : []),
  ]
  return processes.map((process) => ({
    ...process,
    ...(atRisk && customers.includes(process) && { atRisk }),
    warnings: all
      .filter(({ about }) => about.includes(process))
      .map(({ kind, found, advice }) => ({ kind, found, advice })),
  }))
}

export const staleAdvice = './agora restart --rolling applies the file, or says why it cannot'

/** Adds `staleSettings` and its warnings, after withWarnings(). */
export function withStaleSettings(
  processes: readonly ProcessStatus[],
  stale: VariablesByProcess,
): ProcessStatus[] {
  const all = describeStale(stale, '.env')
  return processes.map((process) => {
    const { name, pid, warnings = [] } = process
    if (pid === undefined) return process
    // The office has no line of its own, so a warning about it alone is for all of its machine.
    const own = all
      .filter(({ names }) => names.includes(name) || String(names) === 'office')
      .map(({ found }): Warning => ({ kind: 'settings', found, advice: staleAdvice }))
    return { ...process, staleSettings: stale.get(name) ?? [], warnings: [...warnings, ...own] }
  })
}

/** Each only once. */
export function warningsIn(processes: readonly ProcessStatus[]): Warning[] {
  const all = processes.flatMap(({ warnings = [] }) => warnings)
  return [...new Map(all.map((warning) => [warning.found, warning])).values()]
}

function ofUnsaved(members: readonly ProcessStatus[], { backups, changesMs, nowMs }: Situation) {
  if (changesMs === undefined) return {}
  const sending = { changesMs, state: backups }
  const backup = lastBackupIn(members)
  const atRisk = atRiskIn(members, sending, backup && backupAgeMs(backup, nowMs))
  return { atRisk, warnings: unsavedWarnings(atRisk, sending) }
}

/** As the replica knows it that has applied most. The others may not have applied the last one. */
function lastBackupIn(processes: readonly ProcessStatus[]): BackupStatus | undefined {
  const [newest] = processes
    .flatMap(({ replication }) => (replication?.backup ? [replication] : []))
    .sort((a, b) => b.appliedIndex - a.appliedIndex)
  return newest?.backup
}

/** Names the replicas whose database is damaged, and what repairs each. */
function damageWarnings(
  processes: readonly ProcessStatus[],
): (Warning & { readonly about: readonly ProcessStatus[] })[] {
  return processes.flatMap((process) => {
    const damage = process.replication?.damage
    if (damage === undefined) return []
    const found = `${process.name} is damaged: ${damage}`
    return { kind: 'damage', found, advice: repairOf(process, processes), about: [process] }
  })
}

function repairOf(damaged: ProcessStatus, processes: readonly ProcessStatus[]): string {
  const { name, group } = damaged
  const service = serviceOf(damaged)
  const members = processes.filter((one) => serviceOf(one) === service)
  if (members.every(({ replication }) => replication?.damage !== undefined)) {
    return `no other member of ${service} is whole. Restore the last backup: docs/operating/backup.md`
  }
  const id = name.slice(service.length + 1)
  const readmit = group === 'products' ? ` && ./agora members ${service} replace ${id}` : ''
  return `replace its data with that of the others, on its machine: ./agora wipe ${name}${readmit}`
}

function ofAutomaticBackups(processes: readonly ProcessStatus[], { backups }: Situation): Found[] {
  if (backups === undefined) return []
  const { configuredMs, intervalMs, tookMs, isOnDataDisk, problem } = backups
  const about = processes.filter(({ group }) => group === 'customers')
  const all: Found[] = []
  const add = (found: string, advice: string) => all.push({ kind: 'backup', found, advice, about })
  if (problem !== undefined) add(problem, triesAgain)
  if (isOnDataDisk) {
    add('BACKUP_DIR is on the same disk as the data', 'use another disk, a share, or a bucket')
  }
  if (intervalMs > configuredMs) {
    const [took, now, wanted] = [tookMs, intervalMs, configuredMs].map(formatDuration)
    add(
      `a backup takes ${took}, so one is taken every ${now} instead of every ${wanted}`,
      'keep the pictures in a bucket, use a nearer store, or raise BACKUP_INTERVAL_MINUTES',
    )
  }
  return all
}

function ofBackup(processes: readonly ProcessStatus[], situation: Situation): Found[] {
  const { isDemo, nowMs, backups } = situation
  const about = processes.filter(({ replication }) => replication?.backup)
  const backup = lastBackupIn(processes)
  if (backup === undefined || (isDemo && backup.lastAtMs === null)) return []
  const ageMs = backupAgeMs(backup, nowMs)
  if (ageMs <= (backups ? overdueAfterMs(backups.intervalMs) : backupAgeMaxMs)) return []
  const found =
    backup.lastAtMs === null
      ? `no backup is recorded, and the first account is ${formatAge(ageMs)} old`
      : `the last backup is ${formatAge(ageMs)} old`
  const advice = backups
    ? 'run ./agora backup --now, which says what is wrong'
    : 'set up automatic backups; a file on the disk of the data does not count: docs/operating/backup.md'
  return [{ kind: 'backup', found, advice, about }]
}

function ofCertificates(processes: readonly ProcessStatus[], { nowMs }: Situation): Found[] {
  const expiring = processes.flatMap((process) =>
    (process.replication?.certificates ?? process.probe.certificates ?? [])
      .filter(({ expiresAtMs }) => expiresAtMs - nowMs < renewalDays * dayMs)
      .map((certificate) => ({ process, certificate })),
  )
  const same = Map.groupBy(expiring, ({ certificate }) => JSON.stringify(certificate))
  return [...same.values()].map((holders): Found => {
    const { certificate } = holders[0]
    const about = holders.map(({ process }) => process)
    const names = about.map(({ name }) => name).join(', ')
    const advice = certificate.setting.endsWith('DATABASE_URL')
      ? `renew it on the machines of ${names}`
      : `renew it, then restart Agora on the machines of ${names}`
    return { kind: 'certificate', found: describeExpiry(certificate, nowMs), advice, about }
  })
}

function describeExpiry({ setting, subject, expiresAtMs }: CertificateExpiry, nowMs: number) {
  const when =
    expiresAtMs > nowMs
      ? `expires in ${formatAge(expiresAtMs - nowMs)}`
      : `expired ${formatAge(nowMs - expiresAtMs)} ago`
  return `the certificate ${subject} in ${setting} ${when} (${new Date(expiresAtMs).toISOString().slice(0, 10)})`
}

type Replica = { readonly process: ProcessStatus; readonly disk: DiskStatus }

/** The replicas of a machine share its data directory, and so its disk. */
function ofDisks(processes: readonly ProcessStatus[]): Found[] {
  const replicas = processes.flatMap((process): Replica[] => {
    const disk = process.replication?.disk
    return disk === undefined ? [] : [{ process, disk }]
  })
  const groups = Map.groupBy(replicas, ({ process }) => serviceOf(process))
  // A new member has no rows yet, but will get those of the others.
  const largest = (group: string, figure: keyof DiskStatus): number =>
    Math.max(...(groups.get(group) ?? []).map(({ disk }) => disk[figure]))
  const machines = groupByKnown(replicas, ({ process }) => parseHostPort(process.address)?.host)
  return [...machines].flatMap(([host, here]): Found[] => {
    const about = here.map(({ process }) => process)
    // Until then, its new tables take space that the old ones will give back.
    if (about.some(({ replication }) => replication?.stateTransfer?.kind === 'installing'))
      return []
    const freeBytes = Math.min(...here.map(({ disk }) => disk.freeBytes)) + sum(about.map(inFiles))
    const names = [...new Set(about.map(serviceOf))]
    const needs: [what: string, sizeBytes: number][] = [
      // It exports all groups at the same time.
      ['a backup', sum(names.map((group) => largest(group, 'exportBytes'))) + reserveBytes],
      ...names.map((group): [string, number] => [
        `a state transfer of ${group}`,
        largest(group, 'transferBytes'),
      ]),
    ]
    const short = needs.filter(([, sizeBytes]) => freeBytes < spaceMargin * sizeBytes)
    if (short.length === 0) return []
    const list = short.map(([what, sizeBytes]) => `${what} needs ${formatSize(sizeBytes)}`)
    const found = `the disk at ${host} has ${formatSize(freeBytes)} free; ${list.join(', ')}`
    const wantedBytes = spaceMargin * Math.max(...short.map(([, sizeBytes]) => sizeBytes))
    const more = formatSize(wantedBytes - freeBytes)
    const advice = `free or add at least ${more} there: docs/operating/monitoring.md#disk-space`
    return [{ kind: 'disk', found, advice, about }]
  })
}

/** The files of backups and transfers that are under way or recent. They go away by themselves. */
function inFiles({ replication }: ProcessStatus): number {
  const { stateExports = [], stateTransfer } = replication ?? {}
  const fetched =
    stateTransfer && 'receivedBytes' in stateTransfer ? stateTransfer.receivedBytes : 0
  return sum(stateExports.map(({ sizeBytes }) => sizeBytes)) + fetched
}

function sum(values: readonly number[]): number {
  return values.reduce((total, one) => total + one, 0)
}
