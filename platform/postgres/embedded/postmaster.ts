/**
 * Finds, starts and stops one PostgreSQL server. It finds the server by the cluster's
 * postmaster.pid, so it can also stop one that a killed process has left behind.
 */
import { spawn } from 'node:child_process'
import { lstat, open, readFile, rename, rm, stat } from 'node:fs/promises'
import { connect } from 'node:net'
import { join } from 'node:path'
import {
  approachTo,
  type ClusterLocation,
  findCluster,
  removeSocketDirectory,
  socketFile,
  workingDirectory,
} from './cluster-location.ts'
import type { Binaries } from './installation.ts'
import {
  asUser,
  commandLine,
  isAlive,
  isZombie,
  processIdentity,
  sendSignal,
  userOf,
  waitFor,
} from '../processes.ts'
import { alreadyRunning } from '../replica-lock.ts'

export type Postmaster = {
  readonly pid: number
  readonly socketDir: string
  /** As the server writes it: ready, starting, stopping, ... */
  readonly state: string
}

/** Undefined when the file is missing or incomplete. */
async function readPidFile({ cluster }: ClusterLocation): Promise<Postmaster | undefined> {
  const text = await readFile(join(cluster, 'postmaster.pid'), 'utf8').catch(() => '')
  const lines = text.split('\n')
  const pid = Number(lines[0])
  if (!Number.isInteger(pid) || pid <= 0) return undefined
  const socketDir = lines[4] === workingDirectory ? cluster : (lines[4] ?? '')
  // It may have been in /tmp, where another user can create one of the same name after a reboot.
  const isOwn = (await ownerOf(socketDir)) === (await ownerOf(cluster))
  return { pid, socketDir: isOwn ? socketDir : cluster, state: lines[7]?.trim() ?? '' }
}

const ownerOf = (path: string): Promise<number | undefined> =>
  lstat(path).then(
    ({ uid }) => uid,
    () => undefined,
  )

/** The server that runs on this cluster; undefined when there is none. */
export async function findPostmaster(location: ClusterLocation): Promise<Postmaster | undefined> {
  const found = await readPidFile(location)
  return found !== undefined && (await isPostmaster(found.pid, location)) ? found : undefined
}

/** The same for a replica's data directory, which need not have a cluster. */
export async function findPostmasterIn(dataDir: string): Promise<Postmaster | undefined> {
  const location = await findCluster(dataDir)
  return location && (await findPostmaster(location))
}

/**
 * The system may have reused the process id, even for a process of another user that imitates the
 * server. PostgreSQL runs as the owner of its cluster.
 */
async function isPostmaster(pid: number, { cluster }: ClusterLocation): Promise<boolean> {
  const line = (await commandLine(pid)) ?? ''
  const isServer = [`postgres -D ${cluster} -k `, `postgres -c ${labelOf(cluster)} -D `].some(
    (words) => line.includes(words),
  )
  return isServer && userOf(pid) === (await stat(cluster)).uid
}

/** A setting without effect. It shows the cluster of a server whose `-D` does not. */
const labelOf = (cluster: string): string => `agora.cluster=${cluster}`

/** Children of a killed server may hold its socket for a moment. */
const socketClosedWithinMs = 3_000

/**
 * Throws AlreadyRunning if a server that is not visible here uses the cluster. It runs in another
 * container: process ids differ there, but the socket in the shared directory works. PostgreSQL
 * itself would not notice, and two servers would destroy the data.
 */
export async function refuseHiddenServer(location: ClusterLocation): Promise<void> {
  const found = await readPidFile(location)
  if (found === undefined || (await isPostmaster(found.pid, location))) return
  // The other container may know the directory by another path.
  const sockets = [location.cluster, found.socketDir].map((folder) => join(folder, socketFile))
  const isClosed = async () => !(await Promise.all(sockets.map(accepts))).includes(true)
  if (await waitFor(isClosed, { timeoutMs: socketClosedWithinMs, pollMs: 200 })) return
  throw alreadyRunning(location.dataDir, 'a process in another container')
}

function accepts(socketPath: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(socketPath, () => {
      socket.destroy()
      resolve(true)
    })
    // EAGAIN: the server is there, but has no time.
    socket.once('error', (error: NodeJS.ErrnoException) => resolve(error.code === 'EAGAIN'))
  })
}

/** Whether the server was last started with these programs. */
export async function runsFrom({ cluster }: ClusterLocation, binaries: Binaries): Promise<boolean> {
  const options = await readFile(join(cluster, 'postmaster.opts'), 'utf8').catch(() => '')
  return options.startsWith(`${binaries.postgres} `)
}

/** If the parent was killed, too, the system's first process must collect the exit status. */
const reapedWithinMs = 5_000

/**
 * Removes the files of a server that was killed. PostgreSQL does that itself, unless a process
 * with the old id exists: another program, or the old server as a zombie.
 */
async function removeStaleFiles(location: ClusterLocation): Promise<void> {
  const stale = await readPidFile(location)
  // A server may have come up since the caller looked. Its files keep a second one from starting.
  if (stale === undefined || (await isPostmaster(stale.pid, location))) return
  const isReaped = await waitFor(() => !isZombie(stale.pid), { timeoutMs: reapedWithinMs })
  if (!isReaped || isAlive(stale.pid)) {
    const path = join(location.cluster, 'postmaster.pid')
    await rename(path, `${path}.stale`).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error
    })
    await rm(join(stale.socketDir, `${socketFile}.lock`), { force: true })
  }
  await removeSocketDirectory(location, stale.socketDir)
}

/** A server that is starting at this moment has written its lock files by then. */
const writtenWithinMs = 2_000

/**
 * A power cut or a kill can leave a lock file that PostgreSQL has created, but not yet written.
 * PostgreSQL refuses to start while such a file is there.
 */
async function removeIfBlank(lockFile: string): Promise<void> {
  const isSound = (): Promise<boolean> =>
    readFile(lockFile, 'utf8').then(
      (text) => /^-?[1-9]/.test(text),
      () => true,
    )
  if (!(await waitFor(isSound, { timeoutMs: writtenWithinMs }))) await rm(lockFile, { force: true })
}

/** The server's log. The supervisor keeps it short. */
export function postgresLogPath({ dataDir }: Pick<ClusterLocation, 'dataDir'>): string {
  return join(dataDir, 'postgres.log')
}

export class ServerDidNotStart extends Error {
  override readonly name = 'ServerDidNotStart'
}

const startTimeoutMs = 60_000

/** Starts a server, and waits until it accepts connections, after crash recovery if needed. */
export async function startPostmaster(
  location: ClusterLocation,
  binaries: Binaries,
  socketDir: string,
): Promise<Postmaster> {
  const { cluster, user } = location
  await refuseHiddenServer(location)
  await removeStaleFiles(location)
  const lockFiles = [join(cluster, 'postmaster.pid'), join(socketDir, `${socketFile}.lock`)]
  await Promise.all(lockFiles.map(removeIfBlank))
  const { cwd, path } = await approachTo(cluster, user)
  const label = path === cluster ? [] : ['-c', labelOf(cluster)]
  const args = [...label, '-D', path, '-k', socketDir === cluster ? path : socketDir]
  const log = await open(postgresLogPath(location), 'a', 0o600)
  const logStartBytes = (await log.stat()).size
  const child = spawn(binaries.postgres, args, {
    ...asUser(user),
    cwd,
    // In a process group of its own, so that Ctrl-C does not reach it. Agora stops it in order.
    detached: true,
    stdio: ['ignore', log.fd, log.fd],
  })
  let ended: string | undefined
  child.once('error', (error) => {
    ended = error.message
  })
  child.once('exit', (code, signal) => {
    ended ??= `exit ${code ?? signal}`
  })
  child.unref()
  await log.close()

  const isReady = async () => {
    const found = await readPidFile(location)
    return found?.pid === child.pid && found?.state === 'ready'
  }
  const isInTime = await waitFor(async () => ended !== undefined || (await isReady()), {
    timeoutMs: startTimeoutMs,
    pollMs: 15,
  })
  if (ended === undefined && isInTime && child.pid !== undefined) {
    return { pid: child.pid, socketDir, state: 'ready' }
  }
  const wholeLog = await readFile(postgresLogPath(location)).catch(() => Buffer.alloc(0))
  const logged = wholeLog.subarray(logStartBytes).toString('utf8').trim()
  const problem = ended ?? `not ready after ${startTimeoutMs / 1000} s`
  throw new ServerDidNotStart(`PostgreSQL in ${cluster} did not start (${problem}): ${logged}`)
}

/**
 * Stops a server, whichever process started it. First tries a fast shutdown, which needs no
 * recovery afterwards, then an immediate one, then SIGKILL.
 */
export async function stopPostmaster(
  location: ClusterLocation,
  { pid, socketDir }: Postmaster,
): Promise<void> {
  const identity = processIdentity(pid)
  const isServer = identity !== undefined && (await isPostmaster(pid, location))
  // Not by its command line: an ending process loses that before it has closed its files.
  const isGone = (): boolean => !isServer || processIdentity(pid) !== identity
  const steps = [
    { signal: 'SIGINT', timeoutMs: 20_000 },
    { signal: 'SIGQUIT', timeoutMs: 10_000 },
    { signal: 'SIGKILL', timeoutMs: 10_000 },
  ] as const
  for (const { signal, timeoutMs } of steps) {
    if (isGone()) break
    sendSignal(pid, signal)
    // In case the server is paused.
    sendSignal(pid, 'SIGCONT')
    if (await waitFor(isGone, { timeoutMs })) break
  }
  if (!isGone()) {
    throw new Error(`PostgreSQL in ${location.cluster} (process ${pid}) cannot be stopped`)
  }
  await removeSocketDirectory(location, socketDir)
}
