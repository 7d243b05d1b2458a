/** Buyers who prove their address with a code, which a real mail server receives. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { oneTimePassword } from '../../../common/email-codes.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { signUpUnproven } from '../account/accounts-of-old.ts'
import { newAddress } from '../account/addresses.ts'
import { inUs, newShop } from '../checkout/shopping.ts'
import { dumpThroughSql } from '../dump.ts'
import { newBuyer } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import { codeSentTo, type Mailbox, tokenIn, unknownUser } from './mailbox.ts'
import { confirm } from './people.ts'

export function codeRules(cluster: () => TestCluster, mailbox: () => Mailbox): void {
  const visitor = () => createBuyerClient({ servers: cluster().report.buyers })
  const idOf = async (client: BuyerClient) => (await client.me()).id

  async function getCode(email: string, idempotencyKey?: string) {
    const { ticket } = await visitor().askForCode({ email }, { idempotencyKey })
    return { ticket, code: await codeSentTo(mailbox(), email) }
  }
  async function enter(email: string) {
    const client = visitor()
    await client.loginWithCode({ email, ...(await getCode(email)) })
    return client
  }
  const other = (code: string): string => (code === '000000' ? '000001' : '000000')

  it('a code makes an account without a password, and leads back into it [A18]', async () => {
    const email = newAddress()
    const typed = { email, ...(await getCode(email)) }
    const stored = [
      await dumpThroughSql(cluster().report.dataDir, 'customers-0'),
      readFileSync(cluster().directory.logPath('customers-0'), 'utf8'),
    ]
    expect(stored.join()).not.toContain(email)
    const first = visitor()
    await first.loginWithCode({
      ...typed,
      code: ` ${typed.code.slice(0, 3)} ${typed.code.slice(3)}`,
    })
    expect(await first.email()).toEqual({ address: email, pending: null, lacksPassword: true })
    expect(await codeOf(visitor().loginWithCode(typed))).toBe('CODE_EXPIRED')
    expect(await idOf(await enter(email.replace('m', 'M')))).toBe(await idOf(first))
    expect(await codeOf(visitor().login({ username: email, password: '!' }))).toBe(
      'BAD_CREDENTIALS',
    )
  })

  it('it leads into the account that has confirmed the address, and into no other [A18]', async () => {
    const [email, shop] = [newAddress(), await newShop(cluster())]
    await signUpUnproven(cluster(), email)
    const [unproven, stranger] = [visitor(), await newBuyer(cluster().report)]
    await unproven.login({ username: email, password })
    await unproven.addToCart(shop.itemId, 1)
    await unproven.buy(await unproven.setDelivery({ address: inUs }), goodCard)
    await mailbox().waitFor(email, 'Confirm')
    await mailbox().waitFor(email, 'News')
    await stranger.setEmail({ email, password })
    const token = tokenIn(await mailbox().waitFor(email, 'Confirm'))
    const owner = await enter(email)
    expect(await owner.email()).toMatchObject({ hasOtherOrders: true })
    expect(await stranger.email()).toEqual({ address: null, pending: email })
    expect([await idOf(unproven), await idOf(stranger)]).not.toContain(await idOf(owner))
    expect(await codeOf(owner.confirmOwnEmail({ token }))).toBe('LINK_INVALID')

    const [named, hers] = [await newBuyer(cluster().report), newAddress()]
    await confirm(named, hers, mailbox().waitFor)
    expect(await idOf(await enter(hers))).toBe(await idOf(named))
  })

  it('it has three tries, also at once, and works only with its ticket and address [A21]', async () => {
    const [email, own] = [newAddress(), newAddress()]
    const { ticket, code } = await getCode(email)
    const login = (fields: object) =>
      codeOf(visitor().loginWithCode({ email, ticket, code, ...fields }))
    expect(await login(await getCode(own))).toBe('CODE_EXPIRED')
    expect(await login({ ticket: ticket.replace('.', '.x') })).toBe('CODE_EXPIRED')
    const guesses = await Promise.all(Array.from({ length: 6 }, () => login({ code: other(code) })))
    expect(guesses.filter((one) => one === 'WRONG_CODE')).toHaveLength(2)
    expect(await login({})).toBe('CODE_EXPIRED')
  })

  it('a repeat sends the same code, and logs in after a lost answer [A21, K4]', async () => {
    const email = newAddress()
    const typed = await getCode(email, 'k')
    expect(await getCode(email, 'k')).toEqual(typed)
    const login = () => visitor().loginWithCode({ email, ...typed }, { idempotencyKey: 'l' })
    expect((await login()).account.id).toBe((await login()).account.id)
  })

  it('its mails are bounded, and the answers do not tell who has an account [A12, A21]', async () => {
    const [known, unknown] = [newAddress(), newAddress()]
    await confirm(await newBuyer(cluster().report), known, mailbox().waitFor)
    const answersFor = async (email: string) => {
      const answers: string[] = []
      for (let n = 0; n < 6; n += 1) {
        const spelling = email.replace('@', `+${n}@`).replace('+0', '')
        const asking = visitor().askForCode({ email: spelling })
        answers.push(
          await asking.then(
            () => 'sent',
            ({ code }) => code,
          ),
        )
      }
      const { text } = await mailbox().waitFor(email, 'is your code')
      return [answers, text.replace(/\d{6}/, '')]
    }
    const answers = await answersFor(known)
    expect(answers[0]).toEqual([...Array(5).fill('sent'), 'RATE_LIMITED'])
    expect(await answersFor(unknown)).toEqual(answers)
  })

  it('she hears at once that the mail server fails, or does not know the address [A22]', async () => {
    const ask = () => visitor().askForCode({ email: newAddress() })
    mailbox().answer = (step) => (step === 'recipient' ? unknownUser : undefined)
    await expect(ask()).rejects.toMatchObject({ errors: [{ path: 'email' }] })
    mailbox().answer = () => 421
    expect(await codeOf(ask())).toBe('MAIL_UNAVAILABLE')
    mailbox().answer = () => undefined
    await ask()
  })

  it('a code for her own address stands in for the password, once [A9, A18]', async () => {
    const email = newAddress()
    const buyer = await enter(email)
    const change = (currentPassword: string) =>
      buyer.changePassword({ currentPassword, newPassword: password })
    expect(await codeOf(change(oneTimePassword(await getCode(newAddress()))))).toBe(
      'WRONG_PASSWORD',
    )
    const removal = buyer.removeEmail({ password: oneTimePassword(await getCode(email)) })
    expect(await codeOf(removal)).toBe('INVALID_ARGUMENT')
    const once = oneTimePassword(await getCode(email))
    await change(once)
    expect(await codeOf(change(once))).toBe('WRONG_PASSWORD')
    expect(await buyer.email()).toEqual({ address: email, pending: null })
    await visitor().login({ username: email, password })
  })

  it('a code confirms the address of an unproven account, from its session [A19]', async () => {
    const email = newAddress()
    await signUpUnproven(cluster(), email)
    const buyer = visitor()
    await buyer.login({ username: email, password })
    const confirmWith = async (address: string) =>
      await buyer.confirmOwnEmail({ emailCode: await getCode(address) })
    expect(await codeOf(confirmWith(newAddress()))).toBe('CODE_EXPIRED')
    await confirmWith(email)
    expect(await idOf(await enter(email))).toBe(await idOf(buyer))
  })
}
