/** The operator of sud goes back with `restore --until`, while its partner nord remembers everything. */
import { mkdirSync, readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { Machine, type Settings } from './machines.ts'
import { storedUpTo } from './stored.ts'

const root = folderForAll()
const keyFile = join(root, 'backup.key')
const address = { name: 'Bo Lind', line1: '12 Main Street', city: 'Boulder', country: 'US' }

type Market = { machine: Machine; shape: string[]; report: ReadyReport; seller: SellerClient }
type Bought = { buyer: BuyerClient; id: string }

const machines: Machine[] = []
let sud: Market
let nord: Market
let vaseId: string
let time: string
/** By buyers at sud, before the time. nord then cancels one of two cups, and all of the bowls. */
let cups: Bought
let bowls: Bought
/** After the time: at sud from both marketplaces, and at nord from sud. */
let mixed: Bought
let vase: Bought

async function open(name: string, port: number, settings: Settings = {}): Promise<Market> {
  const machine = new Machine(join(root, name), {
    ARGON2_MEMORY_KIB: '1024',
    PAYMENT_APPROVAL_RATE: '1',
    SESSION_IDLE_SECONDS: '86400',
    ...settings,
  })
  machines.push(machine)
  const sizes = '--customers 1 --products 1 --sellers 1 --buyers 1'
  const shape = `${sizes} --base-port ${port}`.split(' ')
  const report = await machine.up(shape)
  const seller = await newSeller(report)
  await seller.setShipping({ zones: [{ countries: ['US'], first: usd(100), further: usd(0) }] })
  return { machine, shape, report, seller }
}

async function offer({ seller }: Market, name: string, quantity: number): Promise<string> {
  return (await seller.createItem({ ...lamp, name, price: usd(700), quantity })).item.id
}

async function buy({ report }: Market, units: Record<string, number>): Promise<Bought> {
  const buyer = await newBuyer(report)
  for (const [name, quantity] of Object.entries(units)) {
    const find = async () => (await buyer.search({ keywords: [name] })).items[0]
    await until(async () => (await find()) !== undefined, `${name} is offered`)
    const item = await find()
    await buyer.addToCart(item?.id ?? '', quantity)
  }
  await buyer.setDelivery({ address })
  return { buyer, id: (await buyCart(buyer)).id }
}

async function orderAtNord(name: string) {
  const find = async () =>
    (await nord.seller.listOrders()).items.find(({ lines }) => lines[0]?.name === name)
  await until(async () => (await find()) !== undefined, `nord has the order of ${name}`)
  return (await find()) as NonNullable<Awaited<ReturnType<typeof find>>>
}

/** What the mock of sud has paid back in all. */
const repaid = (): number =>
  readFileSync(join(sud.machine.folder, '.agora/payment/ledger.jsonl'), 'utf8')
    .split('\n')
    .filter((line) => line.includes('"type":"refund"'))
    .reduce((sum, line) => sum + Number(/"amount":(\d+)/.exec(line)?.[1]), 0)

const json = async (...words: string[]) =>
  JSON.parse((await sud.machine.run([...words, '--json'])).out)

describe('./agora restore --until in a consortium', { ...needs(linux), timeout: 600_000 }, () => {
  beforeAll(async () => {
    const folder = join(root, 'backups')
    mkdirSync(folder)
    const key = await createKeyFile(keyFile)
    const backups = { BACKUP_DIR: folder, BACKUP_KEY: key.setting, BACKUP_CHANGES_SECONDS: '2' }
    sud = await open('sud', firstPort, backups)
    nord = await open('nord', firstPort + 200)
    const lineOf = async ({ machine }: Market, name: string) =>
      (await machine.succeed(['consortium', 'key', '--name', name])).out.trim()
    const [ofSud, ofNord] = [await lineOf(sud, 'sud'), await lineOf(nord, 'nord')]
    await sud.machine.succeed(['consortium', 'add', ofNord])
    await nord.machine.succeed(['consortium', 'add', ofSud])
    vaseId = await offer(sud, 'Vase', 1)
    await offer(sud, 'Spoon', 5)
    for (const name of ['Cup', 'Bowl', 'Plate']) await offer(nord, name, 5)
    await sud.machine.succeed(['backup', '--now'])
    cups = await buy(sud, { Cup: 2 })
    bowls = await buy(sud, { Bowl: 2 })
    const [ofCups, ofBowls] = [await orderAtNord('Cup'), await orderAtNord('Bowl')]
    const stored = () => storedUpTo(openFolderRepository(folder), key, sud.report)
    time = await stored()

    const oneCup = [{ itemId: ofCups.lines[0]?.itemId ?? '', quantity: 1 }]
    await nord.seller.cancelOrder(ofCups.id, { lines: oneCup, restock: true })
    await eventually(() => expect(repaid()).toBe(700))
    await nord.seller.cancelOrder(ofBowls.id, { restock: true })
    await eventually(() => expect(repaid()).toBe(2_200))
    mixed = await buy(sud, { Plate: 1, Spoon: 1 })
    vase = await buy(nord, { Vase: 1 })
    await orderAtNord('Plate')
    await until(
      async () => (await sud.seller.listOrders()).items.length === 2,
      'sud has both orders',
    )
    await stored()
    await sud.machine.succeed(['down'])
    renameSync(join(sud.machine.folder, '.agora'), join(sud.machine.folder, '.agora-old'))
  }, 600_000)

  afterAll(async () => {
    await machines[0]?.run(['down', '--purge', '--data-dir', '.agora-old'])
    for (const machine of machines) await machine.run(['down', '--purge'])
  }, 600_000)

  it('asks no partner in a rehearsal', async () => {
    const words = ['restore', '--key', keyFile, '--yes', '--until', time, '--rehearse']
    const { out, said } = await sud.machine.run(words)
    await sud.machine.succeed(['down', '--purge', '--data-dir', '.agora-rehearsal'])
    expect(out).toContain('booked refund')
    expect(out + said).not.toMatch(/buyers at nord|nord\//)
  })

  it("takes off sale what the partner's buyers have paid for, before anybody is served", async () => {
    const restored = await sud.machine.run(['restore', '--key', keyFile, '--yes', '--until', time])
    expect(restored.out, restored.said).toContain(`nord/${vase.id}: took 1 × ${vaseId} off sale`)
    await sud.machine.up()
    expect((await sud.seller.getItem(vaseId)).item.quantity).toBe(0)
  })

  it('pays no refund again when the partner tells of it', async () => {
    await sud.machine.succeed(['consortium', 'resume'])
    // Once the lists agree about these two purchases, sud has taken the word of nord.
    await eventually(async () => {
      const { problem, differences } = await json('consortium', 'statement', 'nord')
      const ids = differences.map(({ purchaseId }: { purchaseId: string }) => purchaseId)
      expect([problem, ids.sort()]).toEqual([null, [mixed.id, vase.id].sort()])
    })
    await nord.seller.shipOrder((await orderAtNord('Cup')).id)
    const orderOf = async ({ buyer }: Bought) => (await buyer.listOrders()).items[0]
    await expect
      .poll(() => orderOf(cups))
      .toMatchObject({ state: 'shipped', lines: [{ shipped: 1, cancelled: 1 }] })
    expect(await orderOf(bowls)).toMatchObject({ state: 'cancelled' })
    const { money, differences }: AuditReport = await json('audit')
    expect(money).toMatchObject({ refunded: 2_200, owedToBuyers: 0, refundsForPartners: 0 })
    expect(differences.filter(({ subject }) => [cups.id, bowls.id].includes(subject))).toEqual([])
    expect(repaid()).toBe(2_200)
  })

  it("credits no seller with the price of the partner's goods", async () => {
    const [lost] = (await json('lost-payments')).items
    expect(lost).toMatchObject({
      id: mixed.id,
      amount: usd(1_600),
      shares: [{ amount: usd(800) }],
      advice: expect.stringContaining('nord still has an order'),
    })
    const { out } = await sud.machine.succeed(['lost-payments', 'keep', mixed.id])
    expect(out).toContain('kept 16.00 USD; credited 8.00 USD')
    const { money, differences }: AuditReport = await json('audit')
    expect(new Set(differences.map(({ kind }) => kind))).toEqual(new Set(['partner-statement']))
    expect(money.unexplained).toBe(0)
  })

  it('does the same after a lost disk, where nothing else needs settling', async () => {
    const itemId = await offer(sud, 'Jug', 3)
    const stored = await sud.machine.succeed(['backup', '--now'])
    const [name = ''] = /agora-\S+\.age/.exec(stored.out + stored.said) ?? []
    await buy(nord, { Jug: 2 })
    await sud.machine.succeed(['down', '--purge'])
    const { out, said } = await sud.machine.run(['restore', '--key', keyFile, '--yes', name])
    expect(out, said).toContain(`took 2 × ${itemId} off sale`)
    expect(out).not.toContain(vase.id)
    await sud.machine.up()
    expect((await sud.seller.getItem(itemId)).item.quantity).toBe(1)
  })

  it('keeps a partner paused that was away, and takes its units off sale when it is back', async () => {
    await sud.machine.succeed(['consortium', 'resume'])
    const itemId = await offer(sud, 'Pot', 3)
    const stored = await sud.machine.succeed(['backup', '--now'])
    const [name = ''] = /agora-\S+\.age/.exec(stored.out + stored.said) ?? []
    const pot = await buy(nord, { Pot: 2 })
    await nord.machine.succeed(['down'])
    await sud.machine.succeed(['down', '--purge'])
    const restored = await sud.machine.run(['restore', '--key', keyFile, '--yes', name])
    expect(restored.out, restored.said).toContain('Once it answers, ./agora consortium resume')
    await sud.machine.up()
    const tooEarly = await sud.machine.run(['consortium', 'resume'])
    expect(tooEarly).toMatchObject({ code: 1, out: expect.stringContaining('statement of nord') })
    expect((await json('consortium')).partners).toMatchObject([{ isPaused: true }])
    expect((await sud.seller.getItem(itemId)).item.quantity).toBe(3)

    await nord.machine.up()
    await expect
      .poll(async () => (await nord.machine.run(['consortium'])).out)
      .toContain('sud was restored')
    const { out } = await sud.machine.succeed(['consortium', 'resume'])
    expect(out).toContain(`nord/${pot.id}: took 2 × ${itemId} off sale`)
    expect(out).toContain('Trade with nord goes on')
    expect((await json('record')).items).toContainEqual(
      expect.objectContaining({
        subject: `purchase nord/${pot.id}`,
        note: `took 2 × ${itemId} off sale`,
      }),
    )
    expect(await json('consortium', 'resume')).toEqual({ resumed: [], settled: [], unread: [] })
    expect((await sud.seller.getItem(itemId)).item.quantity).toBe(1)
  })

  it('lets two marketplaces resume that were both restored', async () => {
    for (const { machine } of [sud, nord]) {
      await machine.succeed(['backup', 'both.gz'])
      await machine.succeed(['down', '--purge'])
    }
    for (const { machine, shape } of [sud, nord]) {
      await machine.up(shape)
      await machine.run(['restore', 'both.gz'])
    }
    expect((await json('consortium')).partners).toMatchObject([{ isPaused: true }])
    expect(await json('consortium', 'resume')).toMatchObject({ resumed: ['nord'], unread: [] })
  })
})
