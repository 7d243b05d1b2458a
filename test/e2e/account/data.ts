/**
 * The download of an account's data, and its deletion. The tests follow one buyer and one seller,
 * whose words appear nowhere else, and run in this order.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { beforeAll, expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient, type PurchaseBody } from '../../../buyer/api.ts'
import { goodCard, password, usd } from '../../../operations/demo/people.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { expectNoDifferences } from '../audit.ts'
import { command } from '../commands.ts'
import { dumpThroughSql } from '../dump.ts'
import { readOutbox } from '../mail/mailbox.ts'
import { iban, idOf, operatorOf } from '../money/books.ts'
import { newBuyer, uniqueName } from '../people.ts'
import { ask, codeOf, putUp } from '../rules/asking.ts'
import { giveAddress } from './addresses.ts'

const ofBuyer = {
  username: 'ZephyrineQ',
  name: 'Zephyrine Quillfeather',
  email: 'Wrenna.Q@example.com',
  recipient: 'Ottoline Vexley',
  street: '7 Marmalade Wynd',
  contact: '+1 555 0100 7734',
  returnReason: 'It hums at Tobermory',
  answer: 'Sorry about that, dear Zeph',
  cancellationReason: 'We are moving to Ulaanbaatar',
  report: 'Cousin Ignatius made this',
} as const

const ofSeller = {
  username: 'BartholomewX',
  name: 'Bartholomew Oddsocks',
  email: 'Barty.O@example.com',
  store: 'Oddsocks Emporium',
  pickupPlace: '3 Gooseberry Snicket',
  holder: 'B. Oddsocks and Nephew',
  iban,
  legalName: 'Oddsocks Hosiery Ltd',
} as const

const waiting = { interval: 500 }

export function dataRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  let buyer: BuyerClient
  let seller: SellerClient
  let itemId: string
  let purchase: PurchaseBody
  /** Of the buyer. */
  let open: OrderBody
  /** Of another buyer, who collects it. */
  let toCollect: OrderBody

  async function order(client: BuyerClient, id: string, delivery: object) {
    await client.addToCart(id, 1)
    const card = { ...goodCard, name: ofBuyer.name }
    const bought = await client.buy(await client.setDelivery(delivery), card)
    const { items } = await client.listOrders({ purchaseId: bought.id })
    return { bought, placed: items[0] as OrderBody }
  }

  async function openShop(): Promise<{ storeId: number; inStore: string }> {
    const { username, name, email, store, pickupPlace: where } = ofSeller
    seller = createSellerClient({ servers: report().sellers, giveUpAfterMs: 60_000 })
    await seller.createAccount({ username, name, password })
    await seller.login({ username, password })
    await giveAddress(cluster(), seller, email)
    itemId = (await putUp(seller, { price: usd(7_919) })).id
    const { id: storeId } = await seller.openStore({ name: store })
    await seller.changeStore(storeId, { name: store })
    const inStore = (await putUp(seller)).id
    await seller.setStock(storeId, { itemId: inStore, online: 5 })
    const zones = [{ countries: ['US'], first: usd(500), further: usd(0) }]
    await seller.setShipping({ zones, pickup: [{ storeId, where }] })
    return { storeId, inStore }
  }

  /** After the sales, because their receipts would keep the legal details. */
  async function getPaid(): Promise<void> {
    const { holder, iban: number, legalName: name } = ofSeller
    await seller.setBankAccount({ holder, number, password })
    await seller.setLegalDetails({ name, addressLines: ['Leeds'], taxPercent: 20 })
    const operator = operatorOf(cluster())
    await operator.adjust(await idOf(seller), 100)
    await operator.run()
    await operator.mark(seller, 'paid', 'SEPA 4711')
  }

  // The clients send an idempotency key with each write, so all results are stored.
  beforeAll(async () => {
    const { storeId, inStore } = await openShop()
    const { username, name, email, recipient, street, contact } = ofBuyer
    buyer = createBuyerClient({ servers: report().buyers, giveUpAfterMs: 60_000 })
    await buyer.createAccount({ username, name, password })
    expect(await codeOf(buyer.createAccount({ username, password }))).toBe('USERNAME_TAKEN')
    expect(await codeOf(buyer.login({ username, password: 'a guess' }))).toBe('BAD_CREDENTIALS')
    await buyer.login({ username, password })
    await giveAddress(cluster(), buyer, email)
    await buyer.askForPasswordReset({ usernameOrEmail: email })

    const address = {
      name: recipient,
      line1: street,
      city: 'Boston',
      postalCode: '02108',
      country: 'US',
    }
    const { bought, placed } = await order(buyer, itemId, { address, contact })
    purchase = bought
    await seller.shipOrder(placed.id, { carrier: 'USPS' })
    await buyer.requestReturn(placed.id, { reason: ofBuyer.returnReason })
    const decision = { state: 'declined', answer: ofBuyer.answer } as const
    await seller.decideReturn({ orderId: placed.id, number: 1 }, decision)
    await buyer.giveFeedback(itemId, 'down')
    await buyer.reportItem(itemId, ofBuyer.report)
    open = (await order(buyer, itemId, { address, contact })).placed
    await buyer.addToCart(itemId, 2)
    await buyer.saveCart()
    toCollect = (await order(await newBuyer(report()), inStore, { pickup: [storeId] })).placed
    await getPaid()
  })

  /** Each as `text in table`. The replicated log is dumped as hex, so nothing is found in it. */
  async function foundInRows(texts: readonly string[]): Promise<string[]> {
    const found = new Set<string>()
    for (const replica of ['customers-0', 'products-0']) {
      const dump = (await dumpThroughSql(report().dataDir, replica)).toLowerCase()
      for (const table of dump.split(/^copy /m)) {
        const name = table.slice(0, table.indexOf('\n'))
        for (const text of foundIn(table, texts)) found.add(`${text} in ${name}`)
      }
    }
    return [...found]
  }

  const foundIn = (all: string, texts: readonly string[]): string[] =>
    texts.filter((text) => all.toLowerCase().includes(text.toLowerCase()))

  async function newBackup(): Promise<string> {
    const path = join(report().dataDir, `${uniqueName('backup')}.gz`)
    const { status, stderr } = await cluster().agoraMeanwhile(['backup', path])
    expect(status, stderr).toBe(0)
    return gunzipSync(readFileSync(path)).toString()
  }

  async function awaitDeletion(role: string, id: number): Promise<void> {
    const sql = 'SELECT deletion FROM state.accounts WHERE role = $1 AND id = $2'
    const read = () =>
      withDatabase(report().dataDir, 'customers-0', (db) => db.query(sql, [role, id]))
    await expect.poll(async () => (await read()).rows, waiting).toEqual([{ deletion: 'done' }])
  }

  it('a buyer downloads all that is kept, as the API shows it [A13]', async () => {
    const [server = ''] = report().buyers
    const { body, headers } = await ask(server, buyer.token, { method: 'get', path: '/v1/me/data' })
    const account = await buyer.me()
    expect(headers['content-disposition']).toBe(`attachment; filename=buyer-${account.id}.json`)
    const { items: purchases } = await buyer.listPurchases()
    expect(body).toEqual({
      exportedAt: expect.any(String),
      formerEmails: [],
      account,
      email: { address: ofBuyer.email, pending: null },
      sessions: [expect.objectContaining({ current: true, address: '127.0.0.1' })],
      addresses: await buyer.addresses(),
      savedCart: [{ itemId, quantity: 2, price: usd(7_919) }],
      purchases: purchases.map((one) => ({ ...one, clientAddress: '127.0.0.1' })),
      reports: [{ itemId, reason: ofBuyer.report, reportedAt: expect.any(String) }],
      orders: (await buyer.listOrders()).items,
      votes: [{ itemId, vote: 'down' }],
    })
    const { cancellationReason: _, ...soFar } = ofBuyer
    expect(foundIn(JSON.stringify(body), Object.values(soFar))).toEqual(Object.values(soFar))
  })

  it("a seller downloads all that is kept, but no buyer's address [A13]", async () => {
    const data = await seller.downloadData()
    expect(data).toMatchObject({
      account: await seller.me(),
      rating: { down: 1, itemsSold: 3 },
      shipping: await seller.shipping(),
      items: [{ id: itemId }, { id: toCollect.lines[0]?.itemId }],
      sales: (await seller.listSales()).items,
      orders: [{ id: toCollect.id }, { id: open.id }, { returns: [{ state: 'declined' }] }],
      stores: [{ name: ofSeller.store }],
      stock: [{ itemId: toCollect.lines[0]?.itemId }],
      receipts: [],
      bankAccount: await seller.bankAccount(),
      legalDetails: await seller.legalDetails(),
      balance: await seller.balance(),
      ledger: (await seller.listLedger()).items,
      payouts: [{ state: 'paid', bankAccount: { number: iban } }],
    })
    const { recipient, street, contact } = ofBuyer
    const texts = [...Object.values(ofSeller), recipient, street, contact]
    expect(foundIn(JSON.stringify(data), texts)).toEqual(Object.values(ofSeller))
  })

  it('a deletion needs the password, stops all trade, and waits for open orders [A14, M14]', async () => {
    expect(await codeOf(buyer.deleteAccount({ password: 'a guess' }))).toBe('WRONG_PASSWORD')
    expect(await buyer.me()).not.toHaveProperty('isBeingDeleted')
    expect(await buyer.deleteAccount({ password })).toEqual({
      openOrderIds: [open.id],
      hasPurchasesUnderWay: false,
    })
    expect(await codeOf(buyer.buy(await buyer.cart(), goodCard))).toBe('ACCOUNT_RESTRICTED')

    // A seller's open orders are pending money.
    expect(await codeOf(seller.deleteAccount({ password }))).toBe('BALANCE_OPEN')

    // An account that has asked later is erased, so the buyer was passed over.
    const other = await newBuyer(report())
    const { id } = await other.me()
    const deleted = await other.deleteAccount({ password }, { idempotencyKey: 'goodbye' })
    await awaitDeletion('buyer', id)
    expect(await other.deleteAccount({ password }, { idempotencyKey: 'goodbye' })).toEqual(deleted)
    expect(await codeOf(other.deleteAccount({ password }))).toBe('UNAUTHENTICATED')
    expect(await buyer.me()).toMatchObject({ isBeingDeleted: true })
  })

  it('then no row and no new backup has their words, but the amounts stay [A15]', async () => {
    const [{ id: buyerId }, { id: sellerId }] = [await buyer.me(), await seller.me()]
    const { cancellationReason: reason, ...soFar } = ofBuyer
    const before = [...Object.values(soFar), ...Object.values(ofSeller)]
    expect(foundIn((await foundInRows(before)).join(), before)).toEqual(before)
    expect(foundIn(await newBackup(), before)).toEqual(before)

    await buyer.cancelOrder(open.id, { reason })
    await awaitDeletion('buyer', buyerId)
    await expect.poll(() => foundInRows(Object.values(ofBuyer)), waiting).toEqual([])
    expect(await seller.getOrder(open.id)).toMatchObject({ address: null, refunded: open.total })

    await seller.cancelOrder(toCollect.id)
    expect((await command(cluster(), 'refund', purchase.id)).status).toBe(0)
    await expect.poll(async () => (await seller.balance()).pending, waiting).toEqual(usd(0))
    const visitor = await newBuyer(report())
    await visitor.getItem(itemId)
    await seller.deleteAccount({ password })
    expect(await codeOf(visitor.getItem(itemId))).toBe('ITEM_NOT_FOUND')
    await awaitDeletion('seller', sellerId)
    await expect.poll(() => foundInRows(Object.values(ofSeller)), waiting).toEqual([])

    const backup = await newBackup()
    expect(foundIn(backup, [...before, reason])).toEqual([])
    const rows = backup.split('\n').filter((line) => line.includes(purchase.id))
    expect(rows.filter((line) => line.includes(String(purchase.total.amount)))).not.toEqual([])
    await expectNoDifferences(cluster())

    // The outbox is sealed, so the search above could not see into it.
    const mails = JSON.stringify(await readOutbox(cluster()))
    const logs = join(report().dataDir, 'logs')
    const logged = readdirSync(logs).map((name) => readFileSync(join(logs, name), 'utf8'))
    expect(foundIn(mails, [...before, reason])).toEqual([])
    expect(foundIn(logged.join(), [...before, reason, password])).toEqual([])

    for (const [client, { username }] of [
      [buyer, ofBuyer],
      [seller, ofSeller],
    ] as const) {
      expect(await codeOf(client.me())).toBe('UNAUTHENTICATED')
      expect(await codeOf(client.login({ username, password }))).toBe('BAD_CREDENTIALS')
      await client.createAccount({ username, password })
    }
  })
}
