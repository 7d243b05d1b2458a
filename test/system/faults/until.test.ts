/**
 * A vandal works while people trade, and the operator goes back on the same machine. The tests go on
 * with the same marketplace, in order.
 */
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { createKeyFile, type OperatorKey } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { runningProcesses } from '../../../operations/cluster/processes/running.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { lamp, password, usd } from '../../../operations/demo/people.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { Machine } from './machines.ts'
import { lastPiece, storedUpTo } from './stored.ts'

const root = folderForAll()
const folder = join(root, 'backups')
const repository = openFolderRepository(folder)
const keyFile = join(root, 'backup.key')
const restore = ['restore', '--key', keyFile, '--yes']
const address = { name: 'Bo Lind', line1: '12 Main Street', city: 'Boulder', country: 'US' }

let key: OperatorKey
let machine: Machine
let report: ReadyReport
let seller: SellerClient
let itemId: string
/** To which the operator goes back. */
let time: string
let keeper: Ordered
let refunded: Ordered
let leaver: Ordered
let latecomer: Ordered
let payoutId: string

type Ordered = {
  readonly buyer: BuyerClient
  readonly purchaseId: string
  readonly orderId: number
}

async function order(username: string, known?: BuyerClient): Promise<Ordered> {
  const buyer = known ?? (await newBuyer(report, username))
  await buyer.addToCart(itemId, 1)
  await buyer.setDelivery({ address })
  const { id: purchaseId } = await buyCart(buyer)
  const [placed] = (await seller.listOrders({ purchaseId })).items
  return { buyer, purchaseId, orderId: placed?.id ?? 0 }
}

const stored = (): Promise<string> => storedUpTo(repository, key, report)

const json = async (...words: string[]) =>
  JSON.parse((await machine.succeed([...words, '--json'])).out)

const logIn = (username: string) =>
  createBuyerClient({ servers: report.buyers }).login({ username, password })

async function stopAndMoveTo(name: string): Promise<void> {
  await machine.succeed(['down'])
  renameSync(join(machine.folder, '.agora'), join(machine.folder, name))
}

describe('./agora restore --until', { ...needs(linux), timeout: 600_000 }, () => {
  beforeAll(async () => {
    mkdirSync(folder)
    key = await createKeyFile(keyFile)
    machine = new Machine(join(root, 'machine'), {
      BACKUP_DIR: folder,
      BACKUP_KEY: key.setting,
      BACKUP_CHANGES_SECONDS: '2',
      PRODUCT_GROUPS: '2',
      ARGON2_MEMORY_KIB: '1024',
      PAYMENT_APPROVAL_RATE: '1',
      PAYOUT_HOLD_DAYS: '0',
      SESSION_IDLE_SECONDS: '86400',
    })
    const shape = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`
    report = await machine.up(shape.split(' '))
    seller = await newSeller(report, 'ada')
    await machine.succeed(['backup', '--now'])
    await seller.setBankAccount({ holder: 'Ada', number: 'DE89370400440532013000', password })
    await seller.setShipping({ zones: [{ countries: ['US'], first: usd(0), further: usd(0) }] })
    itemId = (await seller.createItem({ ...lamp, price: usd(1_000), quantity: 9 })).item.id
    keeper = await order('keeper')
    await seller.shipOrder(keeper.orderId)
    refunded = await order('refunded')
    leaver = await order('leaver')
    await newBuyer(report, 'victim')
    await eventually(async () => expect((await seller.balance()).available).toEqual(usd(1_000)))
    time = await stored()

    const { run } = await json('payouts', 'run')
    payoutId = (await json('payouts', 'list')).items[0].id
    await machine.succeed(['payouts', 'paid', run.id, '--reference', 'Bank 7', '--without-file'])
    for (const { id } of await keeper.buyer.addresses()) await keeper.buyer.eraseAddress(id)
    await refunded.buyer.cancelOrder(refunded.orderId)
    await eventually(async () => {
      const { lines } = await refunded.buyer.getPurchase(refunded.purchaseId)
      expect(lines).toMatchObject([{ refunded: 1 }])
    })
    await seller.shipOrder(leaver.orderId)
    await leaver.buyer.deleteAccount({ password })
    latecomer = await order('latecomer')
    await machine.succeed(['items', 'hide', itemId, '--reason', 'Ha'])
    await machine.succeed(['accounts', 'delete', 'buyer', 'victim', '--yes'])
    for (const name of ['leaver', 'victim']) {
      await eventually(() => expect(logIn(name)).rejects.toThrow())
    }
    await stored()
  }, 600_000)

  afterAll(async () => {
    await machine.run(['down', '--purge'])
  }, 600_000)

  it('says how to make room, and refuses a time before the oldest backup or in the future', async () => {
    expect((await machine.run([...restore, '--until', time])).said).toContain(
      'mv .agora .agora-old',
    )
    await stopAndMoveTo('.agora-old')
    const { code, said } = await machine.run([...restore, '--until', '2020-01-01 12:00'])
    expect([code, said]).toEqual([2, expect.stringContaining('oldest')])
    const late = await machine.run([...restore, '--until', '2999-01-01 12:00'])
    expect([late.code, late.said]).toEqual([2, expect.stringContaining('in the future')])
  })

  it('names a damaged piece, with a command that restores what is sound', async () => {
    const name = await lastPiece(repository)
    const bytes = readFileSync(join(folder, name))
    writeFileSync(join(folder, name), bytes.subarray(0, -20))
    const words = [...restore, '--rehearse']
    const refused = await machine.run(words)
    const [, advised = ''] = /^ {2}\.\/agora (restore .*)$/m.exec(refused.said) ?? []
    const { code, said } = await machine.run(advised.split(' '))
    writeFileSync(join(folder, name), bytes)
    const undone = readFileSync(join(machine.folder, '.agora-rehearsal/undone.txt'), 'utf8')
    expect(undone).toContain('cannot be checked')
    await machine.succeed(['down', '--purge', '--data-dir', '.agora-rehearsal'])
    expect([refused.code, refused.said]).toEqual([2, expect.stringContaining(name)])
    expect([code, said]).toEqual([0, expect.stringMatching(/cannot be checked.*no differences/s)])
  })

  it('undoes the work of the vandal, but no payment and no erasure of a holder', async () => {
    const words = [...restore, '--until', time, '--undelete']
    const directory = new ClusterDirectory(join(machine.folder, '.agora'))
    const first = machine.start(words)
    await until(() => runningProcesses(directory).length === 4, 'its processes run')
    first.child.kill('SIGINT')
    expect(await first.ended).toMatchObject({
      code: 130,
      said: expect.stringContaining('(victim), by the command line\nThey come back'),
    })
    const { code, said } = await machine.run(words)
    // The payment of the purchase that is undone waits for the operator.
    expect(code, said).toBe(5)
    expect(said).toContain('Going on with')
    const enter = `./agora payouts enter ${payoutId} 10.00 --reference 'Bank 7'`
    expect(said).toContain(enter)
    expect(readFileSync(join(directory.path, 'undone.txt'), 'utf8')).toContain('hide item')

    report = await machine.up()
    await expect(logIn('leaver')).rejects.toMatchObject({ status: 401 })
    await logIn('victim')
    expect(await keeper.buyer.addresses()).toEqual([])
    expect(await seller.getOrder(leaver.orderId)).toMatchObject({ state: 'shipped' })
    expect(await seller.getOrder(refunded.orderId)).toMatchObject({ state: 'cancelled' })
    const ledger = readFileSync(join(directory.path, 'payment/ledger.jsonl'), 'utf8')
    expect(ledger.match(/"type":"refund"/g)).toHaveLength(1)
    const lines = [{ itemId, quantity: 1, seller: { username: 'ada' } }]
    expect((await json('lost-payments')).items).toMatchObject([{ id: latecomer.purchaseId, lines }])
    await machine.succeed(['lost-payments', 'refund', latecomer.purchaseId])
    expect((await order('keeper', keeper.buyer)).orderId).toBeGreaterThan(latecomer.orderId)

    expect((await machine.run(['payouts', 'run'])).said).toContain('Payouts are locked')
    await machine.succeed(['payouts', 'enter', payoutId, '10.00', '--reference', 'Bank 7'])
    expect((await seller.balance()).paidOut).toEqual(usd(1_000))
    await machine.succeed(['audit'])
  })

  it('goes back once more, and keeps the payments of both marketplaces', async () => {
    await machine.succeed(['backup', '--now'])
    await stopAndMoveTo('.agora-old-2')
    const { said, out } = await machine.run([...restore, '--until', time])
    expect(said).toContain('They stay deleted')
    report = await machine.up()
    for (const name of ['leaver', 'victim']) {
      await expect(logIn(name)).rejects.toMatchObject({ status: 401 })
    }
    // That of the latecomer is refunded, and the keeper's second one is undone now.
    const { items } = await json('lost-payments')
    expect(items).toMatchObject([{ buyer: { name: 'keeper' } }])
    expect(items[0].id).not.toBe(latecomer.purchaseId)
    expect(out).toContain(`took 1 × ${itemId} off sale`)
    const { quantity } = (await seller.getItem(itemId)).item
    await machine.succeed(['lost-payments', 'keep', items[0].id])
    expect((await seller.getItem(itemId)).item.quantity).toBe(quantity)
    await machine.succeed(['audit'])
    for (const old of ['.agora-old', '.agora-old-2']) {
      await machine.succeed(['down', '--purge', '--data-dir', old])
    }
    await logIn('keeper')
  })
})
