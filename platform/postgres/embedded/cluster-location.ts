/**
 * Where a replica's database cluster and its socket are. The cluster is `<dataDir>/postgres`, and
 * contains the socket. In data of releases up to 0.4.0, that may be a link to a cluster outside the
 * data directory. If the path of the socket does not suit PostgreSQL, the socket gets a directory
 * of its own with a short path.
 */
import { createHash, randomBytes } from 'node:crypto'
import {
  chmod,
  chown,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  realpath,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { passageMode, refuseForeign, whyForeign } from '../../private-folder.ts'
import { exists } from './installation.ts'
import { canTraverse, closedFolders, giveTo, shellWord } from '../processes.ts'
import { chooseServerUser, type ServerUser } from './server-user.ts'

export type ClusterLocation = {
  /** The replica's own directory, absolute. */
  readonly dataDir: string
  /** `<dataDir>/postgres`: the cluster or a link to it. */
  readonly entry: string
  /** The cluster's real path. */
  readonly cluster: string
  readonly user: ServerUser
}

/** Undefined when there is no cluster. */
export async function findCluster(dataDir: string): Promise<ClusterLocation | undefined> {
  const entry = join(resolve(dataDir), 'postgres')
  if (!(await exists(entry))) return undefined
  const cluster = await realpath(entry).catch(() => undefined)
  if (cluster === undefined) {
    throw new Error(
      `${entry} is a link to ${await readlink(entry)}, where this replica's data should be, but ` +
        'nothing is there. If the data is really lost, delete the link to start with an empty one.',
    )
  }
  // A link may lead to where everybody can create files, and the cluster may have been deleted.
  refuseForeign(dirname(cluster))
  const owner = await stat(cluster)
  const user = await chooseServerUser(owner)
  // Root can give the cluster back to the server's user: see repairAccess().
  if (owner.uid !== user.uid && !user.switches) throw new OtherOwner(cluster, owner.uid)
  return { dataDir: resolve(dataDir), entry, cluster, user }
}

export class OtherOwner extends Error {
  override readonly name = 'OtherOwner'

  constructor(cluster: string, uid: number) {
    super(
      `${cluster} belongs to the user with id ${uid}, but this process runs as ` +
        `${process.getuid?.()}. Start it as that user or as root, or choose another DATA_DIR.`,
    )
  }
}

/** Whether the cluster still belongs to another user than the one who is to run the server. */
export async function hasOtherOwner({ cluster, user }: ClusterLocation): Promise<boolean> {
  return (await stat(cluster)).uid !== user.uid
}

/**
 * PostgreSQL insists that its user owns the cluster, and that no other user can enter it. A copy or
 * a restored backup may have lost both.
 */
export async function repairAccess(location: ClusterLocation): Promise<void> {
  const { cluster, user } = location
  const { mode } = await stat(cluster)
  if (await hasOtherOwner(location)) await giveTo(user, cluster)
  if ((mode & 0o777) !== 0o700) await chmod(cluster, 0o700)
}

/** On Linux, a process reaches its working directory by this path, even in a closed folder. */
export const workingDirectory = '/proc/self/cwd'

/** How a program of the server's user is started, so that it finds a cluster at `path`. */
export type Approach = { readonly cwd: string; readonly path: string }

/**
 * The server's user may be unable to enter the folders above the cluster, such as /root or a volume
 * of mode 0700. Root then starts the program inside the cluster, so no folder has to be opened.
 */
export async function approachTo(cluster: string, user: ServerUser): Promise<Approach> {
  const closed = user.switches ? await closedFolders(user, dirname(cluster)) : []
  if (closed.length === 0) return { cwd: '/', path: cluster }
  if (await exists(workingDirectory)) return { cwd: cluster, path: workingDirectory }
  throw new Error(
    `PostgreSQL does not run as root, and its user cannot enter ${dirname(cluster)}. Start ` +
      `Agora as another user, or run: chmod o+x ${closed.map(shellWord).join(' ')}`,
  )
}

/**
 * If only the link to a cluster outside the data directory was copied: the data directory that the
 * cluster belongs to.
 */
export async function originalOf({ entry, cluster }: ClusterLocation): Promise<string | undefined> {
  const owner = await ownerOf(cluster)
  if (owner === undefined) return undefined
  const original = await lstat(join(owner, 'postgres')).catch(() => undefined)
  const { dev, ino } = await lstat(entry)
  const isSame = original === undefined || (original.dev === dev && original.ino === ino)
  return isSame ? undefined : owner
}

export async function createDataDirectory(dataDir: string): Promise<void> {
  refuseForeign(dataDir)
  await mkdir(dataDir, { recursive: true, mode: passageMode })
}

/** The location of a new cluster. Creates the directories above it. */
export async function planCluster(dataDir: string): Promise<ClusterLocation> {
  await createDataDirectory(dataDir)
  const absolute = await realpath(dataDir)
  const user = await chooseServerUser()
  const entry = join(absolute, 'postgres')
  return { dataDir: absolute, entry, cluster: entry, user }
}

/**
 * The clusters that belong to this data directory but are outside it. Includes those without a
 * link, because somebody may have deleted the data directory by hand.
 */
export async function outsideClusters(dataDir: string): Promise<string[]> {
  const own = await realpath(dataDir).catch(() => resolve(dataDir))
  const found: string[] = []
  for (const directory of outsideDirectories()) {
    for (const name of await readdir(directory).catch(() => [])) {
      if (name.endsWith('.owner')) continue
      const cluster = join(directory, name)
      const owner = await ownerOf(cluster)
      const isOurs = owner === undefined ? name.startsWith(`${keyOf(own)}-`) : owner === own
      if (isOurs) found.push(cluster)
    }
  }
  return found
}

/**
 * Notes where the data directory is now, if somebody has moved it. Does the same for the replicas
 * beside it, which were moved, too: otherwise their clusters would count as abandoned.
 */
export async function adoptMovedClusters(dataDir: string): Promise<void> {
  const own = await realpath(dataDir).catch(() => resolve(dataDir))
  for (const name of await readdir(dirname(own)).catch(() => [])) {
    const directory = join(dirname(own), name)
    const cluster = await outsideTarget(directory)
    const owner = cluster && (await ownerOf(cluster))
    if (cluster === undefined || owner === undefined || owner === directory) continue
    // A copy has the same link as its original: see originalOf().
    const isMoved = (await outsideTarget(owner)) !== cluster
    if (isMoved) await writeFile(ownerNote(cluster), directory, { flush: true, mode: 0o600 })
  }
}

/** Undefined: the cluster is not outside, or the link is not from this user. */
export async function outsideTarget(dataDir: string): Promise<string | undefined> {
  try {
    const entry = join(dataDir, 'postgres')
    if ((await lstat(entry)).uid !== process.getuid?.()) return undefined
    const cluster = await readlink(entry)
    return outsideDirectories().includes(dirname(cluster)) ? cluster : undefined
  } catch {
    return undefined
  }
}

/** A file beside an outside cluster that contains the path of its data directory. */
const ownerNote = (cluster: string) => `${cluster}.owner`

const ownerOf = (cluster: string): Promise<string | undefined> =>
  readFile(ownerNote(cluster), 'utf8').catch(() => undefined)

/** Stop the server of the cluster first. */
export async function removeOutsideCluster(cluster: string): Promise<void> {
  await rm(ownerNote(cluster), { force: true })
  // Renamed first, so that only one of several processes deletes the files.
  const doomed = `${cluster}.gone-${randomBytes(4).toString('hex')}`
  try {
    await rename(cluster, doomed)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return
    throw error
  }
  await rm(doomed, { recursive: true, force: true })
}

/** Shorter, and a data directory that is being moved could lose its clusters. */
const abandonedAfterMs = 3_600_000

/** Temporary outside clusters of deleted data directories. Tests leave them behind. */
export async function abandonedClusters(): Promise<{ dataDir: string; cluster: string }[]> {
  const found: { dataDir: string; cluster: string }[] = []
  if (!outsideDirectories().includes(temporaryClusters())) return []
  for (const name of await readdir(temporaryClusters()).catch(() => [])) {
    const cluster = join(temporaryClusters(), name)
    const dataDir = await ownerOf(cluster)
    // The note is empty while another process writes it, and a new cluster has its template's date.
    if (!dataDir || (await exists(dataDir))) continue
    // Changes whenever its server starts or stops.
    const usedMs = await stat(cluster).then(({ mtimeMs }) => mtimeMs, Date.now)
    if (Date.now() - usedMs > abandonedAfterMs) found.push({ dataDir, cluster })
  }
  return found
}

const varLib = '/var/lib/agora'
const temporaryClusters = () => join(tmpdir(), 'agora-postgres')

/** Without one that another user has created. */
function outsideDirectories(): string[] {
  return [varLib, temporaryClusters()].filter((path) => whyForeign(path) === undefined)
}

function keyOf(dataDir: string): string {
  return createHash('sha256').update(dataDir).digest('hex').slice(0, 16)
}

/** The path of a socket has at most 107 bytes on Linux, and 103 on macOS. */
const socketPathMaxBytes = 103
export const socketFile = '.s.PGSQL.5432'
const runtimePrefix = 'agora-'

/** The cluster, or a new private directory with a short path. */
export async function socketDirectory(
  { cluster, user }: ClusterLocation,
  runtimeName: string,
): Promise<string> {
  if (fits(cluster)) return cluster
  const prefix = `${runtimePrefix}${runtimeName.replaceAll(/[^A-Za-z0-9]/g, '').slice(0, 16)}-`
  // TMPDIR may name a directory that is missing, or that the server's user cannot enter.
  const isUsable = await canTraverse(user, tmpdir()).catch(() => false)
  const parent = isUsable && fits(join(tmpdir(), `${prefix}123456`)) ? tmpdir() : '/tmp'
  const directory = await mkdtemp(join(parent, prefix))
  if (user.switches) await chown(directory, user.uid, user.gid)
  return directory
}

/** Removes the socket's directory of a server that has ended, unless it is the cluster. */
export async function removeSocketDirectory(
  { cluster }: ClusterLocation,
  directory: string,
): Promise<void> {
  if (directory === cluster || !basename(directory).startsWith(runtimePrefix)) return
  await rm(directory, { recursive: true, force: true })
}

/** PostgreSQL takes the path for a list with commas. */
function fits(directory: string): boolean {
  if (directory.includes(',')) return false
  return Buffer.byteLength(join(directory, socketFile)) <= socketPathMaxBytes
}
