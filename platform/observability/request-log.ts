/**
 * The log for code that handles requests. It can only write lines with the id of a request, so
 * that none is missing. Code that works without a request uses the Logger of log.ts.
 */
import { randomUUID } from 'node:crypto'
import type { Logger, LogLevel } from './log.ts'
import { Warnings } from './warnings.ts'

export type RequestLog = {
  /** Creates a logger, so call it only when there is something to log. */
  of(requestId: string): Pick<Logger, 'debug' | 'info' | 'warn' | 'error'>
  /** Whether the log includes lines of this level. */
  writes(level: LogLevel): boolean
  /** For what clients can cause as often as they like. Pass the `requestId`. */
  readonly warnings: Warnings
}

export function createRequestLog(logger: Logger): RequestLog {
  return {
    of: (requestId) => logger.child({ requestId }),
    writes: (level) => logger.isLevelEnabled(level),
    warnings: new Warnings(logger),
  }
}

/** For a request without an id, and for work that a process starts itself. */
export function newRequestId(): string {
  return randomUUID()
}
