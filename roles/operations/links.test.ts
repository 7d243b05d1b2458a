import { describe, expect, it, vi } from 'vitest'
import { formerUsernameKeys, usernameKey } from '../../common/unicode.ts'
import { shopConfig } from '../config.ts'
import { account, type FakeGroups, fakeGroups, noOthers } from '../testing/fake-groups.ts'
import { accountServer, passwords, testConfig } from '../testing/role.ts'
import { badFields } from '../testing/serve.ts'
import { type Link, linkToken } from '../server/accounts/link-tokens.ts'

const { clusterSecret } = testConfig(shopConfig)
const newPassword = 'the new password'

function groupsWith({ answered = false, storedKey = '' } = {}): FakeGroups {
  const contact = { email: 'ada@example.com', pendingEmail: '', confirmStamp: '', formerEmails: [] }
  const credentials = { account: null, passwordHash: '', attemptsLeft: 3, retryAfterMs: 0 }
  return fakeGroups({
    getContacts: async () => ({
      contacts: [
        {
          ...contact,
          account: account(),
          resetStamp: 'now',
          signUpEmail: '',
          lacksPassword: false,
        },
      ],
    }),
    getCredentials: async ({ usernameKey }) => {
      return { ...credentials, ...noOthers, found: usernameKey === storedKey, answered }
    },
    askForReset: async () => ({ replayed: false }),
    resetPassword: async () => ({ replayed: answered }),
  })
}

describe('resetting a password', () => {
  function tokenWith(change: Partial<Link> = {}, secret = clusterSecret): string {
    const link = { role: 'SELLER', accountId: 7, stamp: 'now', expiresAtMs: 2 ** 50 } as const
    return linkToken('reset', { ...link, ...change }, secret)
  }

  async function reset(groups: FakeGroups, token: string) {
    const hash = vi.fn(passwords.hash)
    const { http } = await accountServer(groups, { ...passwords, hash })
    const headers = { 'Idempotency-Key': 'k' }
    const answer = await http.post(
      '/v1/password-resets/complete',
      { token, newPassword },
      { headers },
    )
    return { status: answer.status, code: answer.data.code, hashes: hash.mock.calls.length }
  }

  it('sends the group neither the token nor the password', async () => {
    const [groups, token] = [groupsWith(), tokenWith()]
    expect(await reset(groups, token)).toMatchObject({ status: 204, hashes: 1 })
    const [sent] = groups.requestsOf('resetPassword')
    expect(await passwords.verify(String(sent?.passwordHash), newPassword, '')).toBe(true)
    for (const secret of [token, newPassword]) {
      expect(JSON.stringify(groups.calls)).not.toContain(secret)
    }
  })

  it.each([
    ['made up', 'not a token'],
    ['cut short', tokenWith().slice(0, -3)],
    ['of another marketplace', tokenWith({}, 'the secret of another marketplace, just as long')],
    ['of a buyer', tokenWith({ role: 'BUYER' })],
    ['used', tokenWith({ stamp: 'earlier' })],
    ['expired', tokenWith({ expiresAtMs: Date.now() - 1 })],
  ])('neither hashes nor writes for a token that is %s', async (_, token) => {
    const groups = groupsWith()
    expect(await reset(groups, token)).toMatchObject({ code: 'LINK_INVALID', hashes: 0 })
    expect(groups.requestsOf('resetPassword')).toEqual([])
  })

  it('fetches the outcome for a repeat, with a write that could change nothing', async () => {
    const groups = groupsWith({ answered: true })
    expect(await reset(groups, tokenWith({ stamp: 'earlier' }))).toMatchObject({
      status: 204,
      hashes: 0,
    })
    expect(groups.requestsOf('resetPassword')).toMatchObject([{ link: { expiresAtMs: 0 } }])
  })
})

describe('asking for a reset', () => {
  async function askFor(usernameOrEmail: string, groups = groupsWith()) {
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/password-resets', { usernameOrEmail })
    return { answer, groups, sent: groups.requestsOf('askForReset')[0] }
  }

  it.each([
    [' Ada ', { usernameKey: 'ada', email: '' }],
    [
      'Ada@Bücher.example',
      { usernameKey: 'ada@bücher.example', email: 'Ada@xn--bcher-kva.example' },
    ],
    [`${'a'.repeat(40)}@example.com`, { usernameKey: '', email: `${'a'.repeat(40)}@example.com` }],
  ])('looks for %j as what it can be', async (typed, wanted) => {
    const { answer, sent } = await askFor(typed)
    expect(answer.status).toBe(202)
    expect(sent).toMatchObject({ ...wanted, client: { limit: 3, windowSeconds: 60 } })
  })

  it.each(['', '\u200b', 'x'.repeat(33), 'a\nb'])('refuses %j', async (typed) => {
    expect(badFields((await askFor(typed)).answer.data)).toEqual(['usernameOrEmail'])
  })

  it('finds a former key of the username, with the same calls as for nobody', async () => {
    const username = 'Ada\u{10d50}'
    const [former = ''] = formerUsernameKeys(username)
    const found = await askFor(username, groupsWith({ storedKey: former }))
    const missing = await askFor(username)
    expect([found.sent?.usernameKey, missing.sent?.usernameKey]).toEqual([
      former,
      usernameKey(username),
    ])
    expect(found.groups.calls.length).toBe(missing.groups.calls.length)
  })

  it('costs no write once a client is far beyond its limit', async () => {
    const groups = groupsWith()
    const { http } = await accountServer(groups)
    const asking = Array.from({ length: 8 }, () =>
      http.post('/v1/password-resets', { usernameOrEmail: 'ada' }),
    )
    const refused = (await Promise.all(asking)).filter(({ status }) => status === 429)
    expect([refused.length, groups.requestsOf('askForReset').length]).toEqual([2, 6])
  })
})
