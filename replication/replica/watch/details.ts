/**
 * What the warnings of `./agora status` and the alerts need to know from a replica: its disk, its
 * certificates, and the last backup. Nothing is read until somebody asks.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Pool } from 'pg'
import type { Member } from '../../../common/host-port.ts'
import type { BucketStatus } from '../../../platform/s3/check.ts'
import {
  type CertificateExpiry,
  type CertificateFiles,
  watchCertificates,
} from '../../../platform/observability/certificates.ts'
import { addGauge, type Metrics } from '../../../platform/observability/metrics.ts'
import { freeBytes } from '../../../platform/postgres/disk-space.ts'
import { readUrl } from '../../../platform/postgres/external/parameters.ts'
import type { ReadSource } from '../../../platform/postgres/tables/committed-rows.ts'
import { estimateStateSize, transferBytes } from '../../transfer/state-size.ts'

export type DiskStatus = {
  readonly freeBytes: number
  /** About the size of the files from which a backup or another member gets the state. */
  readonly exportBytes: number
  /** What must be free to take over another member's state. 0 if there is no other member. */
  readonly transferBytes: number
}

/** In group time, Unix ms. */
export type BackupStatus = {
  /** When the last backup was complete. */
  readonly lastAtMs: number | null
  readonly firstAccountAtMs: number | null
}

/** Each is left out if it does not apply to this replica, or if its database has never answered. */
export type StatusDetails = {
  readonly disk?: DiskStatus
  readonly backup?: BackupStatus
  readonly certificates?: readonly CertificateExpiry[]
  /** Of the pictures. A products replica adds it. */
  readonly bucket?: BucketStatus
}

export type ReadBackupStatus = (pool: Pick<Pool, 'query'>) => Promise<BackupStatus>

export type DetailsOptions = {
  readonly self: Member
  /** Those that the group has now. */
  readonly members: () => readonly Member[]
  /** Of the database, if it is on this machine. */
  readonly directory: string | undefined
  /** If this replica connects to it. */
  readonly databaseUrl: string | undefined
  readonly readBackupStatus: ReadBackupStatus | undefined
  readonly reads: Pick<ReadSource, 'pool'>
  readonly groupTimeMs: () => number
  readonly metrics: Metrics
}

const sizeKeepMs = 5 * 60_000
/** Well below the 2 s for which `./agora status` waits. */
export const detailsWaitMaxMs = 700

/** Adds the gauges, and returns how to get the same for the status. That never rejects. */
export function watchDetails(options: DetailsOptions): () => Promise<StatusDetails> {
  const { self, members, directory, readBackupStatus, reads, groupTimeMs, metrics } = options
  const certificates = watchCertificates(metrics, { reloaded: databaseFiles(options.databaseUrl) })
  const size = latest(() => estimateStateSize(reads.pool), sizeKeepMs)
  const free = directory === undefined ? undefined : latest(() => freeBytes(directory), 0)
  const backup = readBackupStatus && latest(() => readBackupStatus(reads.pool), 0)

  const disk = async (): Promise<DiskStatus | undefined> => {
    if (free === undefined) return undefined
    const [state, freeBytes] = await Promise.all([size(), free()])
    if (state === undefined || freeBytes === undefined) return undefined
    const others = members().filter(({ id }) => id !== self.id)
    const hasSourceNearby = others.some(({ host }) => host === self.host)
    const needed = others.length === 0 ? 0 : transferBytes(state, { hasSourceNearby })
    return { freeBytes, exportBytes: state.exportBytes, transferBytes: needed }
  }

  const gauge = (suffix: string, help: string, read: () => Promise<number | undefined>) =>
    addGauge(metrics, `agora_replica_${suffix}`, help, read)
  if (free !== undefined) {
    gauge('export_bytes', 'Estimated size of an export', async () => (await disk())?.exportBytes)
    gauge(
      'transfer_bytes',
      'Free bytes that a state transfer needs',
      async () => (await disk())?.transferBytes,
    )
  }
  if (backup !== undefined) {
    gauge('backup_age_seconds', 'Since the last backup, or else the first account', async () => {
      const status = await backup()
      return status && backupAgeMs(status, groupTimeMs()) / 1_000
    })
  }
  return async () => {
    const [ofDisk, ofBackup] = await Promise.all([disk(), backup?.()])
    return {
      ...(ofDisk && { disk: ofDisk }),
      ...(ofBackup && { backup: ofBackup }),
      certificates: certificates(),
    }
  }
}

/** For how long the marketplace has had data that is in no backup. */
export function backupAgeMs({ lastAtMs, firstAccountAtMs }: BackupStatus, nowMs: number): number {
  return firstAccountAtMs === null ? 0 : Math.max(0, nowMs - (lastAtMs ?? firstAccountAtMs))
}

function databaseFiles(databaseUrl: string | undefined): CertificateFiles {
  if (databaseUrl === undefined) return {}
  const { encryption, values } = readUrl(databaseUrl)
  if (encryption === 'off') return {}
  const { sslrootcert, sslcert, sslcertmode } = values
  return {
    'sslrootcert of DATABASE_URL': sslrootcert === 'system' ? undefined : sslrootcert,
    'sslcert of DATABASE_URL': sslcertmode === 'disable' ? undefined : sslcert,
  }
}

/**
 * Reads again if the value is older than `keepMs`. If that fails or takes long, the former value
 * counts, because a replica must tell its status even while its disk hangs.
 */
function latest<T>(read: () => Promise<T>, keepMs: number): () => Promise<T | undefined> {
  let value: T | undefined
  let keptUntilMs = 0
  let reading: Promise<unknown> | undefined
  const readAgain = async (): Promise<void> => {
    value = await read()
    keptUntilMs = performance.now() + keepMs
  }
  return async () => {
    if (reading === undefined && performance.now() >= keptUntilMs) {
      const ended = readAgain()
        .catch(() => undefined)
        .finally(() => {
          reading = undefined
        })
      reading = Promise.race([ended, sleep(detailsWaitMaxMs, undefined, { ref: false })])
    }
    await reading
    return value
  }
}
