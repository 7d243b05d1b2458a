/** The rules of e-mail addresses and forgotten passwords, through the servers of a cluster. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { password } from '../../../operations/demo/people.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import type { ApiRequest } from '../../../roles/api/http-client.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../commands.ts'
import { linkIn, readOutbox, waitInOutbox } from '../mail/mailbox.ts'
import { newBuyer, newSeller, uniqueName } from '../people.ts'
import { ask, codeOf } from '../rules/asking.ts'
import { giveAddress, newAddress, tokenSentTo } from './addresses.ts'

const newPassword = 'a ladder for seven ducks'

export function emailRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const stranger = () => createBuyerClient({ servers: report().buyers, giveUpAfterMs: 60_000 })

  /** Sends it to each buyer server in turn, with one key. */
  async function repeated(request: ApiRequest, token?: string): Promise<unknown[]> {
    const keyed = { ...request, idempotencyKey: uniqueName('key') }
    const answers: unknown[] = []
    for (const server of report().buyers) {
      const { status, isReplayed } = await ask(server, token, keyed)
      answers.push([status, isReplayed])
    }
    return answers
  }
  const once = (status: number) => report().buyers.map((_, index) => [status, index > 0])

  /** The first words of their subjects, once no mail is due any more. */
  async function mailsTo(address: string): Promise<string[]> {
    const due = async () => JSON.parse((await command(cluster(), 'mail', 'due', '--json')).stdout)
    await until(async () => (await due()).count === 0, 'no mail is due', seldom)
    const mails = (await readOutbox(cluster())).filter(({ to }) => to === address)
    return mails.map(({ subject }) => subject.replace(/ .*/, ''))
  }

  it('an address needs the password, and counts once its link is used [A10]', async () => {
    const seller = await newSeller(report())
    const local = uniqueName('Ada')
    const [typed, email] = [` ${local}@Bücher.Example `, `${local}@xn--bcher-kva.example`]
    expect(await codeOf(seller.setEmail({ email, password: 'a guess' }))).toBe('WRONG_PASSWORD')
    expect(await seller.email()).toEqual({ address: null, pending: null })
    await seller.setEmail({ email: typed, password })
    expect(await seller.email()).toEqual({ address: null, pending: email })

    const token = await tokenSentTo(cluster(), email, 'Confirm')
    expect(await codeOf(stranger().confirmEmail({ token }))).toBe('LINK_INVALID')
    expect(await codeOf(seller.resetPassword({ token, newPassword }))).toBe('LINK_INVALID')
    await seller.confirmEmail({ token })
    expect(await codeOf(seller.confirmEmail({ token }))).toBe('LINK_INVALID')

    const next = newAddress()
    await seller.setEmail({ email: next, password })
    expect(await seller.email()).toEqual({ address: email, pending: next })
    const unused = await tokenSentTo(cluster(), next, 'Confirm')
    expect(await codeOf(seller.removeEmail({ password: 'a guess' }))).toBe('WRONG_PASSWORD')
    await seller.removeEmail({ password })
    expect(await codeOf(seller.confirmEmail({ token: unused }))).toBe('LINK_INVALID')
    expect(await seller.email()).toEqual({ address: null, pending: null })
  })

  it.each(['changes', 'removes'])(
    'the owner hears of all that a thief does who %s the address [A16, M15]',
    async (way) => {
      const username = uniqueName('s')
      const seller = await newSeller(report(), username)
      const owner = await giveAddress(cluster(), seller)
      if (way === 'changes') await giveAddress(cluster(), seller)
      else await seller.removeEmail({ password })
      await seller.setBankAccount({ holder: 'A Thief', number: '12345678', password })
      await seller.changePassword({ currentPassword: password, newPassword })
      for (const change of [`email address was ${way.slice(0, -1)}d`, 'bank account', 'password']) {
        const { text } = await waitInOutbox(cluster(), owner, `Your ${change}`)
        expect(text).toContain('give the account back to you')
        expect(text).not.toContain('@')
      }
      if (way === 'removes') return

      const recover = (address: string) =>
        command(cluster(), 'accounts', 'recover', 'seller', username, address)
      expect((await recover(newAddress())).stderr).toContain('no former address')
      expect((await recover(owner)).status).toBe(0)
      expect(await codeOf(seller.me())).toBe('UNAUTHENTICATED')
      expect(await codeOf(seller.login({ username, password: newPassword }))).toBe(
        'BAD_CREDENTIALS',
      )
      const token = await tokenSentTo(cluster(), owner, 'Reset')
      await seller.resetPassword({ token, newPassword: password })
      await seller.login({ username: owner, password })
    },
  )

  it('a confirmed address logs in, unless two accounts share it and the password [A17]', async () => {
    const email = `${uniqueName('A-rather-long-name-of-somebody')}@example.com`
    const idAfter = async (username: string, given = password) =>
      (await stranger().login({ username, password: given })).account.id
    const confirm = async (client: AccountClient<unknown>, address: string) => {
      await client.setEmail({ email: address, password })
      await client.confirmEmail({ token: await tokenSentTo(cluster(), address, 'Confirm') })
    }
    const first = await newBuyer(report())
    await first.setEmail({ email, password })
    expect(await codeOf(idAfter(email))).toBe('BAD_CREDENTIALS')
    await first.confirmEmail({ token: await tokenSentTo(cluster(), email, 'Confirm') })
    await confirm(await newSeller(report()), email)
    expect(await idAfter(` ${email.toUpperCase()}`)).toBe((await first.me()).id)
    expect(await codeOf(idAfter(email, 'a guess'))).toBe('BAD_CREDENTIALS')
    await confirm(await newBuyer(report()), email)
    expect(await codeOf(idAfter(email))).toBe('BAD_CREDENTIALS')
  })

  it("a stranger's username does not keep her from logging in with her address [A17]", async () => {
    const owner = await newBuyer(report())
    const email = `${uniqueName('b')}@a.example`
    await owner.setEmail({ email, password })
    await owner.confirmEmail({ token: await tokenSentTo(cluster(), email, 'Confirm') })
    const idAfter = async (given: string) =>
      (await stranger().login({ username: email, password: given })).account.id
    const namesake = stranger()
    const { id } = await namesake.createAccount({ username: email, password: newPassword })
    expect(await idAfter(password)).toBe((await owner.me()).id)
    expect((await namesake.login({ username: email, password: newPassword })).account.id).toBe(id)
  })

  it('a link resets the password once, and ends all sessions [A11]', async () => {
    const username = uniqueName('b')
    const buyer = await newBuyer(report(), username)
    const email = await giveAddress(cluster(), buyer)
    const other = stranger()
    await other.askForPasswordReset({ usernameOrEmail: username.toUpperCase() })
    const token = await tokenSentTo(cluster(), email, 'Reset')
    await other.askForPasswordReset({ usernameOrEmail: email.toUpperCase() })
    const second = await tokenSentTo(cluster(), email, 'Reset')
    await buyer.me()

    await other.resetPassword({ token, newPassword })
    expect(await codeOf(buyer.me())).toBe('UNAUTHENTICATED')
    for (const used of [token, second]) {
      const again = other.resetPassword({ token: used, newPassword: 'yet another password' })
      expect(await codeOf(again)).toBe('LINK_INVALID')
    }
    expect(await codeOf(other.login({ username, password }))).toBe('BAD_CREDENTIALS')
    await other.login({ username, password: newPassword })
  })

  it('asking for a reset tells nothing, and cannot flood a mailbox [A11, A12]', async () => {
    const [known, unconfirmed] = [uniqueName('b'), uniqueName('b')]
    const email = await giveAddress(cluster(), await newBuyer(report(), known))
    const pending = newAddress()
    await (await newBuyer(report(), unconfirmed)).setEmail({ email: pending, password })
    const [server = ''] = report().buyers
    const texts = [known, email, known, email, known, unconfirmed, pending, 'nobody', newAddress()]
    const answers = await Promise.all(
      texts.map(async (usernameOrEmail) => {
        const body = { usernameOrEmail }
        const asked = await ask(server, undefined, {
          method: 'post',
          path: '/v1/password-resets',
          body,
        })
        return JSON.stringify([asked.status, asked.body, Object.keys(asked.headers)])
      }),
    )
    expect([...new Set(answers)]).toEqual([expect.stringMatching(/^\[202,"",/)])
    expect(await mailsTo(email)).toEqual(['Confirm', 'Reset', 'Reset', 'Reset'])
    expect(await mailsTo(pending)).toEqual(['Confirm'])
  })

  it('a repeat gets the first answer, and causes no second mail [A10, A11]', async () => {
    const { token: session } = await newBuyer(report())
    const email = newAddress()
    const post = (path: string, body: object) => repeated({ method: 'post', path, body })
    const set = { method: 'put', path: '/v1/me/email', body: { email, password } } as const
    expect(await repeated(set, session)).toEqual(once(204))
    const confirming = await tokenSentTo(cluster(), email, 'Confirm')
    expect(await post('/v1/email-confirmations', { token: confirming })).toEqual(once(204))
    expect(await post('/v1/password-resets', { usernameOrEmail: email })).toEqual(once(202))
    const token = await tokenSentTo(cluster(), email, 'Reset')
    expect(await post('/v1/password-resets/complete', { token, newPassword })).toEqual(once(204))
    expect(await mailsTo(email)).toEqual(['Confirm', 'Reset', 'Your'])
  })

  it('the command line sets an address, and resets a password with the link [A10, A11]', async () => {
    const [username, email] = [uniqueName('s'), newAddress()]
    const file = (text: string): string => {
      const path = join(report().dataDir, uniqueName('secret'))
      writeFileSync(path, `${text}\n`)
      return path
    }
    const run = async (...words: string[]): Promise<string> => {
      const ran = await command(cluster(), 'seller', '--profile', username, ...words)
      expect(ran.status, ran.stderr).toBe(0)
      return ran.stdout
    }
    const link = async (subject: string) =>
      file(linkIn(await waitInOutbox(cluster(), email, subject)))
    await run('create-account', username, '--password-file', file(password))
    expect(await run('set-email', email, '--password-file', file(password))).toContain(
      'not confirmed',
    )
    await run('confirm-email', '--link-file', await link('Confirm'))
    expect(await run('email')).toBe(`Mails go to ${email}.\n`)
    await run('forgot-password', email)
    await run(
      'reset-password',
      '--link-file',
      await link('Reset'),
      '--new-password-file',
      file(newPassword),
    )
    await run('login', username, '--password-file', file(newPassword))
    await run('remove-email', '--password-file', file(newPassword))
    expect(JSON.parse(await run('email', '--json'))).toEqual({ address: null, pending: null })
  })
}
