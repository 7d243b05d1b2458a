/** The databases that releases up to 0.4.0, run by root, have put outside the data directory. */
import { execFileSync } from 'node:child_process'
import {
  lstat,
  mkdir,
  readdir,
  realpath,
  rename,
  stat,
  symlink,
  utimes,
  writeFile,
} from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { checkOutsideDatabases } from '../../../operations/cluster/preflight/outside-databases.ts'
import {
  removePostgresData,
  stopPostgresIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { needs, root } from '../../../platform/testing/needs.ts'
import { Places } from '../../integration/postgres/postgres-fixture.ts'

const it = test.extend('places', ({ task: _ }, { onCleanup }) => {
  const places = new Places()
  onCleanup(() => places.clean())
  return places
})

async function valueIn(postgres: Postgres, sql: string): Promise<unknown> {
  const pool = postgres.pool('test', 1)
  const { rows } = await pool.query(`SELECT (${sql}) AS value`)
  await pool.end()
  return rows[0].value
}

/** Makes the stopped database a link to a place outside, as releases up to 0.4.0 do for root. */
async function moveOutside(dataDir: string): Promise<string> {
  const outside = join(tmpdir(), 'agora-postgres')
  await mkdir(outside, { recursive: true, mode: 0o711 })
  const cluster = join(outside, basename(dirname(dataDir)))
  await writeFile(`${cluster}.owner`, dataDir)
  await rename(join(dataDir, 'postgres'), cluster)
  await symlink(cluster, join(dataDir, 'postgres'))
  return cluster
}

describe('a database', () => {
  it('is in the data directory although only its owner can enter that', async ({ places }) => {
    const dataDir = await places.dataDir('products-0', 0o700)
    const volume = new ClusterDirectory(dirname(dataDir))
    const isLink = async () => (await lstat(join(dataDir, 'postgres'))).isSymbolicLink()
    const reopen = async (): Promise<void> => {
      const again = await places.start(dataDir)
      expect(await valueIn(again, 'SELECT n FROM kept')).toBe(7)
      await again.stop()
    }
    const postgres = await places.start(dataDir)
    await (await postgres.connect('test')).query('CREATE TABLE kept AS SELECT 7 AS n')
    await postgres.stop()
    expect(await isLink()).toBe(false)
    expect((await stat(volume.path)).mode & 0o777).toBe(0o700)
    expect(await checkOutsideDatabases(volume)).toEqual([])

    // What a release has left while it was copying the database to another place.
    await rename(join(dataDir, 'postgres'), join(dataDir, 'postgres.unreachable'))
    await reopen()

    // What it has put elsewhere opens, and the command of the warning brings it back.
    await moveOutside(dataDir)
    await reopen()
    const [{ found = '', advice = '' } = {}] = await checkOutsideDatabases(volume)
    expect(found).toContain(`products-0 is in ${join(tmpdir(), 'agora-postgres')}`)
    execFileSync('sh', ['-c', advice.split('\n')[1] ?? ''])
    expect(await isLink()).toBe(false)
    await reopen()
  })

  it('is removed completely, wherever its files are', async ({ places }) => {
    const dataDir = await places.dataDir()
    const postgres = await places.start(dataDir)
    await (await postgres.connect('test')).query('CREATE TABLE kept ()')
    await postgres.stop()
    const cluster = await moveOutside(dataDir)
    await removePostgresData(dataDir)
    await expect(stat(cluster)).rejects.toThrow('ENOENT')
    await expect(lstat(join(dataDir, 'postgres'))).rejects.toThrow('ENOENT')
    await removePostgresData(dataDir)
    const empty = await places.start(dataDir)
    expect(await valueIn(empty, `SELECT to_regclass('kept')`)).toBeNull()
  })

  it(
    'is not used through a copied link, nor stopped or deleted',
    needs(root),
    async ({ places }) => {
      const dataDir = await places.dataDir()
      await (await places.start(dataDir)).stop()
      await moveOutside(dataDir)
      const postgres = await places.start(dataDir)
      const copy = await places.dataDir()
      await symlink(await realpath(join(dataDir, 'postgres')), join(copy, 'postgres'))
      await expect(places.start(copy)).rejects.toThrow(`only a link to the data of ${dataDir}`)
      expect(await stopPostgresIn(copy)).toBe(false)
      await removePostgresData(copy)
      expect(await valueIn(postgres, 'SELECT 1')).toBe(1)
      expect(await readdir(copy)).toEqual([])
    },
  )

  it('keeps its data when the directory is moved', async ({ places }) => {
    const dataDir = await places.dataDir()
    const moved = `${dataDir}-moved`
    const first = await places.start(dataDir)
    await (await first.connect('test')).query('CREATE TABLE kept AS SELECT 1 AS n')
    await first.stop()
    await moveOutside(dataDir)
    await rename(dataDir, moved)
    await (await places.start(moved)).stop()
    // Data that nobody has used for long is deleted if its directory is gone.
    await utimes(await realpath(join(moved, 'postgres')), 0, 0)
    await places.start(await places.dataDir())
    expect(await valueIn(await places.start(moved), 'SELECT n FROM kept')).toBe(1)
    await places.clean()
    await removePostgresData(moved)
  })
})
