import { mkdir, rm, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFolder } from '../../testing/temporary-folder.ts'
import { abandonedClusters, socketDirectory } from './cluster-location.ts'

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

it('gives up only an old cluster whose note names a data directory that is gone', async () => {
  const folder = temporaryFolder()
  vi.stubEnv('TMPDIR', folder)
  const gone = join(folder, 'gone')
  const clusterOf = (name: string) => join(folder, 'agora-postgres', name)
  for (const [name, note] of Object.entries({ gone, recent: gone, used: folder, unwritten: '' })) {
    await mkdir(clusterOf(name), { recursive: true, mode: 0o700 })
    await writeFile(`${clusterOf(name)}.owner`, note)
    if (name !== 'recent') await utimes(clusterOf(name), 0, 0)
  }
  expect(await abandonedClusters()).toEqual([{ dataDir: gone, cluster: clusterOf('gone') }])
})
