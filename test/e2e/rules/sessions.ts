/**
 * Rules about changing the password and about the list of sessions (docs/reference/rules.md), through the
 * servers of a cluster.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../commands.ts'
import { password } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { ask, buyerAgain, codeOf, putUp } from './asking.ts'

const newPassword = 'a ladder for seven ducks'
const change = { currentPassword: password, newPassword }

export function sessionRules(cluster: () => TestCluster): void {
  const report = () => cluster().report

  /** The status at each server, for a request that reads and for one that writes. */
  async function answersTo(client: { readonly token: string | undefined }): Promise<number[]> {
    const requests = [
      { method: 'get', path: '/v1/me' },
      { method: 'post', path: '/v1/cart/save' },
    ] as const
    const calls = report().buyers.flatMap((server) =>
      requests.map((request) => ask(server, client.token, request)),
    )
    return (await Promise.all(calls)).map(({ status }) => status)
  }
  const refused = () => report().buyers.flatMap(() => [401, 401])
  const served = () => report().buyers.flatMap(() => [200, 200])

  it('a session lasts 30 idle days only if the login asks for that [S12]', async () => {
    const username = uniqueName('b')
    const buyer = await newBuyer(report(), username)
    const secondsWith = async (request: { stayLoggedIn?: boolean }): Promise<number> =>
      (await buyer.login({ username, password, ...request })).idleTimeoutSeconds
    expect(await secondsWith({})).toBe(300)
    expect(await secondsWith({ stayLoggedIn: true })).toBe(30 * 86_400)
    const sql = `
      SELECT (expires_at_ms - last_activity_ms) / 86400000 AS days FROM state.sessions
      WHERE token_hash = encode(sha256($1::bytea), 'hex')`
    const stored = () =>
      withDatabase(report().dataDir, 'customers-0', (db) => db.query(sql, [buyer.token]))
    await expect
      .poll(async () => Number((await stored()).rows[0]?.days), { timeout: 30_000 })
      .toBe(30)
  })

  it('sessions are listed with what helps to recognise them, but not their tokens [S7]', async () => {
    const username = uniqueName('b')
    const first = await newBuyer(report(), username)
    const login = { method: 'post', path: '/v1/sessions', body: { username, password } } as const
    const [server = ''] = report().buyers
    const headers = { 'user-agent': 'Firefox \u009b31m' }
    const { token } = (await ask(server, undefined, { ...login, headers })).body as {
      token: string
    }
    await newBuyer(report())

    const page = await first.listSessions({ limit: 1 })
    const rest = await first.nextPage<(typeof page.items)[0]>(page.next ?? '')
    expect([page.items.length, rest.items.length, rest.next]).toEqual([1, 1, null])
    // Logins within a few seconds have the same time, so either may come first.
    const all = [...page.items, ...rest.items]
    const [second, mine] = [false, true].map((is) => all.find(({ current }) => current === is))
    expect(second).toMatchObject({ address: '127.0.0.1', program: 'Firefox ?31m' })
    for (const session of [second, mine]) {
      const ageMs = Date.now() - Date.parse(session?.startedAt ?? '')
      expect(ageMs).toBeLessThan(300_000)
      expect(session?.lastActiveAt).toBe(session?.startedAt)
    }
    expect(JSON.stringify([page, rest])).not.toContain(token)
    const asToken = String(second?.id).padEnd(43, 'A')
    expect(await ask(server, asToken, { method: 'get', path: '/v1/me' })).toMatchObject({
      status: 401,
    })
  })

  it('one session or all others can be ended, at all servers at once [S8]', async () => {
    const username = uniqueName('b')
    const mine = await newBuyer(report(), username)
    const others = [await buyerAgain(report(), username), await buyerAgain(report(), username)]
    const stranger = await newBuyer(report())
    for (const client of [mine, stranger, ...others]) {
      expect(await answersTo(client)).toEqual(served())
    }
    const idOf = async (client: BuyerClient) =>
      (await client.listSessions()).items.find(({ current }) => current)?.id ?? ''

    expect(await codeOf(mine.endSession(await idOf(stranger)))).toBe('SESSION_NOT_FOUND')
    const [one, other] = others as [BuyerClient, BuyerClient]
    const id = await idOf(one)
    const idempotencyKey = uniqueName('k')
    await mine.endSession(id, { idempotencyKey })
    expect(await answersTo(one)).toEqual(refused())
    await mine.endSession(id, { idempotencyKey })
    expect(await codeOf(mine.endSession(id))).toBe('SESSION_NOT_FOUND')

    expect(await mine.endOtherSessions()).toEqual({ sessionsEnded: 1 })
    expect(await answersTo(other)).toEqual(refused())
    for (const client of [mine, stranger]) expect(await answersTo(client)).toEqual(served())
  })

  it('a new password ends all other sessions with their carts [A9, S9, C5]', async () => {
    const username = uniqueName('b')
    const mine = await newBuyer(report(), username)
    const other = await buyerAgain(report(), username)
    const item = await putUp(await newSeller(report()))
    await mine.addToCart(item.id, 1)
    await mine.saveCart()
    await other.addToCart(item.id, 2)

    const wrong = { ...change, currentPassword: 'a wrong password' }
    expect(await codeOf(mine.changePassword(wrong))).toBe('WRONG_PASSWORD')
    for (const bad of ['short', password]) {
      const refusal = mine.changePassword({ ...change, newPassword: bad })
      expect(await codeOf(refusal)).toBe('INVALID_ARGUMENT')
    }
    expect(await answersTo(other)).toEqual(served())

    const idempotencyKey = uniqueName('k')
    expect(await mine.changePassword(change, { idempotencyKey })).toEqual({ sessionsEnded: 1 })
    expect(await answersTo(other)).toEqual(refused())
    expect(await answersTo(mine)).toEqual(served())
    // The current password is another one by now, but this is the same request.
    expect(await mine.changePassword(change, { idempotencyKey })).toEqual({ sessionsEnded: 1 })
    expect(await codeOf(mine.changePassword(change))).toBe('WRONG_PASSWORD')

    expect(await codeOf(buyerAgain(report(), username))).toBe('BAD_CREDENTIALS')
    const again = createBuyerClient({ servers: report().buyers })
    await again.login({ username, password: newPassword })
    expect((await again.cart()).lines).toMatchObject([{ itemId: item.id, quantity: 1 }])
    expect((await buyCart(again)).state).toBe('completed')
  })

  it('no login with the old password survives the change, however close they are [S9]', async () => {
    const username = uniqueName('s')
    const mine = await newSeller(report(), username)
    const tokens: string[] = []
    let isChanged = false
    const keepLoggingIn = async (server: string): Promise<void> => {
      const client = createSellerClient({ servers: [server] })
      while (!isChanged) {
        await client.login({ username, password }).then(
          ({ token }) => tokens.push(token),
          (error: unknown) => expect(error).toMatchObject({ code: 'BAD_CREDENTIALS' }),
        )
      }
    }
    const { sellers } = report()
    const logins = [...sellers, ...sellers].map(keepLoggingIn)
    await mine.changePassword(change)
    isChanged = true
    await Promise.all(logins)
    const [server = ''] = sellers
    const me = { method: 'get', path: '/v1/me' } as const
    const answers = await Promise.all(tokens.map((token) => ask(server, token, me)))
    expect(answers.filter(({ status }) => status !== 401)).toEqual([])
    expect((await mine.listSessions()).items).toMatchObject([{ current: true }])
  })

  it('the command line changes the password, and lists and ends sessions [A9, S7, S8]', async () => {
    const { dataDir } = report()
    const file = (name: string, text: string): string => {
      const path = join(dataDir, name)
      writeFileSync(path, `${text}\n`)
      return path
    }
    const [old, fresh] = [file('old-password', password), file('new-password', newPassword)]
    const username = uniqueName('b')
    const run = (profile: string, ...words: string[]) =>
      command(cluster(), 'buyer', '--profile', profile, ...words)
    expect((await run('here', 'create-account', username, '--password-file', old)).status).toBe(0)
    expect((await run('there', 'login', username, '--password-file', old)).status).toBe(0)
    const shown = (await run('here', 'sessions')).stdout
    expect(shown).toMatch(/SESSION +STARTED +LAST ACTIVE +ADDRESS +PROGRAM\n/)
    expect(shown).toMatch(/this session +127\.0\.0\.1 +Agora client/)

    const changing = ['change-password', '--password-file', old, '--new-password-file', fresh]
    expect(await run('here', ...changing)).toMatchObject({
      status: 0,
      stdout: 'Changed the password. Ended 1 other session.\n',
    })
    expect((await run('there', 'whoami')).status).toBe(3)
    expect((await run('here', ...changing)).status).toBe(5)
    expect((await run('there', 'login', username, '--password-file', fresh)).status).toBe(0)
    const { items } = JSON.parse((await run('here', 'sessions', '--json')).stdout)
    const other = items.find(({ current }: { current: boolean }) => !current)
    expect((await run('here', 'end-session', other.id)).status).toBe(0)
    expect((await run('here', 'end-session', other.id)).status).toBe(4)
    expect((await run('here', 'end-other-sessions')).stdout).toBe('There were no other sessions.\n')
    expect((await run('here', 'whoami')).status).toBe(0)
  })
}
