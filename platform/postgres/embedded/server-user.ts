/**
 * The user as whom PostgreSQL runs. It refuses to run as root, so root starts it as a user that
 * does nothing else. Other processes of that user could read the data and control the server.
 */
import { readFile } from 'node:fs/promises'

/** `switches`: this process is root and must start PostgreSQL's programs as this user. */
export type ServerUser = {
  readonly uid: number
  readonly gid: number
  readonly switches: boolean
}

type Ids = Pick<ServerUser, 'uid' | 'gid'>

/**
 * `owner`: of an existing cluster. It stays the same when root takes over from another user, but
 * not from `nobody`, whom older versions used.
 */
export async function chooseServerUser(owner?: Ids): Promise<ServerUser> {
  const uid = process.getuid?.() ?? -1
  if (uid !== 0) return { uid, gid: process.getgid?.() ?? -1, switches: false }
  const users = await readEntries('/etc/passwd')
  if (owner !== undefined && owner.uid !== 0 && owner.uid !== nobodyIn(users).uid) {
    return { uid: owner.uid, gid: owner.gid, switches: true }
  }
  const chosen = users.find(({ name, uid }) => name === 'agora' && uid !== 0)
  const { uid: id, gid } = chosen ?? unusedIds([...users, ...(await readEntries('/etc/group'))])
  return { uid: id, gid, switches: true }
}

/**
 * initdb insists on a user with a name, so it may have to run as `nobody`. In the group of `user`
 * it is safe from the other processes of `nobody`: they can neither trace it, nor enter a folder
 * that is open to this group only.
 */
export async function withName(user: ServerUser): Promise<ServerUser> {
  const users = await readEntries('/etc/passwd')
  const hasName = users.some(({ uid }) => uid === user.uid)
  return hasName || !user.switches ? user : { ...user, uid: nobodyIn(users).uid }
}

/** Distributions and systemd use no ids from 60578 to 61183. */
const unusedIdMin = 60_900

/** A user can own files and processes without having a name. */
function unusedIds(entries: readonly Entry[]): Ids {
  let id = unusedIdMin
  while (entries.some(({ uid }) => uid === id)) id += 1
  return { uid: id, gid: id }
}

/** macOS lists it as -2, which is no valid id for Node. */
function nobodyIn(users: readonly Entry[]): Ids {
  return users.find(({ name, uid }) => name === 'nobody' && uid > 0) ?? { uid: 65_534, gid: 65_534 }
}

/** For a group, `uid` is its id, and `gid` means nothing. */
type Entry = Ids & { readonly name: string }

async function readEntries(path: '/etc/passwd' | '/etc/group'): Promise<Entry[]> {
  const text = await readFile(path, 'utf8').catch(() => '')
  return text.split('\n').map((line) => {
    const [name = '', , uid, gid] = line.split(':')
    return { name, uid: Number(uid), gid: Number(gid) }
  })
}
