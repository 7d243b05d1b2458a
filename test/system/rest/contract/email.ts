/** E-mail addresses and the links in mails, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { newAddress, tokenSentTo } from '../../../e2e/account/addresses.ts'
import { type CallOptions, newSession, password } from '../../../rest/caller.ts'
import { type Market, newKey, outcomeOf } from './market.ts'

const mismatch = '422 IDEMPOTENCY_MISMATCH'

export function emailContract(market: () => Market): void {
  it.each(['seller', 'buyer'] as const)('of a %s can be set, used and removed', async (role) => {
    const { cluster, goodOptions, [role]: call } = market()
    const { username, token } = await newSession(call)
    const outcome = async (id: string, options: CallOptions) =>
      outcomeOf(await call(id, { token, ...options }))
    const [email, key] = [newAddress(), newKey()]
    for (const id of ['setEmail', 'removeEmail']) {
      expect(await outcome(id, goodOptions(id))).toBe('403 WRONG_PASSWORD')
    }
    expect(await outcome('removeEmail', { body: { password } })).toBe('204')
    expect(await outcome('setEmail', { body: { email, password }, key })).toBe('204')
    expect(await outcome('setEmail', { body: { email: newAddress(), password }, key })).toBe(
      mismatch,
    )
    expect((await call('showEmail', { token })).body).toEqual({ address: null, pending: email })

    const twice = async (id: string, body: object) => [
      await outcome(id, { body }),
      await outcome(id, { body }),
    ]
    const once = ['204', expect.stringMatching(/ LINK_INVALID$/)]
    const confirming = { token: await tokenSentTo(cluster, email, 'Confirm') }
    expect(await twice('confirmEmail', confirming)).toEqual(once)
    const askFor = (usernameOrEmail: string) =>
      outcome('askForPasswordReset', { body: { usernameOrEmail }, key })
    expect([await askFor(username), await askFor(` ${username}`)]).toEqual(['202', mismatch])
    const resetting = { token: await tokenSentTo(cluster, email, 'Reset'), newPassword: password }
    expect(await twice('resetPassword', resetting)).toEqual(once)
  })

  it('confirm the address of a sign-up only with its password', async () => {
    const { buyer, cluster } = market()
    const email = newAddress()
    const outcome = async (id: string, body: object) => outcomeOf(await buyer(id, { body }))
    expect(await outcome('createAccount', { email, password })).toBe('201')
    const token = await tokenSentTo(cluster, email, 'Confirm')
    expect(await outcome('confirmEmail', { token })).toBe('403 WRONG_PASSWORD')
    expect(await outcome('confirmEmail', { token, password })).toBe('204')
  })

  it('can be asked for only so often from one address, at all servers together', async () => {
    const { buyer, goodOptions } = market()
    const outcomes: string[] = []
    for (const server of [0, 1, 0, 1]) {
      const options = { ...goodOptions('askForPasswordReset'), from: '127.0.9.5', server }
      outcomes.push(outcomeOf(await buyer('askForPasswordReset', options)))
    }
    expect(outcomes).toEqual(['202', '202', '202', '429 RATE_LIMITED'])
  })
}
