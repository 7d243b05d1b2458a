/** Buyers of 0.5.0 who have never proven their address, and strangers who gave the same one. */
import { expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { inUs, newShop, type Shop } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import { dumpThroughSql } from '../dump.ts'
import { readOutbox, waitInOutbox } from '../mail/mailbox.ts'
import { newBuyer } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import { signUpUnproven } from './accounts-of-old.ts'
import { giveAddress, newAddress, tokenSentTo } from './addresses.ts'

const [newPassword, strangersPassword] = ['a ladder for seven ducks', 'that of a stranger']

export function unprovenRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const visitor = () => createBuyerClient({ servers: report().buyers, giveUpAfterMs: 60_000 })

  async function logIn(email: string, given = password): Promise<BuyerClient> {
    const client = visitor()
    await client.login({ username: email, password: given })
    return client
  }
  async function signUp(email: string, given = password): Promise<BuyerClient> {
    await signUpUnproven(cluster(), email, given)
    return await logIn(email, given)
  }
  const idOf = async (client: BuyerClient | Promise<BuyerClient>) => (await (await client).me()).id

  async function askForReset(email: string): Promise<string> {
    await visitor().askForPasswordReset({ usernameOrEmail: email })
    return await tokenSentTo(cluster(), email, 'Reset')
  }
  const reset = (token: string, cardLast4?: string) =>
    visitor().resetPassword({ token, newPassword, cardLast4 })

  async function buy(buyer: BuyerClient, shop: Shop, card = goodCard) {
    await buyer.addToCart(shop.itemId, 1)
    return await buyer.buy(await buyer.setDelivery({ address: inUs }), card)
  }

  /** Once no mail is due any more. */
  async function mailsTo(start: string) {
    const due = async () => JSON.parse((await command(cluster(), 'mail', 'due', '--json')).stdout)
    await until(async () => (await due()).count === 0, 'no mail is due', seldom)
    return (await readOutbox(cluster())).filter(({ to }) => to.startsWith(start))
  }

  it('no new account has an unproven address [A18]', async () => {
    const wanted = { email: newAddress(), password } as never
    expect(await codeOf(visitor().createAccount(wanted))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(visitor().askForCode({ email: newAddress() }))).toBe('MAIL_UNAVAILABLE')
  })

  it('it keeps its login and its orders, and its mails say only that there is news [A19, Z9]', async () => {
    const [email, shop] = [newAddress(), await newShop(cluster())]
    const buyer = await signUp(email)
    expect(await buyer.email()).toEqual({ address: null, pending: email, signedUpWith: email })
    await tokenSentTo(cluster(), email, 'Confirm')
    await buyer.changePassword({ currentPassword: password, newPassword })
    await signUp(email, strangersPassword)
    const owner = await newBuyer(report())
    await tokenSentTo(cluster(), email, 'Confirm')
    await giveAddress(cluster(), owner, email)
    expect(await idOf(logIn(email.toUpperCase(), newPassword))).toBe(await idOf(buyer))
    expect(await idOf(logIn(email))).toBe(await idOf(owner))
    await buy(buyer, shop)
    const { text } = await waitInOutbox(cluster(), email, 'News about your order')
    expect(text).not.toMatch(/Lovelace|Main Street|4242|buyer-|USD/)
    const found = await command(cluster(), 'accounts', 'find', email, '--json')
    expect(JSON.parse(found.stdout).items).toHaveLength(3)
  })

  it('the link confirms only with the password or a session of its account [A19]', async () => {
    const email = newAddress()
    const buyer = await signUp(email)
    const token = await tokenSentTo(cluster(), email, 'Confirm')
    for (const client of [visitor(), await newBuyer(report())]) {
      expect(await codeOf(client.confirmEmail({ token }))).toBe('WRONG_PASSWORD')
    }
    const guess = visitor().confirmEmail({ token, password: strangersPassword })
    expect(await codeOf(guess)).toBe('WRONG_PASSWORD')
    await buyer.confirmEmail({ token })
    expect(await buyer.email()).toEqual({ address: email, pending: null })
  })

  it('a corrected address ends the mistyped one, and repeats no mail [A10, A19]', async () => {
    const [mistyped, right, shop] = [newAddress(), newAddress(), await newShop(cluster())]
    const buyer = await signUp(mistyped)
    await buy(buyer, shop)
    await waitInOutbox(cluster(), mistyped, 'News')
    const token = await askForReset(mistyped)
    await buyer.setEmail({ email: right, password })
    expect(await codeOf(reset(token, '4242'))).toBe('LINK_INVALID')
    await logIn(mistyped)
    await buyer.confirmOwnEmail({ token: await tokenSentTo(cluster(), right, 'Confirm') })
    expect(await mailsTo(right)).toHaveLength(1)
    expect(await codeOf(logIn(mistyped))).toBe('BAD_CREDENTIALS')
    await logIn(right)
  })

  it("a reset needs the card's digits, whatever strangers have bought, and hides nothing [A20]", async () => {
    const [email, shop] = [newAddress(), await newShop(cluster())]
    const buyAsStranger = async (n: number) =>
      await buy(await signUp(email, `${strangersPassword} ${n}`), shop)
    await buyAsStranger(0)
    const buyer = await signUp(email)
    const id = await idOf(buyer)
    await buy(buyer, shop, { ...goodCard, number: '5555555555554444' })
    for (const n of [1, 2, 3]) await buyAsStranger(n)

    const token = await askForReset(email)
    expect(await codeOf(reset(token))).toBe('CARD_DIGITS_REQUIRED')
    expect(await codeOf(reset(token, '1234'))).toBe('CARD_DIGITS_REQUIRED')
    expect(await idOf(buyer)).toBe(id)
    await reset(token, '4444')
    expect(await codeOf(buyer.me())).toBe('UNAUTHENTICATED')
    const holder = await logIn(email, newPassword)
    expect(await idOf(holder)).toBe(id)
    expect(await holder.email()).toEqual({ address: email, pending: null, hasOtherOrders: true })
    expect((await holder.listOrders()).items).toMatchObject([{ address: inUs }])
  })

  it('whoever reads a mistyped mailbox has five guesses, and then the operator decides [A20]', async () => {
    const email = newAddress()
    const buyer = await signUp(email)
    const id = await idOf(buyer)
    await buy(buyer, await newShop(cluster()))
    await waitInOutbox(cluster(), email, 'News')
    for (const guesses of [
      ['0000', '0001', '0002'],
      ['0003', '0004', '4242'],
    ]) {
      const token = await askForReset(email)
      for (const guess of guesses) {
        expect(await codeOf(reset(token, guess))).toBe('CARD_DIGITS_REQUIRED')
      }
    }
    const { username } = await buyer.me()
    await command(cluster(), 'accounts', 'recover', 'buyer', username, email)
    await reset(await tokenSentTo(cluster(), email, 'Reset'))
    expect(await idOf(logIn(email, newPassword))).toBe(id)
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
