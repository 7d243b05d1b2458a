/** Ends a process: in order after SIGTERM or SIGINT, and at once after a bug. */
import process from 'node:process'
import type { Logger } from 'pino'
import { endTraces } from './observability/traces.ts'

export type ShutdownOptions = {
  /** After this time the process exits anyway, with code 1. */
  readonly timeoutMs?: number
  /** For tests. Default: this process. */
  readonly target?: ShutdownTarget
}

export type ShutdownTarget = {
  on(event: string, listener: (argument: unknown) => void): unknown
  exit(code: number): void
}

const EXIT_BUG = 70

/**
 * Calls `stop` on the first SIGTERM or SIGINT. Exits with code 0 when `stop` resolves in time, and
 * with code 1 otherwise. A second signal ends the process at once. An uncaught exception is logged
 * and ends the process with code 70. The supervisor then starts a new process, without the broken
 * state.
 */
export function onShutdown(
  stop: () => Promise<void>,
  logger: Logger,
  { timeoutMs = 10_000, target = process }: ShutdownOptions = {},
): void {
  let stopping = false

  const shutDown = (signal: unknown): void => {
    if (stopping) {
      logger.warn({ signal }, 'a second signal: stopping at once')
      target.exit(1)
      return
    }
    stopping = true
    logger.info({ signal }, 'stopping')
    setTimeout(() => {
      logger.error({ timeoutMs }, 'stopping takes too long: giving up')
      target.exit(1)
    }, timeoutMs).unref()
    const stopped = stop().then(endTraces)
    stopped.then(
      () => {
        logger.info('stopped')
        target.exit(0)
      },
      (error: unknown) => {
        logger.error({ err: error }, 'stopping failed')
        target.exit(1)
      },
    )
  }

  target.on('SIGTERM', shutDown)
  target.on('SIGINT', shutDown)
  const crash = (error: unknown): void => {
    logger.fatal({ err: error }, 'an unexpected error: this process stops')
    target.exit(EXIT_BUG)
  }
  target.on('uncaughtException', crash)
  target.on('unhandledRejection', crash)
}
