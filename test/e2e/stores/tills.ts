/** Tills: their units, their reports and their disks. */
import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { measureTill } from '../../../bench/stores/measures.ts'
import { clientFor, send } from '../../../stores/link.ts'
import { password, uniqueName } from '../people.ts'
import type { Town } from './town.ts'

export function tillTests(town: () => Town): void {
  /** A seller and a till on the command line, with ten units of one item. */
  async function atThePrompt() {
    const { cluster } = town()
    const run = (words: string, input = '') => cluster.agora(words.split(' '), { input })
    const json = (words: string) => JSON.parse(run(`${words} --json`).stdout)
    run(`seller create-account ${uniqueName('s')} --password-file -`, password)
    const itemId: string = json('seller put Lamp --category 2 --price 12 --quantity 10').id
    const { id, key } = json('seller stores open Harbour')
    const folder = join(cluster.report.dataDir, `till-${id}`)
    const till = (words: string, input = '') => run(`till ${id} --dir ${folder} ${words}`, input)
    expect(till('connect --key-file -', key).stdout).toBe(`Store ${id}, Harbour: online.\n`)
    run(`seller stores set ${id} ${itemId} --own 6 --online 2`)
    const shelf = () => json('seller stores stock')[0].shelves[0]
    const mustCount = (): boolean => json('seller stores')[0].mustCount
    return { run, json, till, id, itemId, folder, shelf, mustCount }
  }

  it('sells offline, says what it has to report, and reports it when it is back [T3]', async () => {
    const { till, run, id, itemId, shelf } = await atThePrompt()
    expect(till(`sell ${itemId} 2`).stdout).toMatch(/Lamp +2 +12.00 USD +24.00 USD\nTotal 24.00/)
    till('offline')
    till(`sell ${itemId}`)
    expect(till(`sell ${itemId} 4`)).toMatchObject({ status: 5, stdout: '' })
    expect(till(`sell ${itemId} 4 --anyway`).stderr).toMatch(
      /offline for \d+ \w+, 2 sales to report/,
    )
    expect(shelf()).toMatchObject({ own: 4, online: 2, sold: 2 })
    expect(till('online').stdout).toContain('online. Reported 2 sales.')
    expect(shelf()).toMatchObject({ own: 0, online: 1, sold: 7, corrected: 0 })
    expect(run(`seller stores receipts ${id}`).stdout).toMatch(/4 × Lamp +48.00 USD/)
  })

  it('restored from a backup counts no sale twice, and is asked to count [T5, T6]', async () => {
    const { till, itemId, folder, shelf, mustCount } = await atThePrompt()
    till('stock')
    till('offline')
    till(`sell ${itemId}`)
    cpSync(folder, `${folder}.backup`, { recursive: true })
    till(`sell ${itemId} 2`)
    till('online')
    expect(mustCount()).toBe(false)
    cpSync(`${folder}.backup`, folder, { recursive: true })
    till(`sell ${itemId}`)
    expect(till('online').stderr).toContain('Please count 1 item')
    expect([shelf().sold, mustCount()]).toEqual([4, true])
    till(`count ${itemId} 5`)
    expect([shelf(), mustCount()]).toMatchObject([{ own: 3, online: 2, corrected: 1 }, false])
  })

  it('whose disk is lost gets a new key, and is asked to count [T5, T6, T12]', async () => {
    const { till, json, id, itemId, folder, shelf, mustCount } = await atThePrompt()
    till(`sell ${itemId}`)
    till('offline')
    till(`sell ${itemId} 2`)
    rmSync(folder, { recursive: true })
    expect(till('stock').stderr).toContain(`./agora seller stores key ${id}`)
    expect(till('connect --key-file -', 'k'.repeat(43)).status).toBe(3)
    const { key } = json(`seller stores key ${id}`)
    expect(till('connect --key-file -', key).stderr).toContain('Please count 1 item')
    expect([shelf().sold, mustCount()]).toEqual([1, true])
    till(`count ${itemId} 5`)
    expect([shelf(), mustCount()]).toMatchObject([{ own: 3, online: 2, corrected: -2 }, false])
  })

  it('gives the same answer to a report that is repeated, at once or late [T4]', async () => {
    const { open, itemId, stock } = await town().newTrade(9)
    const { till, link, id, key } = await open({ own: 9 })
    const signal = new AbortController().signal
    const servers = town().cluster.report.sellers
    const clients = servers.map((one) => clientFor({ storeId: id, key, servers: [one] }, signal))
    till.sell([{ itemId, quantity: 2 }])
    const { request } = till.ask()
    const repeat = () => Promise.all(clients.map((api) => send(api, id, request)))
    const answers = await repeat()
    till.sell([{ itemId, quantity: 1 }])
    await link.catchUp()
    answers.push(...(await repeat()))
    expect(answers.map(({ taken }) => taken)).toEqual(Array(4).fill([2]))
    expect(answers.map(({ news }) => news?.countRound)).toEqual([0, 0, 0, 0])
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
    expect((await send(api, id, { ...request, epoch: 1 })).news?.isWhole).toBe(true)
    const number = Number.MAX_SAFE_INTEGER
    const last = { number, id: 'abcdefgh', atMs: 0, kind: 'start', lines: [] } as const
    await send(api, id, { ...request, reports: [last] })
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

  // `./agora bench stores` does the same with 10,000 on a whole cluster, and takes the time.
  it('reports thousands of sales after it was offline, each of them once [T4]', async () => {
    const { street } = await town().newTrade(0)
    expect((await measureTill(street, 2_000)).counted).toBe(4_000)
  })
}
