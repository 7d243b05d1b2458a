/**
 * The log of a process: JSON lines on stderr. Fields with the names below are removed as secrets;
 * a secret under another name must not be logged. Lines about a request are written through
 * request-log.ts.
 */
import process from 'node:process'
import { type DestinationStream, destination, type Logger, pino, stdTimeFunctions } from 'pino'
import { escapeHidden } from '../../common/unicode.ts'
import { hideSecrets } from '../secrets/hide.ts'

export type { Logger }

export const logLevels = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'] as const
export type LogLevel = (typeof logLevels)[number]

const secretNames = [
  'password',
  'currentPassword',
  'newPassword',
  'passwordHash',
  'checkedHash',
  'token',
  'totpSecret',
  'totpCode',
  'setupCode',
  'authorization',
  'card',
  'securityCode',
  'secret',
  'clusterSecret',
  'apiKey',
  'databaseUrl',
]

const unwrittenMaxBytes = 1024 * 1024

export type LoggerOptions = {
  /** The name of the process: `customers-2`, `seller-0`. */
  readonly name: string
  readonly level: LogLevel
  /** Default: stderr. */
  readonly stream?: DestinationStream
}

export function createLogger({ name, level, stream }: LoggerOptions): Logger {
  return pino(
    {
      name,
      level,
      base: { name, pid: process.pid },
      timestamp: stdTimeFunctions.isoTime,
      redact: {
        paths: secretNames.flatMap((secret) => [secret, `*.${secret}`, `*.*.${secret}`]),
        censor: '[secret]',
      },
      // People read logs in terminals, which a name or a message from elsewhere must not control.
      hooks: { streamWrite: (line) => `${escapeHidden(hideSecrets(line.trimEnd()))}\n` },
    },
    stream ?? logFile(2),
  )
}

/**
 * Writes to a path or a file descriptor. A full disk does not end the process: the lines are kept,
 * up to a limit, and written once there is room.
 */
export function logFile(dest: string | number): ReturnType<typeof destination> {
  // Synchronous, because the last line before a crash matters most.
  const file = destination({ dest, sync: true, maxLength: unwrittenMaxBytes })
  file.on('error', () => undefined)
  return file
}
