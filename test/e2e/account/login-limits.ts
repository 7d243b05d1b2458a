/** The limit on failed logins, for accounts whose login name is an e-mail address. */
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { password } from '../../../operations/demo/people.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { uniqueName } from '../people.ts'
import { signUpUnproven } from './accounts-of-old.ts'
import { newAddress, tokenSentTo } from './addresses.ts'

type Limited = {
  readonly failedLoginsMax: number
  /** Sends a request from this local address. */
  readonly post: (
    server: string,
    path: string,
    body: object,
    localAddress: string,
    options?: { token?: string; method?: string },
  ) => Promise<{ readonly status: number }>
}

export function loginLimitRules(
  market: () => TestCluster,
  { post, failedLoginsMax }: Limited,
): void {
  /** An account that has confirmed this address. */
  async function newOwner(email: string, from: string): Promise<void> {
    const [server = ''] = market().report.buyers
    const account = { username: uniqueName('o'), password }
    expect((await post(server, '/v1/accounts', account, from)).status).toBe(201)
    const owner = createBuyerClient({ servers: [server] })
    const { token } = await owner.login(account)
    await post(server, '/v1/me/email', { email, password }, from, { token, method: 'PUT' })
    await owner.confirmEmail({ token: await tokenSentTo(market(), email, 'Confirm') })
  }

  it("a reset takes back the failed logins of its account, and no other's [A11, L3]", async () => {
    const [server = ''] = market().report.buyers
    const [email, from] = [newAddress(), '127.0.0.31']
    const send = async (path: string, body: object) => (await post(server, path, body, from)).status
    const login = (username: string, given: string) =>
      send('/v1/sessions', { username, password: given })
    await newOwner(email, from)
    expect(await login('nobody', password)).toBe(401)
    for (let n = 1; n < failedLoginsMax; n += 1) expect(await login(email, 'a guess')).toBe(401)
    expect(await login(email, password)).toBe(429)

    expect(await send('/v1/password-resets', { usernameOrEmail: email })).toBe(202)
    const reset = {
      token: await tokenSentTo(market(), email, 'Reset'),
      newPassword: 'a new password',
    }
    expect(await send('/v1/password-resets/complete', reset)).toBe(204)
    expect(await login(email, reset.newPassword)).toBe(201)
    for (let n = 1; n < failedLoginsMax; n += 1) expect(await login('other', password)).toBe(401)
    expect(await login('other', password)).toBe(429)
  })

  it("an account that is named like somebody's address learns nothing of her password [L3]", async () => {
    const [server = ''] = market().report.buyers
    const [email, from] = [`${uniqueName('g')}@a.example`, '127.0.0.32']
    await newOwner(email, '127.0.0.34')
    // The guess is right, and he must not notice.
    const guess = { username: email, password }
    expect((await post(server, '/v1/accounts', guess, from)).status).toBe(201)
    const { account } = await createBuyerClient({ servers: [server] }).login(guess)
    expect(account.username).toBe(email)
  })

  it('an unproven account cannot try passwords by changing its own [L3]', async () => {
    const [server = ''] = market().report.buyers
    const email = newAddress()
    await signUpUnproven(market(), email)
    const client = createBuyerClient({ servers: [server] })
    const { token } = await client.login({ username: email, password })
    const statuses: number[] = []
    let currentPassword = password
    for (let n = 0; n <= failedLoginsMax; n += 1) {
      const change = { currentPassword, newPassword: `${password} ${n}` }
      statuses.push((await post(server, '/v1/me/password', change, '127.0.0.33', { token })).status)
      currentPassword = change.newPassword
    }
    expect(statuses).toEqual([...Array(failedLoginsMax).fill(200), 429])
  })
}
