/**
 * The rules of mail, on the smallest cluster. Its tests follow each other: first there is only the
 * outbox, then a mail server, and in the end the cluster is restored.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import axios from 'axios'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import { reasonsKeyOf } from '../../../platform/secrets/cluster-secret.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { dumpThroughSql } from '../dump.ts'
import { kill, startAgain, untilReady } from '../outages.ts'
import { command } from '../commands.ts'
import { newBuyer, newSeller } from '../people.ts'
import { codeRules } from './codes.ts'
import {
  linkIn,
  type Mailbox,
  openMailbox,
  readOutbox,
  tokenIn,
  unknownUser,
  waitInOutbox,
} from './mailbox.ts'
import { confirm } from './people.ts'

const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
const environment = { ARGON2_MEMORY_KIB: '1024', SHOP_URLS: 'https://shop.example', SMTP_URL: '' }
const [ada, sam] = ['ada@buyers.example', 'sam@sellers.example']
const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boston', country: 'US' }
const folder = folderForAll()

let cluster: TestCluster
let mailbox: Mailbox
let seller: SellerClient
let buyer: BuyerClient
/** The buyer server that has SMTP_URL, and all that it has logged. */
let mailing: ChildProcess | undefined
let logged = ''

const inOutbox = (to: string, subject: string) => waitInOutbox(cluster, to, subject)

beforeAll(async () => {
  mailbox = await openMailbox()
  cluster = await startCluster({ flags, environment })
  seller = await newSeller(cluster.report, 'sam')
  buyer = await newBuyer(cluster.report, 'ada')
  await seller.setShipping({ zones: [{ countries: ['US'], first: usd(500), further: usd(0) }] })
  await Promise.all([confirm(seller, sam, inOutbox), confirm(buyer, ada, inOutbox)])
})
afterAll(async () => {
  await stopMailing('SIGKILL')
  await Promise.all([cluster?.remove(), mailbox?.close()])
})

async function startMailing(more = {}): Promise<void> {
  const { directory } = cluster
  const own = { CLUSTER_SECRET: directory.secret(), DATA_DIR: directory.path, ...mailbox.settings }
  const env = {
    ...process.env,
    ...directory.recordedEnvironment(),
    ...environment,
    ...own,
    ...more,
  }
  mailing = spawn(process.execPath, [assetPath('dist/buyer/server.js')], { env })
  mailing.stderr?.setEncoding('utf8').on('data', (text: string) => {
    logged += text
  })
  await untilReady(cluster, 'buyer-0')
}

async function stopMailing(signal: NodeJS.Signals): Promise<number | undefined> {
  const child = mailing
  mailing = undefined
  return child?.kill(signal) ? (await once(child, 'exit'))[0] : undefined
}

async function order(name: string, units = 1, who = buyer) {
  const { item } = await seller.createItem({ ...lamp, name })
  await who.addToCart(item.id, units)
  const purchase = await who.buy(await who.setDelivery({ address }), goodCard)
  const [placed] = (await who.listOrders({ purchaseId: purchase.id })).items
  const some = (quantity: number) => ({ lines: [{ itemId: item.id, quantity }] })
  return { id: placed?.id ?? 0, purchaseId: purchase.id, some }
}

it('without a mail server, the outbox tells both sides what happens to an order [Z1, Z4]', async () => {
  const { id, purchaseId, some } = await order('Desk Lamp', 3)
  await seller.shipOrder(id, { ...some(2), carrier: 'USPS', trackingNumber: '00340434' })
  await buyer.cancelOrder(id, { reason: 'I have changed my mind' })
  await buyer.requestReturn(id, { ...some(1), reason: 'It flickers' })

  const bought = await inOutbox(ada, `Order confirmed: Desk Lamp (order ${id})`)
  expect(bought.text).toContain('- 3 × Desk Lamp: 134.70 USD\n- Shipping: 5.00 USD')
  expect(bought.text).toContain('Shipping to:\n  Ada Lovelace\n  12 Main Street\n  Boston')
  expect(linkIn(bought)).toBe(`https://shop.example/purchases/${purchaseId}`)
  const shipped = await inOutbox(ada, 'Part of your order was shipped')
  expect(shipped.text).toMatch(/2 × Desk Lamp.*USPS.*tLabels=00340434/s)
  expect((await inOutbox(ada, 'Cancelled')).text).toContain('You have cancelled part of order')
  expect((await inOutbox(ada, 'Your refund of 44.90 USD')).text).toContain('1 × Desk Lamp')

  for (const subject of ['New order', 'Cancelled', 'Return requested']) {
    const mail = await inOutbox(sam, subject)
    expect(linkIn(mail)).toBe(`${cluster.report.sellers[0]}/orders/${id}`)
    expect(mail.text + mail.html).not.toMatch(/\bada\b|Main Street|Boston|my mind|flickers/i)
  }
})

it('a parcel has a link to its carrier, and its seller hears if it never came [J25, J26, R12]', async () => {
  const [other, email] = [await newBuyer(cluster.report), 'fay@buyers.example']
  await confirm(other, email, inOutbox)
  const { id } = await order('Floor Lamp', 1, other)
  await seller.shipOrder(id, { carrier: 'UPS Ground', trackingNumber: '1Z 999 AA1 01 2345 6784' })
  expect((await inOutbox(email, 'was shipped')).html).toMatch(
    /href="https:\/\/www.ups.com\/[^"]*1Z999AA10123456784/,
  )
  await other.requestReturn(id, { reason: 'It never came.' })
  const notReceived = await inOutbox(sam, 'Not received')
  expect(notReceived.text).not.toMatch(/return|accept/i)
  expect((await inOutbox(email, 'Request received')).text).toContain('Shipping: 5.00 USD')
  await seller.decideReturn({ orderId: id, number: 1 }, { state: 'refunded' })
  expect((await inOutbox(email, 'Refund approved')).text).toContain('You get 49.90 USD back.')
  await inOutbox(email, 'Your refund of 49.90 USD')
  await Promise.all([inOutbox(email, 'Order confirmed'), inOutbox(sam, `New order ${id}:`)])
})

it('an erased address leaves the outbox [J8]', async () => {
  const [other, email] = [await newBuyer(cluster.report), 'eve@buyers.example']
  await confirm(other, email, inOutbox)
  const { id } = await order('Reading Lamp', 1, other)
  const { messageId, html } = await inOutbox(email, 'Order confirmed')
  expect(html).toContain('12 Main Street')
  await seller.shipOrder(id)
  await Promise.all([inOutbox(email, 'was shipped'), inOutbox(sam, 'Reading Lamp')])
  for (const { id: addressId } of await other.addresses()) await other.eraseAddress(addressId)
  const kept = (await readOutbox(cluster)).find((mail) => mail.messageId === messageId)
  expect(kept?.text).toContain('The address of this order is not shown.')
  expect(JSON.stringify(kept)).not.toMatch(/Lovelace|Main Street|Boston/)
})

it('it also tells where to collect, and what the operator has decided [Z1]', async () => {
  const [other, email] = [await newSeller(cluster.report, 'tom'), 'tom@sellers.example']
  await confirm(other, email, inOutbox)
  const { id: storeId } = await other.openStore({ name: 'Old Town' })
  await other.setShipping({ zones: [], pickup: [{ storeId, where: '5 Pearl Street' }] })
  const { item } = await other.createItem({ ...lamp, name: 'Floor Lamp' })
  await buyer.addToCart(item.id, 1)
  await buyer.buy(await buyer.setDelivery({ pickup: [storeId] }), goodCard)
  expect((await inOutbox(ada, 'Floor Lamp')).text).toContain('Old Town, 5 Pearl Street')

  const because = ['--reason', 'No safety mark']
  await command(cluster, 'items', 'hide', item.id, ...because)
  await command(cluster, 'accounts', 'suspend', 'seller', 'tom', ...because)
  for (const subject of ['Your product is hidden: Floor Lamp', 'is suspended']) {
    expect((await inOutbox(email, subject)).text).toContain('> No safety mark')
  }
})

it('a link begins with the configured address, and its token is stored nowhere [Z5]', async () => {
  const headers = { Host: 'elsewhere.example', 'X-Forwarded-Host': 'elsewhere.example' }
  const url = `${cluster.report.buyers[0]}/v1/password-resets`
  await axios.post(url, { usernameOrEmail: 'ada' }, { headers })
  const mail = await inOutbox(ada, 'Reset your password')
  expect(linkIn(mail)).toMatch(/^https:\/\/shop\.example\/account\/reset#token=[\w-]{60,}$/)
  await buyer.resetPassword({ token: tokenIn(mail), newPassword: password })
  await buyer.login({ username: 'ada', password })

  const rows = await dumpThroughSql(cluster.report.dataDir, 'customers-0')
  expect(rows).toContain(mail.messageId)
  const logs = cluster.processes().map(({ name }) => readFileSync(cluster.directory.logPath(name)))
  expect([rows, ...logs].some((text) => text.includes(tokenIn(mail)))).toBe(false)
})

it('setting SMTP_URL sends what happens from then on, and nothing from before [Z4]', async () => {
  cluster.directory.holdDown('buyer-0')
  cluster.signal('buyer-0', 'SIGTERM')
  const runs = () => cluster.processes().some(({ name, pid }) => name === 'buyer-0' && pid)
  await until(() => !runs(), 'it has stopped')
  await startMailing()
  await order('First by SMTP')
  const [bought] = await Promise.all([ada, sam].map((to) => mailbox.waitFor(to, 'First by SMTP')))
  for (const part of [bought?.text, bought?.html]) expect(part).toContain('12 Main Street')
  expect(mailbox.mails).toHaveLength(2)
  expect(logged).toContain('Set DESK_URLS')
})

it('a name with markup and an encoded word stays text [Z6]', async () => {
  await order('<b>"Lamp"</b> =?utf-8?q?=0D=0ABcc:_x?= מנורה')
  const { parsed, subject, html } = await mailbox.waitFor(ada, 'Lamp')
  expect(subject).toContain('<b>"Lamp"</b> = ?utf-8?q?=0D=0ABcc:_x?= מנורה')
  expect([parsed.bcc, html.includes('<b>')]).toEqual([undefined, false])
  await mailbox.waitFor(sam, 'Lamp')
})

it('a refused address is given up until the operator resends, and one that hangs holds up nobody [Z3]', async () => {
  const gone = 'gone@buyers.example'
  const other = await newBuyer(cluster.report)
  await confirm(other, gone, mailbox.waitFor)
  let release = (): void => undefined
  const released = new Promise<undefined>((resolve) => {
    release = () => resolve(undefined)
  })
  mailbox.answer = (_, to) => (to === gone ? unknownUser : to === sam ? released : undefined)
  await order('For nobody', 1, other)
  await order('For Ada')
  await mailbox.waitFor(ada, 'For Ada')
  const givenUp = await inOutbox(gone, 'For nobody')
  expect(givenUp).toMatchObject({ isGivenUp: true, problem: expect.stringContaining('550') })
  release()
  await mailbox.waitFor(sam, 'For nobody')
  await mailbox.waitFor(sam, 'For Ada')
  expect(logged).toContain('a mail was given up')
  expect(logged).not.toMatch(/@(buyers|sellers)\.example/)

  mailbox.answer = () => undefined
  const resent = await command(cluster, 'mail', 'resend', '--all')
  expect(resent.stdout).toBe('Sending 1 email again.\n')
  expect((await mailbox.waitFor(gone, 'For nobody')).text).toBe(givenUp.text)
  expect((await readOutbox(cluster)).filter(({ isGivenUp }) => isGivenUp)).toEqual([])
})

it('an email that is sent again still names its refund [Z3]', async () => {
  const [other, full] = [await newBuyer(cluster.report), 'full@buyers.example']
  await confirm(other, full, mailbox.waitFor)
  const { id } = await order('Never sent', 1, other)
  await mailbox.waitFor(full, 'Never sent')
  mailbox.answer = (_, to) => (to === full ? unknownUser : undefined)
  await seller.cancelOrder(id, { reason: 'Sold out.' })
  const givenUp = await inOutbox(full, 'ancelled')
  expect(givenUp.text).toMatch(/\d\.\d\d USD/)
  mailbox.answer = () => undefined
  expect(await command(cluster, 'mail', 'resend', '--all')).toMatchObject({ status: 0 })
  expect((await mailbox.waitFor(full, 'ancelled')).text).toBe(givenUp.text)
})

it('a buyer who enters an address after paying gets the mail of the purchase [Z1]', async () => {
  const [late, email] = [await newBuyer(cluster.report), 'late@buyers.example']
  const { id, some } = await order('Bought first', 2, late)
  await late.setEmail({ email, password })
  await seller.shipOrder(id, some(1))
  const token = tokenIn(await mailbox.waitFor(email, 'Confirm'))
  await mailbox.waitFor(sam, 'Bought first')
  expect(mailbox.mails.filter(({ to }) => to === email)).toHaveLength(1)
  await late.confirmEmail({ token })
  await mailbox.waitFor(email, 'Order confirmed: Bought first')
  await mailbox.waitFor(email, 'was shipped')
})

it('a seller who confirms her address hears only of what she has yet to do [Z1]', async () => {
  const [late, email] = [await newSeller(cluster.report), 'late@sellers.example']
  await late.setEmail({ email, password })
  const token = tokenIn(await mailbox.waitFor(email, 'Confirm'))
  const customer = await newBuyer(cluster.report)
  for (const name of ['Still open', 'Long shipped']) {
    await customer.addToCart((await late.createItem({ ...lamp, name })).item.id, 1)
    await customer.buy(await customer.cart(), goodCard)
  }
  const shipped = (await customer.listOrders()).items[0]?.id ?? 0
  await late.shipOrder(shipped)
  await customer.requestReturn(shipped, { reason: 'It flickers' })
  await late.decideReturn({ orderId: shipped, number: 1 }, { state: 'declined' })
  const waiting = async (): Promise<{ problem: string }[]> =>
    JSON.parse((await command(cluster, 'mail', 'due', '--json')).stdout).items
  const haveWaited = async () => (await waiting()).every(({ problem }) => problem)
  await until(haveWaited, 'the mails wait for the confirmation', seldom)
  await late.confirmEmail({ token })
  await mailbox.waitFor(email, 'Still open')
  await until(async () => (await waiting()).length === 0, 'no mail waits', seldom)
  expect(mailbox.mails.filter(({ to }) => to === email)).toHaveLength(2)
})

describe('a code', () =>
  codeRules(
    () => cluster,
    () => mailbox,
  ))

it('a mail outlasts a full quota and its sender, and keeps its Message-ID [Z2]', async () => {
  mailbox.answer = (step) =>
    step === 'message' ? '550 5.4.5 Daily user sending quota exceeded' : undefined
  await buyer.askForPasswordReset({ usernameOrEmail: ada })
  const headers = { Authorization: `Bearer ${reasonsKeyOf(cluster.directory.secret())}` }
  // On a slow machine, a server is now and then not ready.
  const read = async (path: string) =>
    (await axios.get(`${cluster.report.buyers[0]}${path}`, { headers, validateStatus: null })).data
  // Until the next attempt, it may still show the outage of the test before.
  const shown = async (): Promise<string> => (await read('/readyz')).checks.mail?.detail ?? ''
  await expect.poll(shown).toMatch(/mail server fails.*quota exceeded/)
  expect(await read('/metrics')).toMatch(/^agora_mail_server_failing\S* 1$/m)
  mailbox.answer = async (step) => {
    if (step === 'message') await stopMailing('SIGKILL')
    return undefined
  }
  const first = await mailbox.waitFor(ada, 'Reset your password')
  mailbox.answer = () => undefined
  await startMailing()
  const copies = () => mailbox.mails.filter(({ messageId }) => messageId === first.messageId)
  await until(() => copies().length === 2, 'it is repeated')
  expect(copies()[1]?.parsed.date).toBe(first.parsed.date)
})

it('a public marketplace with the mock marks its emails as tests, and a demo does not [Z10]', async () => {
  const subjectsFor = async (name: string, more = {}): Promise<string[]> => {
    await stopMailing('SIGTERM')
    await startMailing(more)
    await order(name)
    const mails = await Promise.all([ada, sam].map((to) => mailbox.waitFor(to, name)))
    return mails.map(({ subject }) => subject)
  }
  for (const subject of await subjectsFor('Public lamp', { PUBLIC: 'yes' })) {
    expect(subject).toMatch(/^\[Test\] /)
  }
  expect(String(await subjectsFor('Demo lamp'))).not.toContain('[Test]')
})

it('without a payment provider, a cart is filled but not bought [P21]', async () => {
  await stopMailing('SIGTERM')
  await startMailing({ PAYMENT_PROVIDER: 'none' })
  const before = await buyer.listOrders({})
  await expect(order('Closed lamp')).rejects.toMatchObject({ code: 'CHECKOUT_CLOSED' })
  expect(await buyer.listOrders({})).toEqual(before)
  await stopMailing('SIGTERM')
  await startMailing()
  expect(await buyer.buy(await buyer.cart(), goodCard)).toMatchObject({ state: 'completed' })
  await Promise.all([ada, sam].map((to) => mailbox.waitFor(to, 'Closed lamp')))
})

it('a restore sends no mail that was due in the backup [Z4]', async () => {
  const { id } = await order('Before the backup')
  await Promise.all([ada, sam].map((to) => mailbox.waitFor(to, 'Before the backup')))
  expect(await stopMailing('SIGTERM')).toBe(0)
  await seller.shipOrder(id)
  await seller.askForPasswordReset({ usernameOrEmail: sam })
  const backup = join(folder, 'backup.gz')
  expect(await cluster.agoraMeanwhile(['backup', backup])).toMatchObject({ status: 0 })
  const secret = cluster.directory.secret()
  await cluster.remove()

  const before = mailbox.mails.length
  cluster = await startCluster({
    flags,
    environment: { ...environment, ...mailbox.settings },
    prepare: async (path) => writeFileSync(join(path, 'cluster-secret'), secret, { mode: 0o600 }),
  })
  kill(cluster, 'buyer-0', 'seller-0')
  expect(await cluster.agoraMeanwhile(['restore', backup, '--yes'])).toMatchObject({ status: 0 })
  await startAgain(cluster, 'buyer-0', 'seller-0')
  await order('After the restore')
  // Each address gets its mails in the order in which they are due.
  await Promise.all([ada, sam].map((to) => mailbox.waitFor(to, 'After the restore')))
  expect(
    mailbox.mails
      .slice(before)
      .map(({ to }) => to)
      .sort(),
  ).toEqual([ada, sam])
})
