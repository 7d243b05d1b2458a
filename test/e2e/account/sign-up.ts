/** Buyers who sign up with an e-mail address, and strangers who give the same one. */
import { expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { inUs, newShop, type Shop } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import { dumpThroughSql } from '../dump.ts'
import { readOutbox, waitInOutbox } from '../mail/mailbox.ts'
import { newBuyer, uniqueName } from '../people.ts'
import { ask, codeOf } from '../rules/asking.ts'
import { giveAddress, newAddress, tokenSentTo } from './addresses.ts'

const [newPassword, strangersPassword] = ['a ladder for seven ducks', 'that of a stranger']

export function signUpRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const visitor = () => createBuyerClient({ servers: report().buyers, giveUpAfterMs: 60_000 })

  async function logIn(email: string, given = password): Promise<BuyerClient> {
    const client = visitor()
    await client.login({ username: email, password: given })
    return client
  }
  async function signUp(email: string, given = password): Promise<BuyerClient> {
    await visitor().createAccount({ email, password: given })
    return await logIn(email, given)
  }
  const idOf = async (client: BuyerClient | Promise<BuyerClient>) => (await (await client).me()).id

  async function reset(email: string): Promise<BuyerClient> {
    await visitor().askForPasswordReset({ usernameOrEmail: email })
    const token = await tokenSentTo(cluster(), email, 'Reset')
    await visitor().resetPassword({ token, newPassword })
    return await logIn(email, newPassword)
  }

  async function buy(buyer: BuyerClient, shop: Shop, name = inUs.name) {
    await buyer.addToCart(shop.itemId, 1)
    const cart = await buyer.setDelivery({ address: { ...inUs, name } })
    return await buyer.buy(cart, goodCard, { note: name })
  }

  /** Once no mail is due any more. */
  async function mailsTo(start: string) {
    const due = async () => JSON.parse((await command(cluster(), 'mail', 'due', '--json')).stdout)
    await until(async () => (await due()).count === 0, 'no mail is due', seldom)
    return (await readOutbox(cluster())).filter(({ to }) => to.startsWith(start))
  }

  it('the address works at once, and only for buyers [A18, Z1]', async () => {
    const [email, shop] = [newAddress(), await newShop(cluster())]
    const buyer = await signUp(email)
    expect(await buyer.email()).toEqual({ address: null, pending: email, signedUpWith: email })
    expect(JSON.stringify(await buyer.me())).not.toContain(email.split('@')[0])
    await buyer.changePassword({ currentPassword: password, newPassword })
    await signUp(email, strangersPassword)
    expect(await idOf(logIn(email.toUpperCase(), newPassword))).toBe(await idOf(buyer))
    await buy(buyer, shop)
    const { text } = await waitInOutbox(cluster(), email, /order/i)
    expect(text).not.toMatch(/Lovelace|Main Street|4242|buyer-/)
    const found = await command(cluster(), 'accounts', 'find', email, '--json')
    expect(JSON.parse(found.stdout).items).toHaveLength(2)

    const seller = createSellerClient({ servers: report().sellers })
    expect(await codeOf(seller.createAccount({ email, password }))).toBe('INVALID_ARGUMENT')
    const both = { username: uniqueName('b'), email, password }
    expect(await codeOf(visitor().createAccount(both))).toBe('INVALID_ARGUMENT')
  })

  it('a repeat, and a second sign-up with the password, get the first account [A18, K4]', async () => {
    const body = { email: newAddress(), password }
    const request = { method: 'post', path: '/v1/accounts', body, idempotencyKey: 'k' } as const
    const [server = '', other = ''] = report().buyers
    const first = await ask(server, undefined, request)
    const repeat = await ask(other, undefined, request)
    expect([repeat.status, repeat.isReplayed, repeat.body]).toEqual([201, true, first.body])
    expect(await visitor().createAccount(body)).toEqual(first.body)
    const confirmed = await newBuyer(report())
    const email = await giveAddress(cluster(), confirmed)
    expect(await idOf(signUp(email))).toBe(await idOf(confirmed))
  })

  it('a sign-up does not tell who has an account, and takes nothing from the owner [A17, A18]', async () => {
    const owner = await newBuyer(report())
    const email = await giveAddress(cluster(), owner)
    const answerFor = async (address: string) => {
      const body = { email: address, password: strangersPassword }
      const request = { method: 'post', path: '/v1/accounts', body } as const
      const answer = await ask(report().buyers[0] ?? '', undefined, request)
      await logIn(address, strangersPassword)
      const {
        id: _,
        username: __,
        createdAt: ___,
        ...rest
      } = answer.body as Record<string, unknown>
      return [answer.status, Object.keys(answer.headers), rest]
    }
    expect(await answerFor(email)).toEqual(await answerFor(newAddress()))
    const id = await idOf(owner)
    expect(await idOf(logIn(email, strangersPassword))).not.toBe(id)
    expect(await idOf(logIn(email))).toBe(id)
    expect(await idOf(reset(email))).toBe(id)
    const resets = (await mailsTo(email)).filter(({ subject }) => subject.startsWith('Reset'))
    expect(resets).toHaveLength(1)
  })

  it('the limit of links does not tell who has just signed up [A12, A18]', async () => {
    const email = newAddress()
    await signUp(email)
    const other = await newBuyer(report())
    for (let n = 0; n < 3; n += 1) await other.setEmail({ email, password })
    expect(await codeOf(other.setEmail({ email, password }))).toBe('RATE_LIMITED')
  })

  it('no number of strangers keeps a buyer from her orders, or floods her [A12, A18]', async () => {
    const [local, shop] = [uniqueName('m'), await newShop(cluster())]
    const email = `${local}@example.com`
    await signUp(email, 'an earlier stranger')
    const buyer = await signUp(email)
    await buy(buyer, shop)
    for (let n = 0; n < 5; n += 1) {
      await signUp(email, `${strangersPassword} ${n}`)
      await signUp(`${local}+${n}@example.com`)
      await visitor().askForPasswordReset({ usernameOrEmail: `${local}+${n}@example.com` })
    }
    const id = await idOf(buyer)
    expect(await idOf(logIn(email))).toBe(id)
    const subjects = (await mailsTo(local)).map(({ subject }) => subject.split(' ')[0])
    for (const kind of ['Confirm', 'Reset']) {
      expect(subjects.filter((one) => one === kind)).toHaveLength(3)
    }
    expect(await idOf(reset(email))).toBe(id)
  })

  it('a mailbox gets a bounded number of mails about orders until it is confirmed [A12]', async () => {
    const [local, shop] = [uniqueName('m'), await newShop(cluster())]
    await shop.client.changeUnits(shop.itemId, 2)
    for (const tag of ['a', 'b']) {
      const buyer = await signUp(`${local}+${tag}@example.com`)
      for (let n = 0; n < 6; n += 1) await buy(buyer, shop)
    }
    const mails = await mailsTo(local)
    expect(mails.filter(({ subject }) => !subject.startsWith('Confirm'))).toHaveLength(10)
  })

  it('the link confirms only with the password or a session of its account [A20]', async () => {
    const email = newAddress()
    const buyer = await signUp(email)
    const token = await tokenSentTo(cluster(), email, 'Confirm')
    for (const client of [visitor(), await newBuyer(report())]) {
      expect(await codeOf(client.confirmEmail({ token }))).toBe('WRONG_PASSWORD')
    }
    const guess = visitor().confirmEmail({ token, password: strangersPassword })
    expect(await codeOf(guess)).toBe('WRONG_PASSWORD')
    await buy(buyer, await newShop(cluster()))
    await buyer.confirmEmail({ token })
    expect(await buyer.email()).toEqual({ address: email, pending: null })
    const { items } = await (await reset(email)).listOrders()
    expect(items).toMatchObject([{ address: inUs }])
    const orderMails = (await mailsTo(email)).filter(({ subject }) => /order/i.test(subject))
    expect(orderMails).toHaveLength(1)
  })

  it('a corrected address takes the reset and the mails from the mistyped one [A10, A18]', async () => {
    const [mistyped, right] = [newAddress(), newAddress()]
    const buyer = await signUp(mistyped)
    await visitor().askForPasswordReset({ usernameOrEmail: mistyped })
    const token = await tokenSentTo(cluster(), mistyped, 'Reset')
    await buyer.setEmail({ email: right, password })
    expect(await codeOf(visitor().resetPassword({ token, newPassword }))).toBe('LINK_INVALID')
    await buy(buyer, await newShop(cluster()))
    expect(await codeOf(logIn(right))).toBe('BAD_CREDENTIALS')
    await logIn(mistyped)
    await visitor().confirmEmail({
      token: await tokenSentTo(cluster(), right, 'Confirm'),
      password,
    })
    await waitInOutbox(cluster(), right, /order/i)
    expect(await mailsTo(mistyped)).toHaveLength(2)
    expect(await codeOf(logIn(mistyped))).toBe('BAD_CREDENTIALS')
    await logIn(right)
  })

  it('a reset through it keeps the orders, and hides who has placed them [A19]', async () => {
    const [email, mark, shop] = [newAddress(), uniqueName('private'), await newShop(cluster())]
    await visitor().createAccount({ email, password, name: mark })
    const buyer = await logIn(email)
    await buy(buyer, shop, mark)
    await buy(buyer, shop, mark)
    const [open = 0, claimed = 0] = (await shop.orders()).map(({ id }) => id)
    await shop.client.shipOrder(claimed)
    await buyer.requestReturn(claimed, { reason: mark })
    await buyer.reportItem(shop.itemId, mark)
    const [{ id: addressId = '' } = {}] = await buyer.addresses()
    await mailsTo(email)

    const holder = await reset(email)
    expect(await codeOf(buyer.me())).toBe('UNAUTHENTICATED')
    expect(await codeOf(logIn(email))).toBe('BAD_CREDENTIALS')
    const { items: purchases } = await holder.listPurchases()
    expect(purchases.map(({ card }) => card.last4)).toEqual(['', ''])
    const paths = [
      'me',
      'me/data',
      'addresses',
      'orders',
      `orders/${open}`,
      `orders/${open}/receipt`,
    ]
    for (const path of [...paths, `purchases/${purchases[0]?.id}`]) {
      const request = { method: 'get', path: `/v1/${path}` } as const
      const { status, body } = await ask(report().buyers[0] ?? '', holder.token, request)
      expect(status, path).toBe(200)
      expect(JSON.stringify(body), path).not.toMatch(
        /private-|Main Street|"4242"|"clientAddress":"/,
      )
    }
    await holder.addToCart(shop.itemId, 1)
    expect(await codeOf(holder.setDelivery({ addressId }))).toBe('ADDRESS_NOT_FOUND')
    const known = { address: { name: mark }, note: mark }
    expect(await shop.orders()).toMatchObject([known, { ...known, returns: [{ reason: mark }] }])
    expect(JSON.stringify(await holder.cancelOrder(open))).not.toContain(mark)
    await waitInOutbox(cluster(), email, /refund/i)
    const mails = JSON.stringify(await mailsTo(email))
    expect(mails).toMatch(/created with this address on \d{4}-.*no longer shows the addresses/)
    expect(mails).not.toMatch(/private-|Main Street|in 4242|buyer-/)

    const later = await buy(holder, shop)
    expect((await holder.getPurchase(later.id)).card.last4).toBe('4242')
    expect((await holder.listOrders()).items[0]).toMatchObject({ address: inUs })
    expect(await holder.addresses()).toMatchObject([{ address: inUs }])
  })

  it('deleting the account erases the address [A15]', async () => {
    const email = newAddress()
    const isStored = async () =>
      (await dumpThroughSql(report().dataDir, 'customers-0')).includes(email)
    const buyer = await signUp(email)
    await eventually(async () => expect(await isStored()).toBe(true))
    await buyer.deleteAccount({ password })
    await eventually(async () => expect(await isStored()).toBe(false))
  })
}
