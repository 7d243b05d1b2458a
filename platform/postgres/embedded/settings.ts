/**
 * The configuration of an embedded PostgreSQL server. Ten of them may share one small machine. Each
 * serves a single process on the same machine, over a Unix socket.
 */
import { randomBytes } from 'node:crypto'
import { readFile, rename, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { ClusterLocation } from './cluster-location.ts'
import { giveTo } from '../processes.ts'

/** The whole postgresql.conf. */
export function postgresqlConf(options: { readonly maxConnections: number }): string {
  const settings = {
    // Clients connect only through the socket, whose directory is private.
    listen_addresses: "''",
    max_connections: options.maxConnections,
    superuser_reserved_connections: 0,

    // systemd deletes a user's files in /dev/shm at logout, and some containers have no /dev/shm.
    dynamic_shared_memory_type: 'mmap',

    // Little memory.
    shared_buffers: '32MB',
    maintenance_work_mem: '32MB',
    huge_pages: 'off',
    max_worker_processes: 0,
    max_parallel_workers: 0,
    max_parallel_workers_per_gather: 0,
    max_logical_replication_workers: 0,

    // A synchronous commit is durable. Sessions that need less switch it off.
    fsync: 'on',
    synchronous_commit: 'on',
    full_page_writes: 'on',

    // The write-ahead log is only for crash recovery.
    wal_level: 'minimal',
    max_wal_senders: 0,
    wal_buffers: '1MB',
    min_wal_size: '32MB',
    max_wal_size: '256MB',
    checkpoint_timeout: '15min',

    // Little background work.
    bgwriter_lru_maxpages: 0,
    wal_writer_delay: '5s',
    bgwriter_delay: '10s',
    autovacuum_max_workers: 1,
    // Each round starts a process, and after an ANALYZE every statement is planned again.
    autovacuum_naptime: '2min',
    // ANALYZE sorts each column of 300 times as many rows, jsonb too. With the usual 100, all replicas
    // spend a second on that at the same moment, and most often when they are busiest.
    default_statistics_target: 10,
    jit: 'off',
    update_process_title: 'off',

    // Ends the statement of a client that has died.
    client_connection_check_interval: '1s',

    // Statements and their values contain personal data, so they are not logged.
    log_checkpoints: 'off',
    log_min_error_statement: 'panic',
    log_line_prefix: "'%m [%p] %a '",
    log_timezone: "'UTC'",

    timezone: "'UTC'",
    datestyle: "'ISO, YMD'",
    default_text_search_config: "'pg_catalog.simple'",
    lc_messages: "'C'",
  }
  const lines = Object.entries(settings).map(([name, value]) => `${name} = ${value}`)
  return `# Written at every start: changes will be lost.\n${lines.join('\n')}\n`
}

/** Needs no password: only the server's user and root can enter the socket's directory. */
const pgHbaConf = 'local all all trust\n'

/** Whether the cluster has this postgresql.conf. */
export async function hasSettings({ cluster }: ClusterLocation, conf: string): Promise<boolean> {
  return (await readFile(join(cluster, 'postgresql.conf'), 'utf8').catch(() => '')) === conf
}

export async function writeSettings(
  { cluster, user }: ClusterLocation,
  conf: string,
): Promise<void> {
  const files = { 'postgresql.conf': conf, 'pg_hba.conf': pgHbaConf, 'postgresql.auto.conf': '' }
  for (const [name, text] of Object.entries(files)) {
    const path = join(cluster, name)
    if ((await readFile(path, 'utf8').catch(() => undefined)) === text) continue
    // Renamed, so that a server that starts at this moment never reads half a file.
    const temporary = `${path}.${randomBytes(6).toString('hex')}`
    await writeFile(temporary, text, { mode: 0o600, flag: 'wx' })
    await giveTo(user, temporary)
    await rename(temporary, path)
  }
}
