/** Finds out whether Agora can use the server of DATABASE_URL, and changes nothing there. */
import { messageOf } from '../../../common/errors.ts'
import { briefly } from '../connections.ts'
import { codeOf, UnusableDatabase } from '../errors.ts'
import { findPrimary } from '../primary.ts'
import { requireUsable } from '../replica-lock.ts'
import type { UrlTarget } from './client.ts'
import { describeHost, readUrl } from './parameters.ts'
import { requireSessions } from './pooler.ts'
import { type Replication, readReplication } from './standbys.ts'

export type Inspected = {
  readonly host: string
  readonly replication: Replication
  readonly hasTimeline: boolean
}

const runtimeName = 'check'

/**
 * For these groups with the engine `postgres`; there is at least one. Rejects with UnusableDatabase,
 * or with another error if no primary has answered when `signal` aborts.
 */
export async function inspectShared(
  url: string,
  groups: readonly string[],
  signal: AbortSignal,
): Promise<Inspected> {
  const found: Inspected[] = []
  for (const group of groups) {
    const search = { url, runtimeName, group, onlyLooks: true }
    const { target, host, timeline } = await findPrimary(search, signal)
    // Without a prefix, only a database of its own is where the tables will be.
    const isHome = target.schemaPrefix !== undefined || target.database?.endsWith(`_${group}`)
    await inspect(target, isHome === true)
    const replication = await briefly(target, runtimeName, readReplication)
    found.push({ host, replication, hasTimeline: timeline !== undefined })
  }
  return found[0] as Inspected
}

/** For the database of one replica. Resolves with its host, and rejects like inspectShared(). */
export async function inspectOwn(url: string): Promise<string> {
  try {
    await inspect({ kind: 'url', url }, true)
  } catch (error) {
    // SQLSTATE: no such database, and no permission to connect.
    if (!['3D000', '42501'].includes(codeOf(error))) throw error
    throw new UnusableDatabase(`${messageOf(error)}. ${ownIt}`)
  }
  return readUrl(url).hosts.map(describeHost).join()
}

const ownIt = 'The user of DATABASE_URL must own the database'

const factsSql = `
  SELECT has_database_privilege(current_database(), 'CREATE') AS may_fill,
         current_database() AS name`

async function inspect(target: UrlTarget, isHome: boolean): Promise<void> {
  await requireSessions(target, runtimeName)
  if (!isHome) return
  await briefly(target, runtimeName, async (client) => {
    await requireUsable(client)
    const { may_fill, name } = (await client.query(factsSql)).rows[0]
    if (!may_fill) throw new UnusableDatabase(`${ownIt} ${name}, or have CREATE on it`)
  })
}
