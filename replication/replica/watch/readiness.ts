/** Tells clients when this replica is ready, and logs when it accepts writes. */
import { AppError } from '../../../common/errors.ts'
import type { Logger } from '../../../platform/observability/log.ts'
import type { RpcServer } from '../../../platform/rpc/server.ts'
import type { Clock } from '../../ports.ts'
import type { ReplicatedLog } from '../../replicated-log.ts'
import type { DatabaseWatch } from './database-watch.ts'
import { notMemberReason } from '../status.ts'

type Log = Pick<ReplicatedLog<never, never>, 'barrier' | 'status'>

const barrierTimeoutMs = 2_000
const pollMs = 50
const watchEveryMs = 1_000
/** In polls: after 5 s, then every minute. */
const firstReminderPolls = 5
const laterReminderPolls = 60

/**
 * Sets the health service to SERVING once a first barrier has passed and the group has a time: then
 * this replica has caught up with everything that was acknowledged before it started. If the
 * replica stops being a member of its group, halts, or its database hangs, it stops serving. It
 * starts over when that has ended.
 */
export function serveWhenReady(options: {
  readonly log: Log
  readonly groupTimeMs: () => number
  /** Whether the service has loaded what it needs. */
  readonly isPrepared?: () => boolean
  readonly databaseWatch: Pick<DatabaseWatch, 'problem'>
  readonly server: Pick<RpcServer, 'setServing'>
  readonly clock: Clock
  readonly logger: Logger
}): { readonly serving: Promise<void>; stop(): void } {
  const { log, groupTimeMs, databaseWatch, server, clock, logger } = options
  let isWaiting = false
  let isCaughtUp = false
  let isStopped = false
  let announce: () => void = () => undefined
  const serving = new Promise<void>((resolve) => {
    announce = resolve
  })

  const poll = async (): Promise<void> => {
    if (isWaiting || databaseWatch.problem() !== undefined) return
    isWaiting = true
    if (!isCaughtUp) isCaughtUp = await passesBarrier(log, clock, logger)
    isWaiting = false
    if (isStopped || !isCaughtUp || groupTimeMs() === 0 || options.isPrepared?.() === false) return
    timer.cancel()
    timer = clock.every(watchEveryMs, watchService)
    server.setServing(true)
    logger.info({ appliedIndex: log.status().appliedIndex }, 'this replica is serving')
    announce()
  }
  const watchService = (): void => {
    const status = log.status()
    const problem = notMemberReason(status) ?? status.halt ?? databaseWatch.problem()
    if (problem === undefined) return
    timer.cancel()
    isCaughtUp = false
    server.setServing(false)
    timer = clock.every(pollMs, () => void poll())
  }
  let timer = clock.every(pollMs, () => void poll())
  const stop = (): void => {
    isStopped = true
    timer.cancel()
  }
  return { serving, stop }
}

async function passesBarrier(log: Log, clock: Clock, logger: Logger): Promise<boolean> {
  try {
    await log.barrier({ atUnixMs: clock.nowUnixMs() + barrierTimeoutMs })
    return true
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    logger.debug({ err: error }, 'this replica has not caught up yet')
    return false
  }
}

/**
 * Logs when this replica begins or stops accepting writes, and why. While it refuses them, it logs
 * the current reason from time to time. The first reason is often only that the replica has just
 * started and has heard from nobody. The real one shows later.
 */
export function watchWritable(log: Log, clock: Clock, logger: Logger): { stop(): void } {
  let writable: boolean | undefined
  let notMember: string | undefined
  let pollsUntilReminder = 0
  const timer = clock.every(watchEveryMs, () => {
    const status = log.status()
    const reason = notMemberReason(status)
    if (status.writable === writable && reason === notMember) {
      pollsUntilReminder -= 1
      if (writable || reason !== undefined || pollsUntilReminder > 0) return
      pollsUntilReminder = laterReminderPolls
      logger.warn({ reason: status.reason }, 'this replica still refuses writes')
      return
    }
    writable = status.writable
    notMember = reason
    pollsUntilReminder = firstReminderPolls
    if (notMember !== undefined) {
      logger.warn({ reason: notMember }, 'this replica is not a member of its group')
    } else if (writable) logger.info('this replica accepts writes')
    else logger.warn({ reason: status.reason }, 'this replica refuses writes')
  })
  return { stop: () => timer.cancel() }
}
