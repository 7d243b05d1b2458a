/** A public marketplace sells with the mock and with a test key, goes live, and pays its seller. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import type { RunMadeBody } from '../../../office/api/money/bodies.ts'
import type { LiveReport } from '../../../office/work/money/going-live.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { markAccepted } from '../../../operations/cluster/directory/founded.ts'
import { markPublic, readPublicMark } from '../../../operations/cluster/directory/public-mark.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { outcomeOf } from '../../e2e/checkout/market.ts'
import { openMailbox } from '../../e2e/mail/mailbox.ts'
import { bank } from '../../e2e/office/payees.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { beginUnpaid, payingAt } from '../../e2e/stripe/market.ts'
import { type StandIn, startStandIn } from '../../stripe/stand-in.ts'

const file = join(folderForAll(), 'payouts.csv')
const [stripe, mailbox] = await Promise.all([startStandIn(), openMailbox()])
let cluster: TestCluster
afterAll(async () => {
  await cluster?.remove()
  await Promise.all([stripe.close(), mailbox.close()])
})

let variables: Readonly<Record<string, string>> = {
  ...mailbox.settings,
  PUBLIC: 'yes',
  CURRENCY: 'USD',
  PAYMENT_PROVIDER: 'mock',
  STRIPE_SECRET_KEY: '',
  PAYOUT_HOLD_DAYS: '0',
  COMMISSION_PERCENT: '10',
  ARGON2_MEMORY_KIB: '1024',
  SESSION_IDLE_SECONDS: '86400',
}

async function restartWith(more: Readonly<Record<string, string>>): Promise<void> {
  variables = { ...variables, ...more }
  await cluster.stop()
  await cluster.start(variables)
}

/** Runs a command with the settings of the latest start. */
function agora(...words: string[]): Promise<{ status: number; stdout: string; stderr: string }> {
  const env = { ...process.env, ...variables, DATA_DIR: cluster.directory.path }
  const argv = [assetPath('dist/launcher/main.js'), ...words]
  return new Promise((resolve) => {
    const child = execFile(process.execPath, argv, { env }, (_, stdout, stderr) =>
      resolve({ status: child.exitCode ?? -1, stdout, stderr }),
    )
  })
}

async function json<Result>(...words: string[]): Promise<Result> {
  const { status, stdout, stderr } = await agora(...words, '--json')
  expect(status, stderr + stdout).toBe(0)
  return JSON.parse(stdout)
}

const rulesForSellers = async (): Promise<boolean[]> => {
  const settings = await json<Record<string, boolean>>('settings', 'show')
  return [settings.sellersNeedApproval ?? false, settings.sellersNeedSetup ?? false]
}

it('in a folder that was accepted without data, sellers need approval and their setup', async () => {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
  const prepare = async (path: string) => markAccepted(new ClusterDirectory(path), 'Agora')
  cluster = await startCluster({ flags, environment: variables, prepare })
  expect(await rulesForSellers()).toEqual([true, true])
})

it("a machine that joins later leaves the operator's settings alone", async () => {
  await json('settings', 'set', '--approve-sellers', 'no', '--require-setup', 'no')
  markPublic(cluster.directory, { name: 'Agora', awaits: 'first start', mayJoin: true })
  await until(() => readPublicMark(cluster.directory)?.awaits === undefined)
  expect(await rulesForSellers()).toEqual([false, false])
})

it('pays out only what was bought with real money [M20, M21, E9, J5]', async () => {
  const seller = await newSeller(cluster.report)
  await seller.setBankAccount(bank)
  const { item } = await seller.createItem({ ...lamp, price: usd(1_000), quantity: 20 })
  async function cartWith(units: number) {
    const buyer = await newBuyer(cluster.report)
    await buyer.addToCart(item.id, units)
    return buyer
  }
  async function buy(units: number, at?: StandIn['live']): Promise<number> {
    const buyer = await cartWith(units)
    if (at === undefined) await buyCart(buyer)
    else {
      const unpaid = await beginUnpaid(buyer)
      at.account.pay(unpaid.checkoutId)
      expect((await outcomeOf(buyer, unpaid)).state).toBe('completed')
    }
    return (await buyer.listOrders()).items[0]?.id ?? expect.unreachable()
  }

  const shipper = await newSeller(cluster.report)
  await shipper.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
  const undecided = await newBuyer(cluster.report)
  await undecided.addToCart((await shipper.createItem(lamp)).item.id, 1)
  await expect(buyCart(undecided)).rejects.toMatchObject({ code: 'UNDELIVERABLE' })

  await seller.shipOrder(await buy(1))
  const open = [await buy(2)]
  expect((await agora('payouts', 'run')).stderr).toContain('in test mode, so it pays nobody')
  expect((await seller.balance()).hasTestMoney).toBe(true)
  const month = new Date().toISOString().slice(0, 7)
  const statement = await agora('balances', 'statement', '--id', '1', month)
  expect(statement.stdout).toContain('Their money is never paid out.')
  await restartWith(payingAt(stripe))
  stripe.sendWebhooksTo(`${cluster.report.buyers[0]}/webhooks/stripe`)
  const shipped = await buy(3, stripe)
  await seller.shipOrder(shipped)
  open.push(await buy(4, stripe))
  const lateBuyer = await cartWith(1)
  const late = await beginUnpaid(lateBuyer)
  expect((await json<AuditReport>('audit')).money).toMatchObject({
    charged: 10_000,
    balances: 9_000,
  })

  await restartWith(stripe.live.variables)
  expect(await json<LiveReport>('go-live')).toMatchObject({
    setAside: { orders: 4, cancelled: 2, amount: usd(9_000) },
    unclear: [],
  })
  expect((await agora('go-live')).stdout).toContain(
    'Set aside: 4 test orders. Cancelled, because they were open: 2.\n' +
      'Test earnings taken back, after refunds and commission: 90.00 USD.',
  )
  expect((await outcomeOf(lateBuyer, late)).state).toBe('failed')
  const real = await buy(5, stripe.live)
  await seller.shipOrder(real)
  await seller.refundOrder(shipped, { shipped: [{ itemId: item.id, quantity: 3 }] })
  for (const id of [...open, shipped]) {
    const isRefunded = async () => (await seller.getOrder(id)).refunded.amount > 0
    await until(isRefunded, `order ${id} is refunded`)
  }
  expect(await seller.getOrder(open[0] ?? 0)).toMatchObject({ state: 'cancelled', isTest: true })
  expect(await seller.receipt(shipped)).toMatchObject({ isTest: true })
  expect(await seller.receipt(real)).not.toHaveProperty('isTest')
  expect(await seller.balance()).toMatchObject({ pending: usd(0), available: usd(4_500) })
  expect(await seller.balance()).not.toHaveProperty('hasTestMoney')
  expect(stripe.live.account.books()).toMatchObject([{ captured: 5_000, refunded: 0 }])

  const { run } = await json<RunMadeBody>('payouts', 'run')
  await json('payouts', 'file', run.id, file)
  expect(readFileSync(file, 'utf8')).toContain(',45.00,USD')
  expect((await json<AuditReport>('audit')).money).toMatchObject({
    charged: 5_000,
    refunded: 0,
    balances: 4_500,
    commission: 500,
    underWay: 0,
  })
})
