/**
 * Recognizes failures that a full disk has caused. Depending on what PostgreSQL was writing, it
 * returns an error, closes all connections, or does not start.
 */
import { open, stat, statfs } from 'node:fs/promises'
import { dirname } from 'node:path'
import { DatabaseError } from 'pg'
import { ServerDidNotStart } from './embedded/postmaster.ts'

export class DiskFull extends Error {
  override readonly name = 'DiskFull'
}

/** Where to look for the cause of a failure. */
export type DiskWatch = {
  /** The cluster; undefined when DATABASE_URL names the server. */
  readonly directory: string | undefined
  /** The server's log. Its first `sizeBytes` are about earlier failures. */
  readonly log: { readonly path: string; readonly sizeBytes: number } | undefined
}

/**
 * The size of a segment of the write-ahead log. With less free space, PostgreSQL cannot create the
 * next one.
 */
const segmentBytes = 4 * 1024 * 1024
/** Enough for an existing cluster to recover, and to accept writes for a while. */
export const startMinBytes = 4 * segmentBytes
/** Twice the size of a new cluster. */
export const createMinBytes = 16 * segmentBytes

export async function watchDisk(cluster: string, logPath: string): Promise<DiskWatch> {
  const sizeBytes = await stat(logPath).then(
    ({ size }) => size,
    () => 0,
  )
  return { directory: cluster, log: { path: logPath, sizeBytes } }
}

/** Throws DiskFull when less than `minBytes` are free. */
export async function requireSpace(directory: string, minBytes: number): Promise<void> {
  const free = await freeBytes(directory)
  if (free >= minBytes) return
  const needed = `PostgreSQL needs at least ${inUnits(minBytes)} to start`
  throw new DiskFull(fullMessage(directory, free, needed))
}

/** Returns a DiskFull with `error` as its cause if a full disk caused it, otherwise `error`. */
export async function explainFailure(error: unknown, watch: DiskWatch): Promise<unknown> {
  if (error instanceof DiskFull) return error
  const chain = causesOf(error)
  const report = chain.findLast(reportsFullDisk)
  const { directory, log } = watch
  if (directory === undefined) {
    if (report === undefined) return error
    const message = `The disk of the database server is full: ${diskFullLine(report.message)}`
    return new DiskFull(message, { cause: error })
  }
  const free = await freeBytes(directory)
  if (report !== undefined) {
    return new DiskFull(fullMessage(directory, free, diskFullLine(report.message)), {
      cause: error,
    })
  }
  // The server ended without an answer. Its log may be on the full disk, too.
  if (!chain.some(isLost)) return error
  const logged = log === undefined ? '' : await writtenSince(log)
  const isFull = fullText.test(logged)
  if (!isFull && free >= segmentBytes) return error
  const reason = isFull ? diskFullLine(logged) : 'PostgreSQL has ended without a message'
  return new DiskFull(fullMessage(directory, free, reason), { cause: error })
}

/** What users other than root can still write. `directory` need not exist yet. */
export async function freeBytes(directory: string): Promise<number> {
  try {
    const { bavail, bsize } = await statfs(directory)
    return bavail * bsize
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    return freeBytes(dirname(directory))
  }
}

function fullMessage(directory: string, free: number, reason: string): string {
  return (
    `The disk is full: ${inUnits(free)} free in ${directory} (${reason}). ` +
    'Make room there. The replica then starts again by itself, with all acknowledged writes.'
  )
}

function inUnits(sizeBytes: number): string {
  const kB = Math.floor(sizeBytes / 1024)
  return kB < 10 * 1024 ? `${kB} kB` : `${Math.floor(kB / 1024)} MB`
}

function causesOf(error: unknown): Error[] {
  const chain: Error[] = []
  for (let at = error; at instanceof Error && chain.length < 10; at = at.cause) chain.push(at)
  return chain
}

const fullText = /No space left on device|Disk quota exceeded/
/** SQLSTATE disk_full. */
const diskFull = '53100'

function reportsFullDisk(error: Error): boolean {
  const code = 'code' in error ? error.code : undefined
  return code === diskFull || code === 'ENOSPC' || code === 'EDQUOT' || fullText.test(error.message)
}

/** The connection or the server has ended: SQLSTATE class 08 or 57P, or an error of the socket. */
function isLost(error: Error): boolean {
  if (error instanceof DatabaseError) return /^(08|57P)/.test(error.code ?? '')
  const code = 'code' in error ? error.code : undefined
  if (code === 'EPIPE' || code === 'ECONNRESET' || code === 'ECONNREFUSED') return true
  if (error instanceof ServerDidNotStart) return true
  return code === 'ENOENT' || /connection/i.test(error.message)
}

/** The last line about a full disk, without the prefix of the server's log. */
function diskFullLine(text: string): string {
  const lines = text.split('\n')
  const line = lines.findLast((one) => fullText.test(one)) ?? lines[0] ?? ''
  return line.replace(/^.*?\b(?:ERROR|FATAL|PANIC|LOG): +/, '').trim()
}

const tailMaxBytes = 64 * 1024

/** What the server has logged since watchDisk(), or the end of it. */
async function writtenSince(log: {
  readonly path: string
  readonly sizeBytes: number
}): Promise<string> {
  await using handle = await open(log.path, 'r').catch(() => undefined)
  if (handle === undefined) return ''
  const { size } = await handle.stat()
  const from = Math.max(size < log.sizeBytes ? 0 : log.sizeBytes, size - tailMaxBytes)
  const tail = Buffer.alloc(Math.max(0, size - from))
  await handle.read(tail, 0, tail.length, from)
  return tail.toString('utf8')
}
