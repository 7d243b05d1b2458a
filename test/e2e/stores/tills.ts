/** Tills: their units, their reports and their disks. */
import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { measureTill } from '../../../lab/bench/marketplace/tills.ts'
import { eventually } from '../../../platform/until.ts'
import { clientFor, send } from '../../../seller/till/link.ts'
import type { Till } from '../../../seller/till/till.ts'
import { expectNoDifferences } from '../audit.ts'
import { command } from '../commands.ts'
import { password } from '../../../operations/demo/people.ts'
import { uniqueName } from '../people.ts'
import { type Town, toAda } from './town.ts'

const senderOf = (storeId: number, { books }: Till) => ({
  storeId,
  tillId: books.facts.identity?.id,
})

export function tillTests(town: () => Town): void {
  const asSeller = (words: string) => command(town().cluster, 'seller', ...words.split(' '))
  const json = async (words: string) => JSON.parse((await asSeller(`${words} --json`)).stdout)

  function fileWith(secret: string): string {
    const path = join(town().cluster.report.dataDir, uniqueName('secret'))
    writeFileSync(path, secret)
    return path
  }

  /** The command line of a store's till. */
  function tillOf(id: number, name = 'till') {
    const folder = join(town().cluster.report.dataDir, `${name}-${id}`)
    const start = [`${id}`, '--dir', folder]
    const till = (words: string) => command(town().cluster, 'till', ...start, ...words.split(' '))
    const connect = (key: string) =>
      command(town().cluster, 'till', ...start, 'connect', '--key-file', fileWith(key))
    return { till, connect, start, folder }
  }

  /** Of ten units, six are its own, and two are for sale online. */
  async function stockedTill() {
    const { seller, sellerName, itemId, stock } = await town().newTrade(10)
    const { id, key } = await seller.openStore({ name: 'Harbour' })
    const commandLine = tillOf(id)
    expect((await commandLine.connect(key)).status).toBe(0)
    await seller.setStock(id, { itemId, own: 6, online: 2 })
    const books = async () => ({
      ...(await stock())?.shelves[0],
      mustCount: (await seller.listStores())[0]?.mustCount,
    })
    /** A command waits only a moment for an update, and then shows what the till knows. */
    const stockShows = (text: string) =>
      eventually(async () =>
        expect((await commandLine.till('stock --json')).stdout).toContain(text),
      )
    return { ...commandLine, seller, sellerName, id, key, itemId, books, stockShows }
  }

  it('sells offline, says what it has to report, and reports it when it is back [T3]', async () => {
    const account = ['create-account', uniqueName('s'), '--password-file', fileWith(password)]
    await command(town().cluster, 'seller', ...account)
    const { id: itemId } = await json('put Lamp --category 2 --price 12 --quantity 10')
    const { id, key } = await json('stores open Harbour')
    const { till, start } = tillOf(id)
    const connected = town().cluster.agora(['till', ...start, 'connect', '--key-file', '-'], {
      input: key,
    })
    expect(connected.stdout).toBe(`Store ${id}, Harbour: online.\n`)
    await asSeller(`stores set ${id} ${itemId} --own 6 --online 2`)
    const shelf = async () => (await json('stores stock'))[0].shelves[0]
    const receipt = await till(`sell ${itemId} 2`)
    expect(receipt.stdout).toMatch(/Lamp +2 +12.00 USD +24.00 USD\nTotal 24.00/)
    await till('offline')
    await till(`sell ${itemId}`)
    expect(await till(`sell ${itemId} 4`)).toMatchObject({ status: 5, stdout: '' })
    const anyway = await till(`sell ${itemId} 4 --anyway`)
    expect(anyway.stderr).toMatch(/offline for \d+ \w+, 2 sales to report/)
    expect(await shelf()).toMatchObject({ own: 4, online: 2, sold: 2 })
    expect((await till('online')).stdout).toContain('online. Reported 2 sales.')
    expect(await shelf()).toMatchObject({ own: 0, online: 1, sold: 7, corrected: 0 })
    expect((await asSeller(`stores receipts ${id}`)).stdout).toMatch(/4 × Lamp +48.00 USD/)
  })

  it('sells a draft by its new barcode on holiday, and takes units back [T16, T17, I27]', async () => {
    const { till, seller, id, itemId, books, stockShows } = await stockedTill()
    await stockShows(itemId)
    await seller.editItem(itemId, { barcode: '036000291452', isDraft: true })
    await seller.startHoliday('')
    await stockShows('"barcode":"036000291452"')
    await till('offline')
    const sell = async (words: string) => JSON.parse((await till(`sell ${words} --json`)).stdout)
    const mistake = await sell('0036000291452 22 --anyway')
    expect((await till(`void ${mistake.number}`)).stdout).toContain('To pay back')
    const { number } = await sell('036000291452 3')
    await till(`return ${number} 036000291452`)
    expect((await till(`return ${number} ${itemId} 3`)).stderr).toContain('has 2 left to return')
    await till('online')
    expect(await books()).toMatchObject({
      own: 4,
      online: 2,
      sold: 2,
      corrected: 0,
      mustCount: false,
    })
    expect((await seller.listReceipts(id)).items).toMatchObject([
      { lines: [{ quantity: 3, returned: 1 }] },
      { isVoid: true },
    ])
    await expectNoDifferences(town().cluster)
  })

  it('restored from a backup counts no sale twice, and is asked to count [T5, T6]', async () => {
    const { till, itemId, folder, books, stockShows } = await stockedTill()
    await stockShows(itemId)
    await till('offline')
    await till(`sell ${itemId}`)
    cpSync(folder, `${folder}.backup`, { recursive: true })
    await till(`sell ${itemId} 2`)
    await till('online')
    expect(await books()).toMatchObject({ mustCount: false })
    cpSync(`${folder}.backup`, folder, { recursive: true })
    await till(`sell ${itemId}`)
    expect((await till('online')).stderr).toContain('Please count 1 item')
    expect(await books()).toMatchObject({ sold: 4, mustCount: true })
    await till(`count ${itemId} 5`)
    expect(await books()).toMatchObject({ own: 3, online: 2, corrected: 1, mustCount: false })
  })

  it('whose disk is lost gets a new key, and is asked to count [T5, T6, T12]', async () => {
    const { till, connect, sellerName, id, itemId, folder, books } = await stockedTill()
    await till(`sell ${itemId}`)
    await till('offline')
    await till(`sell ${itemId} 2`)
    rmSync(folder, { recursive: true })
    expect((await till('stock')).stderr).toContain(`./agora seller stores key ${id}`)
    expect((await connect('k'.repeat(43))).status).toBe(3)
    await command(
      town().cluster,
      'seller',
      'login',
      sellerName,
      '--password-file',
      fileWith(password),
    )
    const { key } = await json(`stores key ${id}`)
    expect((await connect(key)).stderr).toContain('Please count 1 item')
    expect(await books()).toMatchObject({ sold: 1 })
    expect(await json('stores')).toMatchObject([{ mustCount: true }])
    await till(`count ${itemId} 5`)
    expect(await books()).toMatchObject({ own: 3, online: 2, corrected: -2, mustCount: false })
  })

  it('is the only one with its key, also beside a copy of its folder [T12, T24]', async () => {
    const { till, seller, id, key, itemId, folder, books, stockShows } = await stockedTill()
    await stockShows(itemId)
    const second = tillOf(id, 'second')
    expect(await second.connect(key)).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('Another till uses this key'),
    })
    expect((await second.till(`sell ${itemId}`)).stderr).toContain('There is no till')
    await till('offline')
    const copy = tillOf(id, 'copy')
    cpSync(folder, copy.folder, { recursive: true })
    const refused = {
      status: 5,
      stderr: expect.stringContaining('Another till may have its units'),
    }
    expect(await copy.till(`sell ${itemId}`)).toMatchObject(refused)
    expect((await copy.connect(key)).status).toBe(3)
    expect((await till('online')).stdout).toContain('online.')
    expect((await copy.connect((await seller.replaceStoreKey(id)).key)).status).toBe(0)
    expect((await copy.till(`sell ${itemId} 6`)).status).toBe(0)
    await eventually(async () => expect((await till('status')).stderr).toContain('was replaced'))
    expect(await till(`sell ${itemId}`)).toMatchObject(refused)
    await eventually(async () => {
      await copy.till('status')
      expect(await books()).toMatchObject({ own: 0, sold: 6, corrected: 0 })
    })
  })

  it('and the warehouse share an order, whose seller ends one part at a time [T11]', async () => {
    const { open, order, seller, sellerName } = await town().newTrade(3)
    await open({ online: 1 })
    const { id } = await order(3, toAda)
    const part = (await seller.listStoreOrders()).items[0]?.id
    await asSeller(`login ${sellerName} --password-file ${fileWith(password)}`)
    expect((await asSeller('stores orders')).stdout).toContain(`${id} (part ${part})`)
    expect(await asSeller(`stores delivered ${part}`)).toMatchObject({
      stdout: `Order ${id} (part ${part}): the part with 2 × Desk Lamp is delivered.\n`,
      stderr: expect.stringContaining(`Order ${id} is still open: 1 × Desk Lamp.`),
    })
    await asSeller(`stores cancel ${id}`)
    expect((await seller.getOrder(id)).lines).toMatchObject([{ shipped: 2, cancelled: 1 }])
  })

  it('gives the same answer to a report that is repeated, at once or late [T4]', async () => {
    const { open, itemId, stock } = await town().newTrade(9)
    const { till, link, id, key } = await open({ own: 9 })
    const signal = new AbortController().signal
    const servers = town().cluster.report.sellers
    const clients = servers.map((one) => clientFor({ storeId: id, key, servers: [one] }, signal))
    till.sell([{ itemId, quantity: 2 }])
    const { request } = till.ask()
    const repeat = () => Promise.all(clients.map((api) => send(api, senderOf(id, till), request)))
    const answers = await repeat()
    till.sell([{ itemId, quantity: 1 }])
    await link.catchUp()
    answers.push(...(await repeat()))
    expect(answers.map(({ taken }) => taken)).toEqual(Array(4).fill([2]))
    expect(answers.map(({ news: update }) => update?.countRound)).toEqual([0, 0, 0, 0])
    expect((await stock())?.shelves).toMatchObject([{ own: 6, sold: 3 }])
  })

  it('keeps recalled units until it has given them back [T1, T2]', async () => {
    const { open, seller, itemId, stock } = await town().newTrade(6)
    const { till, link, id } = await open({ own: 5 })
    await expect(seller.changeUnits(itemId, -2)).rejects.toMatchObject({ code: 'TOO_FEW_UNITS' })
    till.switchNetwork({ isOn: false })
    till.sell([{ itemId, quantity: 3 }])
    const asked = await seller.setStock(id, { itemId, own: 0, online: 5 })
    expect(asked).toMatchObject({ forSale: 1, shelves: [{ own: 5, online: 0, recall: 5 }] })
    till.switchNetwork({ isOn: true })
    await link.catchUp()
    const shelves = [{ own: 0, online: 2, recall: 0, sold: 3 }]
    expect(await stock()).toMatchObject({ forSale: 3, warehouse: 1, shelves })
  })

  it('counts again if the seller has brought units that it did not know of [T6]', async () => {
    const { open, seller, itemId, stock } = await town().newTrade(14)
    const { till, link, id } = await open({ own: 4 })
    till.switchNetwork({ isOn: false })
    till.count([{ itemId, quantity: 4 }])
    await seller.setStock(id, { itemId, online: 10 })
    till.switchNetwork({ isOn: true })
    await link.catchUp()
    expect((await stock())?.shelves).toMatchObject([{ own: 4, online: 10, corrected: 0 }])
    expect(await seller.listStores()).toMatchObject([{ mustCount: true }])
  })

  it('goes on after a thief has used the highest number, and gets all news of another epoch [T12]', async () => {
    const { open, itemId, stock } = await town().newTrade(1)
    const { till, link, id, key } = await open({ own: 1 })
    const servers = town().cluster.report.sellers
    const api = clientFor({ storeId: id, key, servers }, new AbortController().signal)
    const { request } = till.ask()
    expect((await send(api, senderOf(id, till), { ...request, epoch: 1 })).news?.isWhole).toBe(true)
    const number = Number.MAX_SAFE_INTEGER
    const last = { number, id: 'abcdefgh', atMs: 0, kind: 'start', lines: [] } as const
    await send(api, senderOf(id, till), { ...request, reports: [last] })
    await link.catchUp()
    till.sell([{ itemId, quantity: 1 }])
    expect(await link.catchUp()).toBe(true)
    expect((await stock())?.shelves).toMatchObject([{ sold: 1 }])
  })

  it('learns of new prices, and keeps its items from being removed [T13]', async () => {
    const { open, seller, itemId } = await town().newTrade(2)
    const { till, link, id } = await open({ own: 2 })
    await seller.changePrice(itemId, { amount: 7, currency: 'USD' })
    await expect(seller.removeItems([itemId])).rejects.toMatchObject({ code: 'STILL_IN_STORES' })
    await link.catchUp()
    expect(till.sell([{ itemId, quantity: 1 }]).total.amount).toBe(7)
    await seller.setStock(id, { itemId, own: 0 })
    await link.catchUp()
    expect(await seller.removeItems([itemId])).toBe(1)
  })

  // `./agora bench features stores` does the same with 10,000 on a whole cluster, and takes the time.
  it('reports hundreds of sales after it was offline, each of them once [T4]', async () => {
    const { street } = await town().newTrade(0)
    expect((await measureTill(street, 600)).counted).toBe(1_200)
  })
}
