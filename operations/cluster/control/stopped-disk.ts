/** Finds out which group the data of a stopped replica belongs to, by opening its database. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import type { KnownGroup } from '../../../replication/identity/reports.ts'
import { identityIn, identityText } from '../../../replication/identity/stamp.ts'
import type { Cluster } from '../cluster.ts'

/** Also resolves with true if the data does not open, because the cause may be only a full disk. */
export async function mayHoldOtherGroup(
  { directory }: Cluster,
  name: string,
  group: KnownGroup | undefined,
): Promise<boolean> {
  const dataDir = join(directory.path, name)
  if (!group?.isSealed || !existsSync(join(dataDir, 'postgres', 'PG_VERSION'))) return false
  const postgres = await startPostgres({ dataDir, runtimeName: name }).catch(() => undefined)
  if (postgres === undefined) return true
  try {
    const client = await postgres.connect('identity')
    const { rows } = await client.query('SELECT applied, context FROM replica.position')
    const stored = identityIn(rows[0].context ?? undefined)
    return rows[0].applied > 0 && (stored && identityText(stored.identity)) !== group.identity
  } catch {
    return true
  } finally {
    await postgres.stop()
  }
}
