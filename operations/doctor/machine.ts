/** Checks the machine: Node.js, memory, limits and installed programs. */
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { availableParallelism, freemem } from 'node:os'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { messageOf } from '../../common/errors.ts'
import { ensureBinaries } from '../../platform/postgres/embedded/installation.ts'
import { chooseServerUser } from '../../platform/postgres/embedded/server-user.ts'
import { socketBufferBytes } from '../../replication/transport/udp/sockets.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const mebibyte = 2 ** 20
/**
 * Resident memory of a process, and of the PostgreSQL of a replica, some minutes after the start.
 */
const processBytes = 110 * mebibyte
const databaseBytes = 50 * mebibyte
/** For the connections of a REST server (CONNECTIONS_MAX), with some reserve. */
const openFilesMin = 11_000

/** What is to run on this machine. */
export type Load = { readonly processes: number; readonly databases: number }

export async function checkMachine(load: Load): Promise<Finding[]> {
  return [
    ok('Node.js', `${process.versions.node}, ${availableParallelism()} processors`),
    checkMemory(await availableBytes(), load),
    ...checkOpenFiles(await openFilesLimit()),
    ...(load.databases === 0 ? [] : [await checkPostgres()]),
    ...checkReceiveBuffers(await readNumber('/proc/sys/net/core/rmem_max')),
    await checkTmux(),
  ]
}

export function checkMemory(freeBytes: number, { processes, databases }: Load): Finding {
  const neededBytes = processes * processBytes + databases * databaseBytes
  const found = `${formatMiB(freeBytes)} available, ${formatMiB(neededBytes)} needed here`
  const advice =
    'start fewer servers here (./agora up --sellers 1 --buyers 1), or use more machines'
  return freeBytes >= neededBytes ? ok('memory', found) : warning('memory', found, advice)
}

function formatMiB(bytes: number): string {
  return `${Math.round(bytes / mebibyte).toLocaleString('en')} MiB`
}

/** What can be used without swapping. */
async function availableBytes(): Promise<number> {
  const text = await readFile('/proc/meminfo', 'utf8').catch(() => '')
  const kibibytes = /^MemAvailable:\s+(\d+) kB/m.exec(text)?.[1]
  return kibibytes === undefined ? freemem() : Number(kibibytes) * 1_024
}

/** Nothing to check if the system does not report the limit. */
export function checkOpenFiles(limit: number | undefined): Finding[] {
  if (limit === undefined) return []
  const found = `up to ${limit.toLocaleString('en')} for each process`
  if (limit >= openFilesMin) return [ok('open files', found)]
  return [warning('open files', found, `raise the limit: ulimit -n ${openFilesMin}`)]
}

async function openFilesLimit(): Promise<number | undefined> {
  const text = await readFile('/proc/self/limits', 'utf8').catch(() => '')
  const limit = /^Max open files\s+(\d+|unlimited)/m.exec(text)?.[1]
  if (limit === undefined) return undefined
  return limit === 'unlimited' ? Number.MAX_SAFE_INTEGER : Number(limit)
}

async function checkPostgres(): Promise<Finding> {
  try {
    const { version, postgres } = await ensureBinaries(await chooseServerUser())
    return ok('PostgreSQL', `${version}, in ${dirname(postgres)}`)
  } catch (problem) {
    const advice = 'run npm install, install PostgreSQL 17, or set DATABASE_URL for each replica'
    return error('PostgreSQL', messageOf(problem), advice)
  }
}

/** Datagrams wait in this buffer while a member is busy. Those that do not fit are sent again. */
export function checkReceiveBuffers(maxBytes: number | undefined): Finding[] {
  if (maxBytes === undefined) return []
  const found = `receive buffers of up to ${maxBytes.toLocaleString('en')} bytes`
  if (maxBytes >= socketBufferBytes) return [ok('datagrams', found)]
  const advice = `for heavy load: sysctl -w net.core.rmem_max=${socketBufferBytes}`
  return [warning('datagrams', found, advice)]
}

async function readNumber(path: string): Promise<number | undefined> {
  const text = await readFile(path, 'utf8').catch(() => '')
  return /^\d+$/.test(text.trim()) ? Number(text) : undefined
}

async function checkTmux(): Promise<Finding> {
  try {
    const { stdout } = await promisify(execFile)('tmux', ['-V'])
    return ok('tmux', stdout.trim())
  } catch {
    return warning(
      'tmux',
      'not installed',
      'install it to use ./agora start-clients; nothing else needs it',
    )
  }
}
