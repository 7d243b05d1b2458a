/** Warns before a replica's disk is full, and shows in the metrics how much is free. */
import type { Logger } from '../../../platform/observability/log.ts'
import { addGauge, type Metrics } from '../../../platform/observability/metrics.ts'
import { freeBytes } from '../../../platform/postgres/disk-space.ts'
import type { Clock } from '../../ports.ts'

const pollMs = 15_000
/** PostgreSQL's write-ahead log may take this much. */
const lowBytes = 256 * 1024 * 1024
const bytesPerMb = 1024 * 1024

export type DiskWatchOptions = {
  /** Undefined: the database is on another machine, and nothing is watched. */
  readonly directory: string | undefined
  readonly clock: Clock
  readonly logger: Logger
  readonly metrics: Metrics
}

export function watchDiskSpace(options: DiskWatchOptions): { stop(): void } {
  const { directory, clock, logger, metrics } = options
  if (directory === undefined) return { stop: () => undefined }
  let isLow = false

  const poll = async (): Promise<void> => {
    try {
      const free = await freeBytes(directory)
      if (free < lowBytes === isLow) return
      isLow = free < lowBytes
      const freeMb = Math.floor(free / bytesPerMb)
      if (isLow) logger.warn({ freeMb, directory }, 'the disk is almost full: free some space')
      else logger.info({ freeMb, directory }, 'the disk has enough free space again')
    } catch (error) {
      logger.warn({ err: error, directory }, 'cannot find out how much of the disk is free')
    }
  }

  const help = 'Free bytes on the disk of the database'
  addGauge(metrics, 'agora_replica_disk_free_bytes', help, () => freeBytes(directory))
  void poll()
  const timer = clock.every(pollMs, () => void poll())
  return { stop: () => timer.cancel() }
}
