/** E-mail addresses and the links in mails, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import type { TypedCode } from '../../../../common/email-codes.ts'
import { goodCard } from '../../../../operations/demo/people.ts'
import { signUpUnproven } from '../../../e2e/account/accounts-of-old.ts'
import { waitInOutbox } from '../../../e2e/mail/mailbox.ts'
import { newAddress, tokenSentTo } from '../../../e2e/account/addresses.ts'
import { type Answer, type CallOptions, newSession, password } from '../../../rest/caller.ts'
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

  it('that is not proven needs the password to confirm it, and a card to reset it', async () => {
    const { buyer, cluster, itemId } = market()
    const email = newAddress()
    const outcome = async (id: string, body: object) => outcomeOf(await buyer(id, { body }))
    await signUpUnproven(cluster, email)
    const login = { username: email, password, stayLoggedIn: true }
    const session = { token: (await buyer('logIn', { body: login })).body.token }
    await buyer('addToCart', { ...session, body: { itemId, quantity: 1 } })
    await buyer('buyCart', { ...session, body: { card: goodCard } })
    await waitInOutbox(cluster, email, 'News')
    await outcome('askForPasswordReset', { usernameOrEmail: email })
    const reset = { token: await tokenSentTo(cluster, email, 'Reset'), newPassword: password }
    expect(await outcome('resetPassword', reset)).toBe('403 CARD_DIGITS_REQUIRED')
    const token = await tokenSentTo(cluster, email, 'Confirm')
    expect(await outcome('confirmEmail', { token })).toBe('403 WRONG_PASSWORD')
    expect(await outcome('confirmEmail', { token, password })).toBe('204')
  })

  it('can be proven with a code', async () => {
    const { buyer, goodOptions, newCode } = market()
    expect(outcomeOf(await buyer('askForCode', goodOptions('askForCode')))).toBe(
      '409 MAIL_UNAVAILABLE',
    )
    /** The outcomes of a wrong code, the right one, and the right one again. */
    async function tries(email: string, give: (typed: TypedCode) => Promise<Answer>) {
      const typed = newCode(email)
      const wrong = { ...typed, code: typed.code === '000000' ? '000001' : '000000' }
      return [await give(wrong), await give(typed), await give(typed)].map(outcomeOf)
    }
    const [email, pending] = [newAddress(), newAddress()]
    const logins = await tries(email, (typed) =>
      buyer('logInWithCode', { body: { email, ...typed } }),
    )
    expect(logins).toEqual(['403 WRONG_CODE', '201', '410 CODE_EXPIRED'])
    const { token } = await newSession(buyer)
    await buyer('setEmail', { token, body: { email: pending, password } })
    const confirm = (body: object) => buyer('confirmOwnEmail', { token, body })
    const confirmations = await tries(pending, (emailCode) => confirm({ emailCode }))
    expect(confirmations).toEqual(['403 WRONG_CODE', '204', '410 CODE_EXPIRED'])
    expect(outcomeOf(await confirm({ token: 'none' }))).toBe('410 LINK_INVALID')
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
