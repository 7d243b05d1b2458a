/** What other users of the machine can do to the databases. Only root can start their processes. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  chmod,
  chown,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  realpath,
  rm,
  stat,
  symlink,
  utimes,
  writeFile,
} from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { findCluster } from '../../../platform/postgres/embedded/cluster-location.ts'
import { ensureBinaries, ensureTemplate } from '../../../platform/postgres/embedded/installation.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { startPostmaster } from '../../../platform/postgres/embedded/postmaster.ts'
import { commandLine, giveTo, isAlive } from '../../../platform/postgres/processes.ts'
import { chooseServerUser } from '../../../platform/postgres/embedded/server-user.ts'
import { until } from '../../../platform/until.ts'
import { kill, Places } from './postgres-fixture.ts'
import { needs, root } from '../../../platform/testing/needs.ts'

const places = new Places()
const children: ChildProcess[] = []
let folder: string

beforeEach(async () => {
  // Open to all, like /tmp.
  folder = await mkdtemp(join(await realpath(tmpdir()), 'agora-shared-'))
  await chmod(folder, 0o1777)
  vi.stubEnv('TMPDIR', folder)
})
afterEach(async () => {
  await Promise.all(children.splice(0).map(kill))
  await places.clean()
  vi.unstubAllEnvs()
  await rm(folder, { recursive: true })
})

const nobody = { uid: 65_534, gid: 65_534 }
const stranger = { uid: 61_001, gid: 61_001 }

/** The result of each attempt: `done`, or the code of the error. */
function attemptsAs(user: typeof nobody, { clusterDir, socketDir, serverPid }: Postgres): unknown {
  const script = `
    const { readdirSync, readFileSync } = require('node:fs')
    const [clusterDir, socketDir, pid] = process.argv.slice(1)
    const results = {}
    const attempt = (name, action) => {
      try { action(); results[name] = 'done' } catch ({ code }) { results[name] = code }
    }
    attempt('list', () => readdirSync(clusterDir))
    attempt('read', () => readFileSync(clusterDir + '/PG_VERSION'))
    attempt('enter', () => readFileSync('/proc/' + pid + '/cwd/etc/passwd'))
    attempt('trace', () => readFileSync('/proc/' + pid + '/environ'))
    attempt('signal', () => process.kill(Number(pid), 0))
    const tell = (connect) => console.log(JSON.stringify({ ...results, connect }))
    require('node:net').connect(socketDir + '/.s.PGSQL.5432')
      .on('error', ({ code }) => tell(code))
      .on('connect', function () { this.destroy(); tell('done') })`
  const args = ['-e', script, clusterDir ?? '', socketDir ?? '', String(serverPid)]
  const { stdout, stderr } = spawnSync(process.execPath, args, {
    ...user,
    cwd: '/',
    encoding: 'utf8',
  })
  return stdout === '' ? stderr : JSON.parse(stdout)
}

async function valueIn(postgres: Postgres, sql: string): Promise<unknown> {
  const client = await postgres.connect('test')
  const { rows } = await client.query(`SELECT (${sql}) AS value`)
  return rows[0].value
}

describe('other users of the machine', needs(root), () => {
  it('can neither use nor read nor trace nor stop a database, not even as nobody', async () => {
    const postgres = await places.start(await places.dataDir())
    const refused = {
      list: 'EACCES',
      read: 'EACCES',
      enter: 'EACCES',
      trace: 'EACCES',
      signal: 'EPERM',
      connect: 'EACCES',
    }
    expect([nobody, stranger].map((user) => attemptsAs(user, postgres))).toEqual([refused, refused])
  })

  it('lose the access that an older version gave to nobody, while its server still runs', async () => {
    const dataDir = await places.dataDir()
    const first = await places.start(dataDir)
    const client = await first.connect('test')
    await client.query('CREATE TABLE kept AS SELECT 7 AS n')
    await first.stop()
    const location = await findCluster(dataDir)
    if (location === undefined) throw new Error('there is no cluster')
    const old = { ...location, user: { ...nobody, switches: true } }
    await giveTo(old.user, old.cluster)
    const binaries = await ensureBinaries(old.user)
    const { pid } = await startPostmaster(old, binaries, old.cluster)

    const postgres = await places.start(dataDir)
    expect([postgres.adopted, isAlive(pid)]).toEqual([false, false])
    expect(await valueIn(postgres, 'SELECT n FROM kept')).toBe(7)
    expect(attemptsAs(nobody, postgres)).toMatchObject({ read: 'EACCES', connect: 'EACCES' })
  })

  it('cannot pass for a server that was killed', async () => {
    const dataDir = await places.dataDir()
    const { clusterDir = '', serverPid = 0 } = await places.start(dataDir)
    const pidFile = join(clusterDir, 'postmaster.pid')
    const [, ...lines] = (await readFile(pidFile, 'utf8')).split('\n')
    process.kill(serverPid, 'SIGKILL')
    const { pid, child } = await imitate(clusterDir)
    await expect.poll(() => isAlive(serverPid)).toBe(false)
    // The system has given them the id of the server.
    await writeFile(pidFile, [pid, ...lines].join('\n'))
    expect(await valueIn(await places.start(dataDir), 'SELECT 1')).toBe(1)
    expect([child.exitCode, child.signalCode]).toEqual([null, null])
  })

  it('cannot take the place of a socket that a reboot has deleted', async () => {
    const dataDir = await places.dataDir('d'.repeat(100), 0o755)
    const { socketDir = '', serverPid = 0 } = await places.start(dataDir)
    process.kill(serverPid, 'SIGKILL')
    await expect.poll(() => isAlive(serverPid)).toBe(false)
    await rm(socketDir, { recursive: true })
    await mkdir(socketDir)
    const taken = createServer((socket) => socket.destroy()).listen(
      join(socketDir, '.s.PGSQL.5432'),
    )
    await once(taken, 'listening')
    await giveTo({ ...stranger, switches: true }, socketDir)
    try {
      expect(await valueIn(await places.start(dataDir), 'SELECT 1')).toBe(1)
      // Root deletes nothing in their folder, where they could exchange files for links.
      expect(await readdir(socketDir)).toHaveLength(1)
    } finally {
      taken.close()
    }
  })

  it('cannot have files deleted by taking the place of old databases', async () => {
    const precious = join(folder, 'agora-precious')
    await mkdir(precious, { mode: 0o700 })
    // What looks like the running database of a data directory that was deleted long ago.
    const taken = join(folder, 'agora-postgres')
    const cluster = join(taken, 'old')
    await mkdir(cluster, { recursive: true })
    const { pid } = await imitate(cluster)
    await writeFile(join(cluster, 'postmaster.pid'), `${pid}\n\n\n\n${precious}\n\n\nready\n`)
    await writeFile(`${cluster}.owner`, join(folder, 'deleted'))
    await giveTo({ ...stranger, switches: true }, taken)
    await utimes(cluster, 0, 0)

    const dataDir = await places.dataDir('replica', 0o755)
    await chmod(folder, 0o1777)
    await places.start(dataDir)
    expect(await readdir(folder)).toContain('agora-precious')
    expect(await readdir(taken)).toEqual(['old', 'old.owner'])
  })

  it('cannot provide the database of a replica whose own was deleted', async () => {
    const taken = join(folder, 'agora-postgres')
    await mkdir(join(taken, 'lost'), { recursive: true, mode: 0o700 })
    await chown(taken, stranger.uid, stranger.gid)
    await chown(join(taken, 'lost'), stranger.uid, stranger.gid)
    const dataDir = await places.dataDir()
    await symlink(join(taken, 'lost'), join(dataDir, 'postgres'))
    await expect(places.start(dataDir)).rejects.toThrow(`${taken} belongs to user ${stranger.uid}`)
    expect((await lstat(join(dataDir, 'postgres'))).isSymbolicLink()).toBe(true)
  })

  it('cannot get the files of root by a link to them', async () => {
    const precious = join(folder, 'precious')
    await mkdir(precious, { mode: 0o755 })
    const dataDir = await places.dataDir('theirs', 0o755)
    await symlink(precious, join(dataDir, 'postgres'))
    await expect(places.start(dataDir)).rejects.toThrow(`${precious} is no database of PostgreSQL`)
    expect(await stat(precious)).toMatchObject({ uid: 0, mode: 0o40755 })
  })

  it('cannot change the template of all databases while initdb makes it as nobody', async () => {
    // Says where it is and waits, so that there is time for an attack.
    const initdb = join(folder, 'initdb')
    const script = `#!/bin/sh
      echo "$$ $2" > ${folder}/said.new && mv ${folder}/said.new ${folder}/said
      while [ ! -e ${folder}/go ]; do sleep 0.05; done`
    await writeFile(initdb, script, { mode: 0o755 })
    const binaries = { postgres: initdb, initdb, version: `test-${process.pid}` }
    const made = ensureTemplate(await chooseServerUser(), binaries)
    await expect.poll(() => readdir(folder)).toContain('said')
    const [pid, cluster = ''] = (await readFile(join(folder, 'said'), 'utf8')).trim().split(' ')
    const attempts = [cluster, `/proc/${pid}/cwd/`].map((path) => {
      const { stderr } = spawnSync('ls', [path], { ...nobody, cwd: '/', encoding: 'utf8' })
      return stderr.trim().split(': ').at(-1)
    })
    await writeFile(join(folder, 'go'), '')
    await rm((await made).replace(/\/cluster$/, ''), { recursive: true })
    expect(attempts).toEqual(['Permission denied', 'Permission denied'])
  })
})

/** Starts a process of a stranger that looks like the server of this cluster. */
async function imitate(cluster: string): Promise<{ child: ChildProcess; pid: number }> {
  const argv0 = `postgres -D ${cluster} -k ${cluster}`
  const child = spawn('sleep', ['600'], { ...stranger, argv0, cwd: '/' })
  children.push(child)
  const { pid = 0 } = child
  await until(async () => (await commandLine(pid))?.startsWith(argv0) === true)
  return { child, pid }
}
