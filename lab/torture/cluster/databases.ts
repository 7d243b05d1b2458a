/** Reads the PostgreSQL databases of a cluster directly, without its replicas. */
import { join } from 'node:path'
import pg from 'pg'
import { clientConfig } from '../../../platform/postgres/connections.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import type { TestCluster } from './temporary-cluster.ts'

/** The part of a cluster that is needed here. */
type Databases = Pick<TestCluster, 'report'> & {
  processes(): readonly { readonly name: string }[]
}

export async function withDatabase<T>(
  dataDir: string,
  replica: string,
  work: (connection: pg.Client) => Promise<T>,
): Promise<T> {
  const target = { kind: 'socket', socketDir: await serverOf(dataDir, replica) } as const
  const connection = new pg.Client(clientConfig(target, 'e2e'))
  connection.on('error', () => {}) // Tests stop servers; then the next query fails.
  await connection.connect()
  try {
    return await work(connection)
  } finally {
    await connection.end()
  }
}

/** The directory of the socket of the replica's PostgreSQL. */
export async function serverOf(dataDir: string, replica: string): Promise<string> {
  const postmaster = await findPostmasterIn(join(dataDir, replica))
  if (postmaster === undefined) throw new Error(`No PostgreSQL runs for ${replica}`)
  return postmaster.socketDir
}

/** The hash of each table, by member. Throws if a PostgreSQL is not running. `group`: `products2`. */
export async function stateHashes(
  cluster: Databases,
  group: string,
): Promise<Record<string, Record<string, string>>> {
  const names = cluster
    .processes()
    .flatMap((one) => (one.name.startsWith(`${group}-`) ? one.name : []))
  const hashes = await Promise.all(
    names.map(async (name) => [name, await withDatabase(cluster.report.dataDir, name, stateHash)]),
  )
  return Object.fromEntries(hashes)
}

/**
 * Waits until all members of the group have shown the same rows. They need not do so at the same
 * moment: with a command every second, those that linger are always one behind. Resolves with the
 * differences that remain after a minute.
 */
export async function differences(cluster: Databases, group: string): Promise<string[]> {
  const giveUpAtMs = performance.now() + 60_000
  /** The members that have shown each state. */
  const shown = new Map<string, Set<string>>()
  for (;;) {
    const all = Object.entries(await stateHashes(cluster, group))
    for (const [name, hashes] of all) {
      const state = JSON.stringify(hashes)
      const members = (shown.get(state) ?? new Set<string>()).add(name)
      shown.set(state, members)
      if (members.size === all.length) return []
    }
    const [first, ...others] = all
    if (first === undefined) throw new Error(`${group} has no members`)
    const [firstName, expected] = first
    const found = others.flatMap(([name, hashes]) =>
      Object.keys({ ...expected, ...hashes })
        .filter((table) => hashes[table] !== expected[table])
        .map((table) => `${table}: ${firstName} ${expected[table]}, ${name} ${hashes[table]}`),
    )
    if (found.length === 0 || performance.now() > giveUpAtMs) return found
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
}
