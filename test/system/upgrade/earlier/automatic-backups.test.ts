/** An empty machine is restored from the store that test/integration/upgrade/store/sealed.ts has left. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { usd } from '../../../../operations/demo/people.ts'
import { firstPort } from '../../../../platform/testing/ports.ts'
import { folderForAll } from '../../../../platform/testing/temporary-folder.ts'
import { createSellerClient } from '../../../../seller/api.ts'
import {
  oldFile,
  oldKeyFile,
  oldPeople,
  oldVersions,
} from '../../../integration/upgrade/old-data.ts'
import { Machine } from '../../faults/machines.ts'

const root = folderForAll()
const ports = ['--base-port', String(firstPort)]

// Earlier releases have stored no changes. test/formats/sealed.test.ts opens their sealed backups.
it.each(oldVersions.filter((version) => version >= 31))(
  'the last backup of version %i is restored with the changes that followed it',
  async (version) => {
    const store = join(root, `backups-${version}`)
    cpSync(oldFile(version, 'backups'), store, { recursive: true })
    const machine = new Machine(join(root, `machine-${version}`), { BACKUP_DIR: store })
    onTestFinished(async () => void (await machine.run(['down', '--purge'])))
    const { out, said } = await machine.succeed(['restore', '--key', oldKeyFile, '--yes', ...ports])
    expect(out + said).toMatch(/checked 2 purchases.* no differences/)

    const { sellers: servers } = await machine.up(ports)
    const seller = createSellerClient({ servers, giveUpAfterMs: 60_000 })
    onTestFinished(() => seller.close())
    await seller.login({ username: oldPeople.seller, password: oldPeople.password })
    // The second purchase, and the end of the pickup that nobody collected, are only in the changes.
    expect((await seller.listOrders()).items).toMatchObject([
      { state: 'open', total: usd(1_800) },
      { state: 'cancelled', refunded: usd(1_200) },
    ])
    expect((await seller.listItems()).items).toMatchObject([{ name: 'Cake', quantity: 7 }])
  },
)
