/**
 * The embedded PostgreSQL server of one data directory. Creates the cluster if it is missing,
 * adopts a server that a killed process has left behind, and stops servers and deletes their data.
 */
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import pg from 'pg'
import {
  abandonedClusters,
  approachTo,
  adoptMovedClusters,
  type ClusterLocation,
  createDataDirectory,
  findCluster,
  hasOtherOwner,
  originalOf,
  outsideClusters,
  planCluster,
  removeOutsideCluster,
  removeSocketDirectory,
  repairAccess,
  socketDirectory,
  workingDirectory,
} from './cluster-location.ts'
import { applicationName, clientConfig } from '../connections.ts'
import { createMinBytes, requireSpace, startMinBytes } from '../disk-space.ts'
import {
  type Binaries,
  ensureBinaries,
  ensureTemplate,
  exists,
  renameUnlessTaken,
} from './installation.ts'
import {
  findPostmaster,
  type Postmaster,
  refuseHiddenServer,
  runsFrom,
  ServerDidNotStart,
  startPostmaster,
  stopPostmaster,
} from './postmaster.ts'
import { giveTo, processIdentity, runAs, waitFor } from '../processes.ts'
import { AlreadyRunning, alreadyRunning } from '../replica-lock.ts'
import { chooseServerUser } from './server-user.ts'
import { hasSettings, postgresqlConf, writeSettings } from './settings.ts'
import { inTurn } from './turns.ts'

export type EmbeddedServer = {
  readonly location: ClusterLocation
  readonly postmaster: Postmaster
  /** The server was already running. */
  readonly adopted: boolean
}

type EmbeddedOptions = {
  readonly dataDir: string
  readonly runtimeName: string
  readonly maxConnections: number
}

/**
 * Starts or adopts the server, lets `takeLock` take the replica lock in it, and records this process
 * as its owner. No other process that starts sees anything in between.
 */
export async function startEmbedded<Lock>(
  options: EmbeddedOptions,
  takeLock: (server: EmbeddedServer) => Promise<Lock>,
): Promise<{ readonly server: EmbeddedServer; readonly lock: Lock }> {
  const { dataDir } = options
  if ((await findCluster(dataDir)) === undefined) await createDataDirectory(dataDir)
  return await inTurn(dataDir, async () => {
    const server = await startOrAdopt(options)
    try {
      const lock = await takeLock(server)
      await writeOwner(server.location)
      return { server, lock }
    } catch (error) {
      // If another process is already running, it uses this server.
      if (!(error instanceof AlreadyRunning)) await stopEmbedded(server)
      throw error
    }
  })
}

async function startOrAdopt(options: EmbeddedOptions): Promise<EmbeddedServer> {
  const { dataDir, runtimeName, maxConnections } = options
  await adoptMovedClusters(dataDir)
  for (const { dataDir: deleted, cluster } of await abandonedClusters()) {
    await removeOutside(deleted, cluster)
  }
  const existing = await findExisting(dataDir)
  const planned = existing ?? (await planCluster(dataDir))
  const binaries = await ensureBinaries(planned.user)
  const location = existing ?? (await createCluster(dataDir, planned, binaries))
  await requireSameVersion(location, binaries)
  const conf = postgresqlConf({ maxConnections })
  const running = await adopt(location, binaries, conf, runtimeName)
  if (running !== undefined) return { location, postmaster: running, adopted: true }

  await writeSettings(location, conf)
  const socketDir = await socketDirectory(location, runtimeName)
  try {
    const postmaster = await startAfterOrphans(location, binaries, socketDir)
    return { location, postmaster, adopted: false }
  } catch (error) {
    await removeSocketDirectory(location, socketDir)
    // A process that was killed in its turn may have started a server that shows only now.
    const other = error instanceof ServerDidNotStart && (await waitForOther(location))
    if (other) return { location, postmaster: other, adopted: true }
    throw error
  }
}

async function findExisting(dataDir: string): Promise<ClusterLocation | undefined> {
  // Releases up to 0.4.0 give a cluster this name while they copy it out of the data directory.
  const aside = join(resolve(dataDir), 'postgres.unreachable')
  if ((await findCluster(dataDir)) === undefined && (await exists(aside))) {
    await rename(aside, join(resolve(dataDir), 'postgres'))
  }
  const location = await findCluster(dataDir)
  if (location === undefined) {
    await requireSpace(resolve(dataDir), createMinBytes)
    return undefined
  }
  const { entry, cluster } = location
  const original = await originalOf(location)
  if (original !== undefined) {
    throw new Error(
      `${entry} is only a link to the data of ${original}. Copy what links lead to, too: cp -rL`,
    )
  }
  // A link may lead anywhere, and what follows gives all files to the server's user.
  if (!(await exists(join(cluster, 'PG_VERSION')))) {
    throw new Error(`${cluster} is no database of PostgreSQL. It has no file PG_VERSION.`)
  }
  await requireSpace(cluster, startMinBytes)
  if (await hasOtherOwner(location)) {
    // An older version may have left its server running, as another user.
    await refuseIfOwned(location)
    await stopServer(location)
  }
  await repairAccess(location)
  await rm(aside, { recursive: true, force: true })
  return location
}

/** If several processes create the cluster at the same time, all of them use the first one. */
async function createCluster(
  dataDir: string,
  planned: ClusterLocation,
  binaries: Binaries,
): Promise<ClusterLocation> {
  const { cluster, user } = planned
  const source = await ensureTemplate(user, binaries)
  const temporary = `${cluster}.new-${randomBytes(6).toString('hex')}`
  try {
    // cp shares blocks if the file system can, and copies many small files faster than Node.
    await promisify(execFile)('cp', ['-R', '-p', source, temporary])
    await giveTo(user, temporary)
    const { cwd, path } = await approachTo(temporary, user)
    await runAs(user, binaries.initdb, ['--sync-only', '-D', path], cwd)
    await renameUnlessTaken(temporary, cluster)
    // The new names are durable once their directories are synced.
    for (const directory of [cluster, planned.dataDir].map(dirname)) {
      const handle = await open(directory, 'r')
      await handle.sync().finally(() => handle.close())
    }
  } finally {
    await rm(temporary, { recursive: true, force: true })
  }
  const location = await findCluster(dataDir)
  if (location === undefined) throw new Error(`the cluster in ${dataDir} has disappeared`)
  return location
}

async function requireSameVersion({ cluster }: ClusterLocation, binaries: Binaries): Promise<void> {
  const version = await readFile(join(cluster, 'PG_VERSION'), 'utf8').catch(() => '(unknown)')
  const major = binaries.version.split('.')[0]
  if (version.trim() === major) return
  throw new Error(
    `${cluster} was created by PostgreSQL ${version.trim()}, but this is PostgreSQL ${major}. ` +
      'Dump it with the old version and restore it, or start with an empty DATA_DIR.',
  )
}

/** Returns the running server if it can be used. Otherwise stops it. */
async function adopt(
  location: ClusterLocation,
  binaries: Binaries,
  conf: string,
  runtimeName: string,
): Promise<Postmaster | undefined> {
  if ((await findPostmaster(location)) === undefined) return undefined
  if ((await hasSettings(location, conf)) && (await runsFrom(location, binaries))) {
    const ready = await waitUntilReady(location)
    if (ready !== undefined && (await answers(location, ready, runtimeName))) return ready
  }
  // Do not stop a server that another running process uses.
  await refuseIfOwned(location)
  await stopServer(location)
  return undefined
}

const recoveryTimeoutMs = 60_000

/** Waits while the server starts or stops. Undefined when there is none in the end. */
async function waitUntilReady(location: ClusterLocation): Promise<Postmaster | undefined> {
  let found: Postmaster | undefined
  const isDecided = async () => {
    found = await findPostmaster(location)
    return found === undefined || found.state === 'ready'
  }
  await waitFor(isDecided, { timeoutMs: recoveryTimeoutMs })
  return found?.state === 'ready' ? found : undefined
}

async function answers(
  { cluster }: ClusterLocation,
  { socketDir }: Postmaster,
  runtimeName: string,
): Promise<boolean> {
  const config = clientConfig({ kind: 'socket', socketDir }, applicationName(runtimeName, 'probe'))
  const client = new pg.Client({ ...config, connectionTimeoutMillis: 5_000, query_timeout: 5_000 })
  client.on('error', () => {}) // The query below fails, too.
  try {
    await client.connect()
    const { rows } = await client.query('SHOW data_directory')
    return [cluster, workingDirectory].includes(rows[0].data_directory)
  } catch {
    return false // The caller stops this server and starts a new one, which reports any problem.
  } finally {
    await client.end().catch(() => {})
  }
}

const orphansTimeoutMs = 20_000

/**
 * The backends of a killed server first finish their statements. PostgreSQL does not start before
 * they have ended, which takes a moment.
 */
async function startAfterOrphans(
  location: ClusterLocation,
  binaries: Binaries,
  socketDir: string,
): Promise<Postmaster> {
  const end = performance.now() + orphansTimeoutMs
  for (;;) {
    try {
      return await startPostmaster(location, binaries, socketDir)
    } catch (error) {
      const orphans = error instanceof ServerDidNotStart && error.message.includes('shared memory')
      if (!orphans || performance.now() > end) throw error
      await sleep(200)
    }
  }
}

/** The server of the other process may not have written its pid file yet. */
async function waitForOther(location: ClusterLocation): Promise<Postmaster | undefined> {
  const isThere = async () => (await findPostmaster(location)) !== undefined
  return (await waitFor(isThere, { timeoutMs: 1_000 })) ? waitUntilReady(location) : undefined
}

const ownerFile = ({ dataDir }: ClusterLocation) => join(dataDir, 'postgres.owner')

/** Records that this process is the replica. Called when it holds the replica lock. */
async function writeOwner(location: ClusterLocation): Promise<void> {
  await writeFile(ownerFile(location), processIdentity(process.pid) ?? '', { mode: 0o600 })
}

/** The id of the process that is the replica, if it still runs. */
async function findOwner(location: ClusterLocation): Promise<number | undefined> {
  const owner = await readFile(ownerFile(location), 'utf8').catch(() => '')
  const pid = Number(owner.split(' ')[0])
  return owner !== '' && owner === processIdentity(pid) ? pid : undefined
}

async function refuseIfOwned(location: ClusterLocation): Promise<void> {
  const pid = await findOwner(location)
  if (pid !== undefined) throw alreadyRunning(location.dataDir, `process ${pid}`)
}

/** Stops the server that this process has used, unless another process has taken it over. */
export async function stopEmbedded({ location, postmaster }: EmbeddedServer): Promise<void> {
  if (((await findOwner(location)) ?? process.pid) !== process.pid) return
  // Not whichever runs now: after a crash, that may be the server of the next process.
  await stopPostmaster(location, postmaster)
  await rm(ownerFile(location), { force: true })
}

async function stopServer(location: ClusterLocation): Promise<boolean> {
  const running = await findPostmaster(location)
  if (running === undefined) await refuseHiddenServer(location)
  else await stopPostmaster(location, running)
  return running !== undefined
}

/**
 * Stops the server of this data directory. Resolves with whether there was one. Throws
 * AlreadyRunning if it runs in another container.
 */
export async function stopPostgresIn(dataDir: string): Promise<boolean> {
  const location = await findCluster(dataDir)
  if (location === undefined || (await originalOf(location)) !== undefined) return false
  return await stopServer(location)
}

/** Stops the server that a dead replica has left behind. Throws AlreadyRunning if one uses it. */
export async function stopOrphanIn(dataDir: string): Promise<void> {
  const location = await findCluster(dataDir)
  if (location === undefined) return
  await inTurn(dataDir, async () => {
    await refuseIfOwned(location)
    await stopPostgresIn(dataDir)
  })
}

/** Stops the server and deletes its data, wherever it is. Keeps the other files in `dataDir`. */
export async function removePostgresData(dataDir: string): Promise<void> {
  const directory = resolve(dataDir)
  // A link to a missing cluster has no server.
  if (await exists(join(directory, 'postgres', 'PG_VERSION'))) await stopPostgresIn(directory)
  for (const cluster of await outsideClusters(directory)) await removeOutside(directory, cluster)
  for (const name of await readdir(directory).catch(() => [])) {
    const isOurs = name === 'postgres' || name.startsWith('postgres.')
    if (isOurs) await rm(join(directory, name), { recursive: true, force: true })
  }
}

async function removeOutside(dataDir: string, cluster: string): Promise<void> {
  const user = await chooseServerUser()
  await stopServer({ dataDir, entry: join(dataDir, 'postgres'), cluster, user })
  await removeOutsideCluster(cluster)
}
