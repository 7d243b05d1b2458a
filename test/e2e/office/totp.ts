/** Operators' one-time codes. */
import { Secret, URI } from 'otpauth'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { password } from '../../../operations/demo/people.ts'
import type { OfficeClient } from '../../../office/api/client.ts'
import type { ServedOffice } from '../../../office/server/serve.ts'
import { settingsOf } from '../../stripe/account.ts'
import { anywhere, filesHolding } from '../../system/rest/leaks.ts'
import { dumpThroughSql } from '../dump.ts'
import { uniqueName } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import { codesOf, turnOnCodes } from './authenticator.ts'
import { commandsOf, refused } from './commands.ts'
import { clientOf, type OfficeMarket, olga } from './fixture.ts'

export function totpRules(market: () => OfficeMarket): void {
  const { run, said, json } = commandsOf(market)
  /** It counts no wrong passwords, which would lock the other tests out. */
  let lenient: ServedOffice
  beforeAll(async () => {
    const rateLimits = { ...market().office.config.rateLimits, failedLoginsPerWindow: 0 }
    lenient = await market().serveAnother({ rateLimits })
  })
  afterAll(() => lenient?.close(0))

  /** With a session at each of two offices. */
  async function newOperator() {
    const { first, offices } = market()
    const login = { username: uniqueName('o'), password }
    await first.call('POST /v1/operators', login)
    const [own, other] = [clientOf(lenient), clientOf(offices[1])]
    onTestFinished(async () => {
      for (const client of [own, other]) client.close()
      await first.call('DELETE /v1/operators/{username}', login.username)
    })
    for (const client of [own, other]) await client.login(login)
    return { login, own, other }
  }

  async function recordOf(client: OfficeClient, count: number): Promise<string[]> {
    const { items } = await client.call('GET /v1/actions', { limit: count })
    return items.map(({ operator, action, subject }) => `${operator}: ${action}, ${subject}`)
  }

  it('are turned on with the password and a first code, and the secret is kept nowhere [X1, X9]', async () => {
    const { login, own, other } = await newOperator()
    const { totpSecret, uri } = await own.call('POST /v1/me/totp/secret')
    expect(URI.parse(uri)).toMatchObject({ issuer: 'Agora office', label: login.username })
    expect(URI.parse(uri).secret.base32).toBe(totpSecret)
    const { first, wrong } = codesOf(totpSecret)
    const request = { password, totpSecret, totpCode: first }
    const turnOn = (changed: object) =>
      codeOf(own.call('POST /v1/me/totp/on', { ...request, ...changed }))
    expect(await turnOn({ password: 'a guess' })).toBe('WRONG_PASSWORD')
    expect(await turnOn({ totpCode: wrong })).toBe('WRONG_TOTP_CODE')
    expect(await turnOn({ totpSecret: 'AAAA' })).toBe('INVALID_ARGUMENT')
    expect(await other.call('GET /v1/me')).toMatchObject({ hasTotp: false })

    // The code of a late repeat no longer fits.
    for (const totpCode of [first, wrong]) {
      const changed = await own.call(
        'POST /v1/me/totp/on',
        { ...request, totpCode },
        { idempotencyKey: 'once' },
      )
      expect(changed).toMatchObject({ hasTotp: true })
    }
    expect(await turnOn({})).toBe('ILLEGAL_TRANSITION')
    expect(await codeOf(other.call('GET /v1/me'))).toBe('UNAUTHENTICATED')
    expect(await recordOf(own, 2)).toEqual([
      `${login.username}: turn on one-time codes, operator ${login.username}`,
      `olga: add operator, operator ${login.username}`,
    ])

    const { dataDir } = market().report
    const spellings = [...anywhere(totpSecret), Secret.fromBase32(totpSecret).hex.toLowerCase()]
    const dump = await dumpThroughSql(dataDir, 'customers-0')
    expect(dump).toContain(`COPY state.operator_totp\n${login.username}`)
    const shown =
      dump + JSON.stringify([await own.call('GET /v1/me'), await own.call('GET /v1/operators')])
    expect(spellings.filter((text) => shown.includes(text))).toEqual([])
    expect(filesHolding(dataDir, spellings)).toEqual([])
  })

  it('a login needs one, which works once at all offices together [X1]', async () => {
    const { login, own, other } = await newOperator()
    const { first, next } = await turnOnCodes(own, password)
    for (const code of [{}, { totpCode: next }]) {
      const guess = own.login({ ...login, ...code, password: 'a guess' })
      expect(await codeOf(guess)).toBe('BAD_CREDENTIALS')
    }
    expect(await codeOf(other.login(login))).toBe('TOTP_REQUIRED')
    expect(await codeOf(other.login({ ...login, totpCode: first }))).toBe('WRONG_TOTP_CODE')
    const logins = [own, other].map((client) => client.login({ ...login, totpCode: next }))
    const outcomes = await Promise.allSettled(logins)
    expect(outcomes.toSorted((a, b) => a.status.localeCompare(b.status))).toMatchObject([
      { value: { operator: { hasTotp: true } } },
      { reason: { code: 'WRONG_TOTP_CODE' } },
    ])
  })

  it('guesses are limited although the password is right, and a command resets the codes [X9]', async () => {
    const { login, own, other } = await newOperator()
    const { next, wrong } = await turnOnCodes(own, password)
    const guesses = [own, other, own, other, own, other, own].map((client) =>
      codeOf(client.login({ ...login, totpCode: wrong })),
    )
    expect((await Promise.all(guesses)).sort()).toEqual([
      ...Array(2).fill('RATE_LIMITED'),
      ...Array(5).fill('WRONG_TOTP_CODE'),
    ])
    await expect(other.login({ ...login, totpCode: next })).rejects.toMatchObject({
      code: 'RATE_LIMITED',
      retryAfterSeconds: expect.any(Number),
    })

    const { username } = login
    expect(await said('operators', 'list')).toMatch(new RegExp(`${username} .* on\\n`))
    expect(await json('operators', 'reset-totp', username)).toMatchObject({ hasTotp: false })
    expect(await run('operators', 'reset-totp', 'nobody')).toMatchObject(refused(4, 'no such'))
    expect(await codeOf(own.call('GET /v1/me'))).toBe('UNAUTHENTICATED')
    await own.login(login)
    expect(await recordOf(own, 1)).toEqual([`null: reset one-time codes, operator ${username}`])
  })

  it('a new password needs one, and leaves them on', async () => {
    const { login, own, other } = await newOperator()
    const { next: totpCode } = await turnOnCodes(own, password)
    const change = { currentPassword: password, newPassword: 'a ladder for seven ducks' }
    expect(await codeOf(own.call('POST /v1/me/password', change))).toBe('TOTP_REQUIRED')
    for (const _ of [1, 2]) {
      await own.call('POST /v1/me/password', { ...change, totpCode }, { idempotencyKey: 'once' })
    }
    const again = other.login({ ...login, password: change.newPassword })
    expect(await codeOf(again)).toBe('TOTP_REQUIRED')
  })

  it('a new operator needs one of whoever adds them', async () => {
    const { own } = await newOperator()
    const { next, wrong } = await turnOnCodes(own, password)
    const added = { username: uniqueName('o'), password }
    const add = (code: object) =>
      own.call('POST /v1/operators', { ...added, ...code }, { idempotencyKey: 'once' })
    expect(await codeOf(add({}))).toBe('TOTP_REQUIRED')
    expect(await codeOf(add({ totpCode: wrong }))).toBe('WRONG_TOTP_CODE')
    for (const _ of [1, 2]) await add({ totpCode: next })
    expect(await codeOf(own.call('POST /v1/operators', { ...added, totpCode: next }))).toBe(
      'WRONG_TOTP_CODE',
    )
    await own.call('DELETE /v1/operators/{username}', added.username)
  })

  it('are turned off with the password and a code [X9]', async () => {
    const { login, own, other } = await newOperator()
    const { next, wrong } = await turnOnCodes(own, password)
    const turnOff = (changed: object) =>
      own.call(
        'POST /v1/me/totp/off',
        { password, totpCode: next, ...changed },
        { idempotencyKey: 'once' },
      )
    expect(await codeOf(turnOff({ password: 'a guess' }))).toBe('WRONG_PASSWORD')
    expect(await codeOf(turnOff({ totpCode: wrong }))).toBe('WRONG_TOTP_CODE')
    for (const _ of [1, 2]) expect(await turnOff({})).toMatchObject({ hasTotp: false })
    expect(await codeOf(own.call('POST /v1/me/totp/off', { password, totpCode: next }))).toBe(
      'ILLEGAL_TRANSITION',
    )
    await other.login(login)
    const { username } = login
    expect(await recordOf(own, 2)).toEqual(
      ['off', 'on'].map((to) => `${username}: turn ${to} one-time codes, operator ${username}`),
    )
  })

  describe('with a live key', () => {
    let live: ServedOffice
    beforeAll(async () => {
      const { config } = market().office
      const stripe = { ...settingsOf(config), secretKey: 'sk_live_of_the_stand_in' }
      live = await market().serveAnother({ paymentProvider: 'stripe', stripe })
    })
    afterAll(() => live?.close(0))

    async function atLiveOffice() {
      const { login, own } = await newOperator()
      const office = clientOf(live, own.token)
      onTestFinished(() => office.close())
      return { office, username: login.username }
    }

    it('a password alone moves no money, and still moderates [X11]', async () => {
      const { office, username } = await atLiveOffice()
      const before = await recordOf(office, 1)
      const actions = [
        () => office.call('POST /v1/payout-runs', {}),
        () => office.call('PATCH /v1/settings', { sellersNeedApproval: false }),
        () => office.call('POST /v1/operators', { username: uniqueName('o'), password }),
        () => office.call('GET /v1/outbox'),
      ]
      for (const action of actions) {
        await expect(action()).rejects.toMatchObject({
          code: 'TOTP_NOT_SET_UP',
          detail: expect.stringContaining(`./agora operators allow-totp ${username}`),
        })
      }
      expect(await recordOf(office, 1)).toEqual(before)
      expect(
        await codeOf(office.call('POST /v1/items/{id}/hide', '1-999999', { reason: 'Fake' })),
      ).toBe('ITEM_NOT_FOUND')
    })

    it('they are turned on only with the setup code of the command line [X11]', async () => {
      const { office, username } = await atLiveOffice()
      const codeFor = async (name: string): Promise<string> =>
        (await json('operators', 'allow-totp', name)).setupCode
      const { totpSecret } = await office.call('POST /v1/me/totp/secret')
      const request = { password, totpSecret, totpCode: codesOf(totpSecret).first }
      for (const given of [{}, { setupCode: await codeFor(olga.username) }]) {
        await expect(
          office.call('POST /v1/me/totp/on', { ...request, ...given }),
        ).rejects.toMatchObject({
          errors: [{ path: 'setupCode' }],
        })
      }
      await office.call('POST /v1/me/totp/on', { ...request, setupCode: await codeFor(username) })
      expect(await codeOf(office.call('POST /v1/payout-runs/{id}/finish', 'R7K2M9XQ4T'))).toBe(
        'PAYOUT_NOT_FOUND',
      )
    })
  })
}
