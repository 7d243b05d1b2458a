/** The changes that a real cluster sends take one of its backups exactly to a later one. */
import { readdirSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import type { Positions } from '../../../common/positions.ts'
import { startCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import {
  readPieceManifest,
  sealPiece,
  unsealPiece,
} from '../../../operations/backup/changes/piece.ts'
import { rollForward } from '../../../operations/backup/changes/roll-forward.ts'
import { readHeader } from '../../../operations/backup/read.ts'
import { unseal } from '../../../operations/backup/sealed/archive.ts'
import { newKey } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import { backupsAmong, listPieces } from '../../../operations/backup/repository/names.ts'
import type { BackupRepository } from '../../../operations/backup/repository/repository.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { folderForAll, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { newBuyer, newSeller, png } from '../../e2e/people.ts'
import { startWorkload } from '../../e2e/workload.ts'
import { contentsOf } from './backups.ts'

const { key } = await newKey()
const repositoryFolder = folderForAll()
const repository = openFolderRepository(repositoryFolder)
const sourceOf = (name: string) => ({ name, chunks: repository.read(name) })

/** What the usual workload lacks: new accounts, a large picture, shipping and a refund. */
async function tradeOnce(report: ReadyReport): Promise<void> {
  const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
  const { item } = await seller.createItem({ ...lamp, description: 'Tabs\tand \\N,\nand ü.' })
  await seller.setPicture(item.id, png('red', PICTURE_MAX_BYTES))
  const { id: purchaseId } = await buyer.buy(await buyer.addToCart(item.id, 2), goodCard)
  const [order] = (await seller.listOrders({ purchaseId })).items
  await seller.shipOrder(order?.id ?? 0, { trackingNumber: 'parcel-1' })
  const [sale] = (await seller.listSales({ limit: 1 })).items
  await seller.refund(sale?.id ?? '', { quantity: 1, restock: true })
}

async function unpack(name: string) {
  const workFolder = temporaryFolder()
  const path = join(workFolder, 'plain.gz')
  const manifest = await unseal(sourceOf(name), key, path)
  const { positions = {} } = await readHeader(path)
  return { found: { name, manifest }, path, workFolder, positions }
}

const atMost = (positions: Positions, end: Positions): Positions =>
  Object.fromEntries(
    Object.entries(positions).map(([part, at]) => [part, Math.min(at, end[part] ?? 0)]),
  )

/** The same pieces, with no cut beyond `end`: a backup's snapshots come a little after its cut. */
async function repositoryEndingAt(end: Positions, marketplace: string): Promise<BackupRepository> {
  const folder = temporaryFolder()
  const content = join(folder, 'content.gz')
  for (const { name } of await listPieces(repository, marketplace, 0)) {
    const piece = await unsealPiece(sourceOf(name), key, content)
    const cuts = piece.cuts.map((cut) => ({ ...cut, positions: atMost(cut.positions, end) }))
    const about = { ...piece, from: atMost(piece.from, end), cuts }
    await writeFile(join(folder, name), sealPiece(content, about, key.machineKey))
  }
  return openFolderRepository(folder)
}

async function hasReached(end: Positions, marketplace: string): Promise<boolean> {
  const last = (await listPieces(repository, marketplace, 0)).at(-1)
  const cut = last && (await readPieceManifest(sourceOf(last.name), key)).cuts.at(-1)
  return Object.entries(end).every(([part, at]) => (cut?.positions[part] ?? -1) >= at)
}

it('a backup that is rolled forward to the position of a later one has its rows', async () => {
  const cluster = await startCluster({
    flags: ['--customers', '3', '--products', '1', '--sellers', '1', '--buyers', '1'],
    environment: {
      PRODUCT_GROUPS: '2',
      ARGON2_MEMORY_KIB: '1024',
      COMMISSION_PERCENT: '7',
      BACKUP_DIR: repositoryFolder,
      BACKUP_KEY: key.setting,
      BACKUP_CHANGES_SECONDS: '4',
    },
  })
  onTestFinished(() => cluster.remove())
  const { report } = cluster
  const workload = await startWorkload(report, { sellers: 2, buyers: 4, restMs: 50 })
  onTestFinished(() => workload.stop())
  const pieces = () =>
    readdirSync(repositoryFolder).filter((name) => name.startsWith('changes-')).length
  await until(() => pieces() > 0, 'changes follow the first backup')
  await tradeOnce(report)
  await tradeOnce(report)
  // Meanwhile, the changes come from the tail of another member.
  expect(await cluster.agoraMeanwhile(['restart', 'customers-0'])).toMatchObject({ status: 0 })
  await tradeOnce(report)
  const before = pieces()
  await until(() => pieces() > before + 1, 'more pieces are stored')
  expect(await cluster.agoraMeanwhile(['backup', '--now'])).toMatchObject({ status: 0 })

  const names = backupsAmong(await repository.list()).map(({ name }) => name)
  const [first, later] = [await unpack(String(names.at(-1))), await unpack(String(names[0]))]
  const { marketplace } = later.found.manifest
  await until(() => hasReached(later.positions, marketplace), 'the changes have passed the backup')
  await workload.stop()
  const [began, expected] = [await contentsOf(first.path), await contentsOf(later.path)]
  for (const table of ['customers.refunds', 'products.sales', 'products2.sales']) {
    expect(expected.rows[table]?.length, table).toBeGreaterThan(began.rows[table]?.length ?? 0)
  }

  const ending = await repositoryEndingAt(later.positions, marketplace)
  const { totals } = await rollForward({ ...first, repository: ending, key })
  expect((await readHeader(first.path)).positions).toEqual(later.positions)
  expect(await contentsOf(first.path)).toEqual(expected)
  expect(totals).toEqual(later.found.manifest.totals)
})
