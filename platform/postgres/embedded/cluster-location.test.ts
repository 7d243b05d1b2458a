import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { socketDirectory } from './cluster-location.ts'

afterEach(() => {
  vi.unstubAllEnvs()
})

/** Where the socket of a cluster at this path is. */
async function chosenFor(cluster: string): Promise<string> {
  const user = { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0, switches: false }
  const location = { dataDir: dirname(cluster), entry: cluster, cluster, user }
  const directory = await socketDirectory(location, 'products-0')
  if (directory !== cluster) await rm(directory, { recursive: true })
  return directory
}

it('puts the socket into the cluster, unless PostgreSQL cannot use the path', async () => {
  const short = '/data of Zoë/products-0/postgres'
  expect(await chosenFor(short)).toBe(short)
  const own = expect.stringMatching(/\/agora-products0-\w{6}$/)
  expect(await chosenFor(`/${'long'.repeat(30)}/postgres`)).toEqual(own)
  expect(await chosenFor('/data, old/products-0/postgres')).toEqual(own)
})

it('does without a temporary directory that is missing', async () => {
  vi.stubEnv('TMPDIR', `${tmpdir()}/missing`)
  expect(dirname(await chosenFor('/data, old/products-0/postgres'))).toBe('/tmp')
})
