/** What Agora has written seconds before the power failed is there, and whole. */
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import {
  readMemberChanges,
  writeMemberChange,
} from '../../../operations/cluster/directory/member-changes.ts'
import { Ledger } from '../../../payment-soap/ledger.ts'
import { buildOnce } from '../../../platform/postgres/embedded/installation.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import { Journal } from '../../../replication/storage/journal.ts'
import { salesIn, startSelling, stock } from '../../integration/command-line/till-process.ts'
import { failingDiskFor } from '../../power-cut.ts'
import { until } from '../../../platform/until.ts'

it('keeps the small files that a cluster cannot do without', async (context) => {
  const { path, cutPower } = failingDiskFor(context)
  const before = new ClusterDirectory(join(path, 'data'))
  const secret = before.secret()
  writeMemberChange(before, memberId(3), '10.0.0.7:6080')
  await buildOnce(join(path, 'template'), async (temporary) => {
    await mkdir(join(temporary, 'base'), { recursive: true })
    await writeFile(join(temporary, 'base', 'PG_VERSION'), '17')
  })
  const after = cutPower()
  const directory = new ClusterDirectory(join(after, 'data'))
  expect(directory.readSecret()).toBe(secret)
  expect(readMemberChanges(directory)).toEqual(new Map([[3, '10.0.0.7:6080']]))
  expect(await readFile(join(after, 'template', 'base', 'PG_VERSION'), 'utf8')).toBe('17')
})

it('keeps a payment that a killed process had written, once it is told', async (context) => {
  const { path, cutPower } = failingDiskFor(context)
  await writeFile(join(path, 'ledger'), '{"reference":"p1"}\n')
  const { ledger, records } = await Ledger.open(join(path, 'ledger'), expect.fail as () => never)
  await ledger.close()
  expect(records).toEqual([{ reference: 'p1' }])
  expect(await readFile(join(cutPower(), 'ledger'), 'utf8')).toBe('{"reference":"p1"}\n')
})

it('keeps an append to the journal of a replica', async (context) => {
  const { path, cutPower } = failingDiskFor(context)
  const entries = [{ index: 1 as LogIndex, bytes: new Uint8Array(9).fill(1) }]
  const before = await Journal.open(join(path, 'journal'), { isNew: true })
  before.restart('mark')
  await before.append(entries)
  const after = await Journal.open(join(cutPower(), 'journal'), { isNew: false })
  expect(await after.read('mark')).toEqual(entries)
  await Promise.all([before.close(), after.close()])
})

it('keeps every sale whose receipt a till has printed', async (context) => {
  const { path, cutPower } = failingDiskFor(context)
  const folder = stock(path, 'till', 1_000_000)
  const { child, receipts, ended } = startSelling(folder, 50_000)
  await until(() => receipts().length > 50, 'it sells')
  child.kill('SIGKILL')
  await ended
  const after = join(cutPower(), 'till')
  expect(salesIn(after).map(({ id }) => id)).toEqual(expect.arrayContaining(receipts()))
  const next = startSelling(after, 1)
  await next.ended
  expect(next.receipts()).toHaveLength(1)
})
