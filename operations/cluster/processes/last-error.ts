/** Finds in the log of a process on this machine why it has ended. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { jsonIn } from '../../../common/json.ts'

const tailMaxBytes = 64 * 1024
/** The level of fatal errors in pino's logs. */
const fatalLevel = 60
/** A process that fails at each start logs it again within the longest restart delay. */
const recentMs = 20_000
/** This is enough for an error with its stack trace. */
const plainLinesMax = 25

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

/**
 * The fatal error of the run whose log begins at `fromByte`. A process that fails before it has a
 * logger prints plain lines, which are then the cause. Empty if the log tells nothing.
 */
export function causeOfCrash(logPath: string, fromByte: number): string {
  const lines = readTail(logPath, fromByte).split('\n')
  const fatal = lines
    .map((line) => Object(jsonIn(line)))
    .findLast(({ level }) => level === fatalLevel)
  if (fatal === undefined) {
    const plain = lines.filter((line) => line.trim() !== '' && jsonIn(line) === undefined)
    // When its heap is full, Node.js prints this line in the middle of a long native stack trace.
    return (
      plain.find((line) => line.startsWith('FATAL ERROR: ')) ??
      plain.slice(-plainLinesMax).join('\n')
    )
  }
  const message = String(fatal.msg)
  // pino appends the cause of an error to its message, even if that already ends with it.
  const detail = String(fatal.err?.message ?? '').replace(/(: .+)\1$/, '$1')
  return message.includes(detail) ? message : `${message}: ${detail}`
}

function readTail(path: string, fromByte = 0): string {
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
    // A log that has become shorter was rotated.
    const newBytes = size < fromByte ? size : size - fromByte
    const tail = Buffer.alloc(Math.min(newBytes, tailMaxBytes))
    const read = readSync(file, tail, 0, tail.length, size - tail.length)
    return tail.toString('utf8', 0, read)
  } finally {
    closeSync(file)
  }
}
