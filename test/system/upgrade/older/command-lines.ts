/** The seller's and the buyer's command line of a release, and its till, with our servers. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import type { SellerClient } from '../../../../seller/api.ts'
import { plan } from '../../../../seller/import/plan/testing.ts'
import { ImportRun, listOwnItems } from '../../../../seller/import/run.ts'
import { until } from '../../../../platform/until.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, password, usd } from '../../../../operations/demo/people.ts'
import { newSeller, uniqueName } from '../../../e2e/people.ts'
import { environmentFor, type Release } from '../release.ts'

type Setting = { readonly cluster: TestCluster; readonly release: Release }

const csv = `name,category,price,quantity,condition,keywords,sku
Trail Shoe,2,89.90,5,new,shoe trail,TS-42
Cork mat,2,12.00,3,used,cork,
`

export function commandLineTests(setting: () => Setting): void {
  const run = (words: string, input?: string) =>
    setting().release.agora(setting().cluster, words.split(' '), input)
  const json = (words: string) => JSON.parse(run(`${words} --json`).stdout)
  const pathOf = (name: string): string => join(setting().cluster.report.dataDir, name)
  const buy = () => run('buyer buy --card-file -', JSON.stringify(goodCard))
  /** The same seller, with a client of this version. */
  let seller: SellerClient
  const putUp = async (name: string): Promise<string> =>
    (await seller.createItem({ ...lamp, name, description: 'With a description.' })).item.id

  beforeAll(async () => {
    const name = uniqueName('u')
    seller = await newSeller(setting().cluster.report, name)
    expect(run(`seller login ${name} --password-file -`, password).status).toBe(0)
    expect(run(`buyer create-account ${name} --password-file -`, password).status).toBe(0)
  })

  it('import a file once, list its items, and search and buy them', async () => {
    writeFileSync(pathOf('items.csv'), csv)
    for (let time = 0; time < 2; time += 1) {
      expect(run(`seller import ${pathOf('items.csv')}`).status).toBe(0)
    }
    const { items } = await seller.listItems()
    expect(items).toMatchObject([{ name: 'Cork mat' }, { name: 'Trail Shoe', sku: 'TS-42' }])
    const id = items[1]?.id
    expect(run('seller items').stdout).toMatch(/Trail Shoe.* 89\.90 USD/)
    expect(run('buyer search trail').stdout).toMatch(new RegExp(`${id} +Trail Shoe`))
    expect(run(`buyer add ${id} 2`).status).toBe(0)
    expect(run('buyer cart').stdout).toContain('179.80 USD')
    expect(buy()).toMatchObject({ status: 0, stdout: expect.stringContaining('for 179.80 USD') })
  })

  it('take turns with our importer, and bring no unit back', async () => {
    const list = (quantity: number) => `name,sku,price,quantity\nTin jug,TJ,11,${quantity}`
    const jug = async () => (await listOwnItems(seller)).find(({ sku }) => sku === 'TJ')
    const theirs = (quantity: number) => {
      writeFileSync(pathOf('jugs.csv'), list(quantity))
      run(`seller import ${pathOf('jugs.csv')} --update`)
    }
    const ours = async (quantity: number) => {
      const planned = await plan(list(quantity), await listOwnItems(seller))
      await new ImportRun(planned.file, planned).send(seller)
    }
    await ours(10)
    await seller.changeUnits((await jug())?.id ?? '', -3)
    theirs(10)
    expect(await jug()).toMatchObject({ quantity: 7 })
    theirs(12)
    await seller.changeUnits((await jug())?.id ?? '', -3)
    await ours(12)
    expect(await jug()).toMatchObject({ quantity: 9, imported: { quantities: [10, 12] } })
  })

  it('buy an item that was renamed in the cart only after the buyer has accepted it', async () => {
    const id = await putUp('Brass lamp')
    run(`buyer add ${id}`)
    // A price that fell is accepted without asking, and the name must not slip through with it.
    await seller.editItem(id, { name: 'Lampshade', price: usd(4_000) })
    const refused = buy()
    expect(refused.status).toBe(5)
    expect(refused.stderr).toContain('Lampshade had another name')
    expect(run('buyer cart').stderr).toContain('Brass lamp is now called Lampshade.')
    expect((await seller.getItem(id)).item.quantity).toBe(lamp.quantity)
    expect(run('buyer accept-prices').status).toBe(0)
    expect(buy()).toMatchObject({ status: 0, stdout: expect.stringContaining('for 40.00 USD') })
  })

  it('watch an item being edited', async () => {
    const { cluster, release } = setting()
    const id = await putUp('Candle')
    const argv = release.argv(['seller', 'watch'])
    const watch = spawn(process.execPath, argv, { env: environmentFor(cluster) })
    const closed = once(watch, 'close')
    let said = ''
    for (const stream of [watch.stdout, watch.stderr]) {
      stream.on('data', (text) => {
        said += text
      })
    }
    try {
      await until(() => said.includes('Watching'), 'it has shown the present state')
      expect(said).toContain('Candle')
      await seller.editItem(id, { name: 'Beeswax candle', description: 'Burns for a day.' })
      await until(() => said.includes('Beeswax candle'), 'it shows the new name')
    } finally {
      watch.kill()
      await closed
    }
  })

  it('sell at a till, also offline, and learn a new name', async () => {
    const name = 'Reading lamp of brushed brass, with a dimmer and a long arm'
    const itemId = await putUp(name)
    const { id, key } = json('seller stores open Harbour')
    await seller.setStock(id, { itemId, own: 4 })
    const till = (words: string, input?: string) =>
      run(`till ${id} --dir ${pathOf(`till-${id}`)} ${words}`, input)
    expect(till('connect --key-file -', key).status).toBe(0)
    till('offline')
    expect(till(`sell ${itemId} 3`).stdout).toContain('Reading lamp of')
    await seller.editItem(itemId, { name: 'Dimmable lamp' })
    expect(till('online').stdout).toContain('Reported 1 sale.')
    expect(till('stock').stdout).toContain('Dimmable lamp')
    const [stock] = (await seller.listStock({ item: itemId })).items
    expect(stock?.shelves).toMatchObject([{ own: 1, sold: 3 }])

    // The till is upgraded while it is offline, and goes on with its journal and its key.
    for (const words of ['offline', `sell ${itemId}`]) expect(till(words).status).toBe(0)
    const ours = ['till', String(id), '--dir', pathOf(`till-${id}`), 'online']
    expect(setting().cluster.agora(ours).stdout).toContain('Reported 1 sale.')
  })
}
