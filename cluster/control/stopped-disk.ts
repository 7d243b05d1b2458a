/** Finds out which group the data of a stopped replica belongs to, by opening its database. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { startPostgres } from '../../platform/postgres/postgres.ts'
import type { KnownGroup } from '../../replication/identity/reports.ts'
import { identityIn, identityText } from '../../replication/identity/stamp.ts'
import type { Cluster } from '../cluster.ts'

/** Resolves with false if the data is missing, or does not open. A wipe is the remedy for that. */
export async function holdsOtherGroup(
  { directory }: Cluster,
  name: string,
  group: KnownGroup | undefined,
): Promise<boolean> {
  const dataDir = join(directory.path, name)
  if (!group?.isSealed || !existsSync(join(dataDir, 'postgres', 'PG_VERSION'))) return false
  const postgres = await startPostgres({ dataDir, runtimeName: name }).catch(() => undefined)
  if (postgres === undefined) return false
  try {
    const client = await postgres.connect('identity')
    const { rows } = await client.query('SELECT applied, context FROM replica.position')
    const stored = identityIn(rows[0].context ?? undefined)
    return rows[0].applied > 0 && (stored && identityText(stored.identity)) !== group.identity
  } catch {
    return false
  } finally {
    await postgres.stop()
  }
}
