/** SQL in the PostgreSQL of a running replica, for what would take hours through REST. */
import { join } from 'node:path'
import type { Client } from 'pg'
import { clientConfig, newClient } from '../../../platform/postgres/connections.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import type { Target } from './cluster.ts'

/** `replica` is a name such as `products-0`. */
export async function inDatabaseOf<T>(
  { cluster }: Target,
  replica: string,
  work: (client: Client) => Promise<T>,
): Promise<T> {
  const postmaster = await findPostmasterIn(join(cluster.directory.path, replica))
  if (postmaster === undefined) throw new Error('This needs the embedded PostgreSQL.')
  const client = newClient(
    clientConfig({ kind: 'socket', socketDir: postmaster.socketDir }, 'fill'),
  )
  await client.connect()
  await using _ = { [Symbol.asyncDispose]: () => client.end() }
  return await work(client)
}
