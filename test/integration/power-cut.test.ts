/** What Agora has written seconds before the power failed is there, and whole. */
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { ClusterDirectory } from '../../launcher/cluster/directory.ts'
import { readMemberChanges, writeMemberChange } from '../../launcher/cluster/member-changes.ts'
import { Ledger } from '../../payment-soap/ledger.ts'
import { linkCluster } from '../../platform/postgres/embedded/cluster-location.ts'
import { buildOnce } from '../../platform/postgres/embedded/installation.ts'
import { mountFailingDisk } from '../power-cut.ts'
import { need, needs } from '../needs.ts'

const disk = mountFailingDisk()
const ledgerDisk = mountFailingDisk()
afterAll(() => {
  for (const one of [disk, ledgerDisk]) one?.unmount()
})

it(
  'keeps the small files that a cluster cannot do without',
  needs(need('root and a loop device', disk !== undefined)),
  async () => {
    const { path = '', cutPower = () => '' } = disk ?? {}
    const before = new ClusterDirectory(join(path, 'data'))
    const secret = before.secret()
    writeMemberChange(before, memberId(3), '10.0.0.7:6080')
    await buildOnce(join(path, 'template'), async (temporary) => {
      await mkdir(join(temporary, 'base'), { recursive: true })
      await writeFile(join(temporary, 'base', 'PG_VERSION'), '17')
    })
    const cluster = join(path, 'cluster')
    const user = { uid: 65_534, gid: 65_534, switches: true }
    await linkCluster({ dataDir: path, entry: join(path, 'postgres'), cluster, user })
    const after = cutPower()
    const directory = new ClusterDirectory(join(after, 'data'))
    expect(directory.readSecret()).toBe(secret)
    expect(readMemberChanges(directory)).toEqual(new Map([[3, '10.0.0.7:6080']]))
    // Without its owner, it would be deleted as abandoned.
    expect(await readFile(join(after, 'cluster.owner'), 'utf8')).toBe(path)
    expect(await readFile(join(after, 'template', 'base', 'PG_VERSION'), 'utf8')).toBe('17')
  },
)

it(
  'keeps a payment that a killed process had written, once it is told',
  needs(need('root and a loop device', ledgerDisk !== undefined)),
  async () => {
    const { path = '', cutPower = () => '' } = ledgerDisk ?? {}
    await writeFile(join(path, 'ledger'), '{"reference":"p1"}\n')
    const { ledger, records } = await Ledger.open(join(path, 'ledger'), expect.fail as () => never)
    await ledger.close()
    expect(records).toEqual([{ reference: 'p1' }])
    expect(await readFile(join(cutPower(), 'ledger'), 'utf8')).toBe('{"reference":"p1"}\n')
  },
)
