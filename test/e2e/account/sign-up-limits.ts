/** The limit on failed logins, for accounts whose login name is an e-mail address. */
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { password } from '../../../operations/demo/people.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { uniqueName } from '../people.ts'
import { newAddress, tokenSentTo } from './addresses.ts'

type Limited = {
  readonly failedLoginsMax: number
  /** Sends a request from this local address. */
  readonly post: (
    server: string,
    path: string,
    body: object,
    localAddress: string,
    options?: { token?: string },
  ) => Promise<{ readonly status: number }>
}

export function signUpLimitRules(
  market: () => TestCluster,
  { post, failedLoginsMax }: Limited,
): void {
  it("a reset takes back the failed logins of its account, and no other's [A11, L3]", async () => {
    const [server = ''] = market().report.buyers
    const [email, from] = [newAddress(), '127.0.0.31']
    const send = async (path: string, body: object) => (await post(server, path, body, from)).status
    const login = (username: string, given: string) =>
      send('/v1/sessions', { username, password: given })
    expect(await send('/v1/accounts', { email, password })).toBe(201)
    expect(await login('nobody', password)).toBe(401)
    for (let n = 1; n < failedLoginsMax; n += 1) expect(await login(email, 'a guess')).toBe(401)
    expect(await login(email, password)).toBe(429)
    expect(await send('/v1/accounts', { email, password })).toBe(429)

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

  it('sign-ups cannot try more passwords than failed logins can, and use up none [L3]', async () => {
    const [server = ''] = market().report.buyers
    const email = newAddress()
    const send = async (path: string, body: object) =>
      (await post(server, path, body, '127.0.0.32')).status
    for (let n = 0; n < failedLoginsMax; n += 1) {
      expect(await send('/v1/accounts', { email, password: `${password} ${n}` })).toBe(201)
    }
    const first = `${password} 0`
    expect(await send('/v1/accounts', { email, password: first })).toBe(429)
    expect(await send('/v1/sessions', { username: email, password: first })).toBe(201)
  })

  it.each([
    ['email', '127.0.0.33'],
    ['username', '127.0.0.34'],
  ])(
    "an account with somebody's address as its %s cannot try passwords by changing its own [L3]",
    async (field, from) => {
      const [server = ''] = market().report.buyers
      const email = `${uniqueName('g')}@a.example`
      const created = await post(server, '/v1/accounts', { [field]: email, password }, from)
      expect(created.status).toBe(201)
      const client = createBuyerClient({ servers: [server] })
      const { token } = await client.login({ username: email, password })
      const statuses: number[] = []
      let currentPassword = password
      for (let n = 0; n <= failedLoginsMax; n += 1) {
        const change = { currentPassword, newPassword: `${password} ${n}` }
        statuses.push((await post(server, '/v1/me/password', change, from, { token })).status)
        currentPassword = change.newPassword
      }
      expect(statuses).toEqual([...Array(failedLoginsMax).fill(200), 429])
    },
  )
}
