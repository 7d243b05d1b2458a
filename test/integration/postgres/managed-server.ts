/**
 * A PostgreSQL as providers run it: with TLS from a private authority, without a database
 * `postgres`, and with functions that ordinary roles may not call.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { briefly } from '../../../platform/postgres/connections.ts'
import { ensureBinaries, ensureTemplate } from '../../../platform/postgres/embedded/installation.ts'
import { chooseServerUser } from '../../../platform/postgres/embedded/server-user.ts'
import { asUser, giveTo } from '../../../platform/postgres/processes.ts'
import { issueCertificate } from '../../../platform/secrets/certificates.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { eventually } from '../../../platform/until.ts'

export const authoritySecret = 'the authority of the provider'
/** Of all roles. */
export const password = 'Ab3/xY9'

export type ManagedServer = {
  readonly port: number
  /** With the socket, and the authority's certificate in `ca.pem`. */
  readonly folder: string
  /** As the superuser. */
  run(sql: string, database?: string): Promise<unknown[]>
  /** A role, and a database of the same name that it owns. Resolves with its URL. */
  addOwner(name: string, attributes?: string): Promise<string>
  stop(): Promise<void>
}

/** The roles `by_…` have another method of authentication. */
const hba = `
local all agora trust
local replication agora trust
local all all scram-sha-256
hostssl all by_trust 127.0.0.1/32 trust
hostssl all by_password 127.0.0.1/32 password
hostssl all by_cert 127.0.0.1/32 cert
hostnossl all by_cert,by_tls 127.0.0.1/32 reject
host all all 127.0.0.1/32 scram-sha-256
`

const revoke = `
  REVOKE EXECUTE ON FUNCTION pg_current_wal_lsn, pg_current_wal_insert_lsn, pg_walfile_name,
    pg_current_wal_flush_lsn, pg_control_checkpoint, pg_terminate_backend FROM PUBLIC`

export async function startManagedServer(): Promise<ManagedServer> {
  const user = await chooseServerUser()
  const binaries = await ensureBinaries(user)
  const folder = mkdtempSync(join(tmpdir(), 'agora-test-'))
  cpSync(await ensureTemplate(user, binaries), folder, { recursive: true })
  chmodSync(folder, 0o700)
  const port = await freePort()
  const { ca, certificate, key } = issueCertificate(authoritySecret, 'db', ['localhost'])
  const conf = `
    port = ${port}
    listen_addresses = '127.0.0.1'
    unix_socket_directories = '${folder}'
    shared_buffers = 16MB
    dynamic_shared_memory_type = mmap
    fsync = off
    ssl = on
    ssl_ca_file = 'ca.pem'`
  const files = {
    'postgresql.conf': conf,
    'pg_hba.conf': hba,
    'ca.pem': ca,
    'server.crt': certificate,
    'server.key': key,
  }
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(folder, name), text, { mode: 0o600 })
  }
  await giveTo(user, folder)
  const child = spawn(binaries.postgres, ['-D', folder], { ...asUser(user), stdio: 'ignore' })
  const ended = once(child, 'exit')
  const run: ManagedServer['run'] = (sql, database = 'template1') => {
    const url = `postgres://agora@/${database}?host=${folder}&port=${port}`
    const query = briefly({ kind: 'url', url }, 'test', (client) => client.query(sql), 60_000)
    return query.then(({ rows }) => rows)
  }
  const stop = async (): Promise<void> => {
    child.kill('SIGINT')
    await ended
    rmSync(folder, { recursive: true, force: true })
  }
  await eventually(async () => void (await run(revoke)))
  await run('DROP DATABASE postgres')
  const addOwner: ManagedServer['addOwner'] = async (name, attributes = '') => {
    await run(`CREATE ROLE ${name} LOGIN PASSWORD '${password}' ${attributes}`)
    await run(`CREATE DATABASE ${name} OWNER ${name}`)
    return `postgres://${name}:${encodeURIComponent(password)}@localhost:${port}/${name}`
  }
  return { port, folder, run, addOwner, stop }
}
