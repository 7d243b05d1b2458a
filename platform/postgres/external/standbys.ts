/**
 * Tells whether a failover can lose writes that a primary has acknowledged. Agora's connections set
 * synchronous_commit themselves, so only the primary's list of standbys decides.
 */
import type { ClientBase } from 'pg'
import { UnusableDatabase } from '../errors.ts'

/** `lone`: no standby is connected, so there is none that could take over with fewer writes. */
export type Replication = 'synchronous' | 'asynchronous' | 'lone'

/**
 * Backups and logical subscribers are WAL senders, too, but never become the primary. Without the
 * role pg_read_all_stats, `state` is null, so a standby that is catching up counts as well.
 */
const replicationSql = `
  SELECT current_setting('synchronous_standby_names') <> '' AS waits,
         EXISTS (
           SELECT FROM pg_stat_replication JOIN pg_stat_activity activity USING (pid)
           WHERE activity.datid IS NULL
             AND coalesce(pg_stat_replication.state, 'streaming') = 'streaming'
             AND activity.application_name !~ '^(pg_basebackup|pg_receivewal|barman_)'
         ) AS has_standby`

export async function readReplication(client: ClientBase): Promise<Replication> {
  const { waits, has_standby } = (await client.query(replicationSql)).rows[0]
  if (waits) return 'synchronous'
  return has_standby ? 'asynchronous' : 'lone'
}

/** `found` follows the name of the primary. */
export const canLoseWrites = {
  found: 'has standbys but waits for none, so a failover can lose paid orders',
  advice:
    'set synchronous_standby_names there (with Patroni: synchronous_mode), or accept that loss ' +
    'with DATABASE_MAY_LOSE_WRITES=yes',
} as const

export const refusalOfLoss = `PostgreSQL ${canLoseWrites.found}; ${canLoseWrites.advice}.`

/** Rejects with UnusableDatabase. */
export async function refuseAsynchronous(client: ClientBase): Promise<void> {
  if ((await readReplication(client)) === 'asynchronous') throw new UnusableDatabase(refusalOfLoss)
}
