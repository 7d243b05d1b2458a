/** The operator goes back with `restore --until`, while Stripe remembers all that came later. */
import { mkdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { beginUnpaid, payingAt } from '../../e2e/stripe/market.ts'
import { startStandIn } from '../../stripe/stand-in.ts'
import { Machine } from './machines.ts'
import { storedUpTo } from './stored.ts'

const root = folderForAll()
const stripe = await startStandIn()
let machine: Machine | undefined
afterAll(async () => {
  await machine?.run(['down', '--purge'])
  await stripe.close()
})

async function begin(report: ReadyReport, username: string, itemId: string) {
  const buyer = await newBuyer(report, username)
  await buyer.addToCart(itemId, 1)
  return { buyer, ...(await beginUnpaid(buyer)) }
}

type Begun = Awaited<ReturnType<typeof begin>>

async function pay(begun: Begun): Promise<Begun> {
  stripe.account.pay(begun.checkoutId)
  await until(async () => (await begun.buyer.getPurchase(begun.id)).state === 'completed', 'sold')
  return begun
}

const atStripe = ({ checkoutId }: Begun) =>
  stripe.account.books().find((one) => one.checkoutId === checkoutId)

it('moves no money at Stripe, and books or lists all that has moved', needs(linux), async () => {
  const [folder, keyFile] = [join(root, 'backups'), join(root, 'backup.key')]
  mkdirSync(folder)
  const [repository, key] = [openFolderRepository(folder), await createKeyFile(keyFile)]
  const own = new Machine(join(root, 'machine'), {
    ...stripe.variables,
    BACKUP_DIR: folder,
    BACKUP_KEY: key.setting,
    BACKUP_CHANGES_SECONDS: '2',
    ARGON2_MEMORY_KIB: '1024',
    SESSION_IDLE_SECONDS: '86400',
    PAYMENT_LIMIT_SECONDS: '3600',
  })
  machine = own
  const json = async (...words: string[]) =>
    JSON.parse((await own.succeed([...words, '--json'])).out)
  const shape = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`
  const report = await own.up(shape.split(' '), payingAt(stripe))
  stripe.sendWebhooksTo(`${report.buyers[0]}/webhooks/stripe`)
  const seller = await newSeller(report)
  await own.succeed(['backup', '--now'])
  const { id: itemId } = (await seller.createItem({ ...lamp, price: usd(1_000), quantity: 9 })).item
  const refunded = await pay(await begin(report, 'refunded', itemId))
  const waiting = await begin(report, 'waiting', itemId)
  const time = await storedUpTo(repository, key, report)

  await pay(waiting)
  const late = await pay(await begin(report, 'late', itemId))
  const regretted = await pay(await begin(report, 'regretted', itemId))
  for (const one of [refunded, regretted]) {
    await own.succeed(['refund', one.id])
    await until(() => atStripe(one)?.refunded === 1_000, 'it is refunded')
  }
  await storedUpTo(repository, key, report)
  await own.succeed(['down'])
  renameSync(join(own.folder, '.agora'), join(own.folder, '.agora-old'))

  const { code, said } = await own.run(['restore', '--key', keyFile, '--yes', '--until', time])
  expect(code, said).toBe(5)
  await own.up([], payingAt(stripe))
  expect(await waiting.buyer.getPurchase(waiting.id)).toMatchObject({ state: 'completed' })
  expect((await refunded.buyer.getPurchase(refunded.id)).lines).toMatchObject([{ refunded: 1 }])
  // Of nine, one is refunded without restocking, one is sold, and one waits for its decision.
  expect((await seller.getItem(itemId)).item.quantity).toBe(6)
  const lines = [{ itemId, quantity: 1 }]
  expect((await json('lost-payments')).items).toMatchObject([
    { id: late.id, amount: usd(1_000), lines },
  ])
  await own.succeed(['lost-payments', 'keep', late.id])
  expect([refunded, waiting, late, regretted].map(atStripe)).toMatchObject([
    { captures: 1, refunded: 1_000 },
    { captures: 1, refunded: 0 },
    { captures: 1, refunded: 0 },
    { captures: 1, refunded: 1_000 },
  ])
  const { money } = await json('audit')
  expect(money).toMatchObject({ charged: 4_000, refunded: 2_000, balances: 2_000, underWay: 0 })
  expect((await own.run(['payouts', 'run'])).said).toContain('Payouts are locked')
  await own.succeed(['down', '--purge', '--data-dir', '.agora-old'])
})
