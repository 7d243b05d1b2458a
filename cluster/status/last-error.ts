/** Why a process on this machine has ended: the last line with level "fatal" in its log. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { jsonIn } from '../../common/json.ts'

const tailMaxBytes = 64 * 1024
/** The level of fatal errors in pino's logs. */
const fatalLevel = 60
/** A process that fails at each start logs it again within the longest restart delay. */
const recentMs = 20_000

/** Undefined if there is none, or if it is old. */
export function lastFatalError(logPath: string, nowUnixMs: number): string | undefined {
  for (const line of readTail(logPath).split('\n').reverse()) {
    // Other programs write to the log, too.
    const { level, time, msg }: Record<string, unknown> = Object(jsonIn(line))
    if (level === fatalLevel && typeof time === 'string' && typeof msg === 'string') {
      return nowUnixMs - Date.parse(time) <= recentMs
        ? msg.split('\n').slice(0, 2).join(' ')
        : undefined
    }
  }
  return undefined
}

function readTail(path: string): string {
  let file: number
  try {
    file = openSync(path, 'r')
  } catch (error) {
    // The process runs on another machine, or was never started.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return ''
    throw error
  }
  try {
    const { size } = fstatSync(file)
    const tail = Buffer.alloc(Math.min(size, tailMaxBytes))
    const read = readSync(file, tail, 0, tail.length, size - tail.length)
    return tail.toString('utf8', 0, read)
  } finally {
    closeSync(file)
  }
}
