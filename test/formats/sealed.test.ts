/** A key file, its BACKUP_KEY, a sealed backup, a piece and a picture of version 1 stay valid for ever. */
import { hash } from 'node:crypto'
import { createReadStream, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { changesIn, unsealPiece } from '../../operations/backup/changes/piece.ts'
import type { PictureGroup } from '../../operations/backup/pictures/groups.ts'
import { copiesIn } from '../../operations/backup/pictures/sealed.ts'
import { unseal } from '../../operations/backup/sealed/archive.ts'
import { readKeyFile } from '../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../operations/backup/repository/folder.ts'
import { parseMachineKey } from '../../operations/cluster/config/backup-key.ts'
import { assetPath } from '../../platform/assets.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'

const folder = assetPath('test/formats/sealed-1')
const setting =
  'age17ye3vgdrwce5zgy04ly0wzw4ufg8tudhzuk29lk5ajuv74f0f9kswx3m25.XASoeAB4eS0Avqm6Uk9PZ5u7G3Lp9ifFi71nVg5PAu4.144898dc'

it('opens whole, and new backups get a signature that its key verifies', async () => {
  const key = await readKeyFile(join(folder, 'made-up-key.txt'))
  expect(parseMachineKey(setting)).toEqual(key.machineKey)
  const path = join(temporaryFolder(), 'plain.gz')
  const chunks = createReadStream(join(folder, 'backup.tar.age'))
  expect(await unseal({ name: 'the sample', chunks }, key, path)).toMatchObject({
    marketplace: '0123456789ab',
    serial: 0,
    lineage: [],
    totals: { 'customers.accounts': 3 },
    carried: {
      settings: { CURRENCY: 'EUR' },
      files: { SCREENING_RULES: 'rules: []\n' },
      shape: { customers: 3, basePort: 5000 },
    },
  })
  expect(String(gunzipSync(readFileSync(path)))).toBe('the plain backup\n')
})

it('a piece opens whole', async () => {
  const key = await readKeyFile(join(folder, 'made-up-key.txt'))
  const name = 'changes-0123456789ab-000000000000007.tar.age'
  const chunks = createReadStream(assetPath(`test/formats/changes-1/${name}`))
  const path = join(temporaryFolder(), 'changes.gz')
  expect(await unsealPiece({ name, chunks }, key, path)).toMatchObject({
    marketplace: '0123456789ab',
    serial: 7,
    previous: 5,
    stream: 2,
    from: { customers: 40, ledger: 6 },
    cuts: [{ atMs: Date.parse('2027-01-04T13:00:00Z'), positions: { customers: 41, ledger: 7 } }],
  })
  const changes = []
  for await (const change of changesIn(path)) changes.push(change)
  expect(changes).toEqual([
    { part: 'customers', position: 41, text: '[41,[]]' },
    { part: 'ledger', position: 7, text: expect.stringMatching(/^\[7,\{"reference":"p1",/) },
  ])
})

it('the copy of a picture is found by its name, and opens whole', async () => {
  const key = await readKeyFile(join(folder, 'made-up-key.txt'))
  const repository = openFolderRepository(assetPath('test/formats/picture-1'))
  const getBinding = async () => ({ marketplace: '0123456789ab', former: [] })
  const copyOf = await copiesIn({ repository, key }, [{ getBinding } as unknown as PictureGroup])
  const bytes = Buffer.from('the picture')
  expect(await copyOf(hash('sha256', bytes))).toEqual({ bytes })
})
