import { describe, expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { account, fakeGroups, goodSession, noOthers } from '../testing/fake-groups.ts'
import { accountServer, passwords } from '../testing/role.ts'
import { badFields } from '../testing/serve.ts'

describe('accounts and sessions', () => {
  const request = { username: 'ada', password: 'correct horse' }
  const credentials = async (password = request.password) => ({
    found: true,
    account: account(),
    passwordHash: await passwords.hash(password, ''),
    attemptsLeft: 3,
    retryAfterMs: 0,
    answered: false,
    ...noOthers,
  })
  const nobody = {
    found: false,
    account: null,
    passwordHash: '',
    attemptsLeft: 3,
    retryAfterMs: 0,
    answered: false,
    ...noOthers,
  }

  /** Also counts the hashes that it computes. */
  async function countingServer(groups: ReturnType<typeof fakeGroups>) {
    const [hash, verify] = [vi.fn(passwords.hash), vi.fn(passwords.verify)]
    const server = await accountServer(groups, { ...passwords, hash, verify })
    return { ...server, hashes: () => hash.mock.calls.length + verify.mock.calls.length }
  }

  const roomForAccounts = {
    getCreationLimit: async () => ({
      attemptsLeft: 10,
      retryAfterMs: 0,
      taken: false,
      answered: false,
    }),
  }

  it('sends the group a hash, never the password', async () => {
    const groups = fakeGroups({
      ...roomForAccounts,
      createAccount: async () => ({ account: account(), replayed: false }),
    })
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/accounts', { ...request, username: ' Ａda ' })
    expect([answer.status, answer.data]).toMatchObject([201, { id: 7, username: 'ada' }])
    expect(groups.requestsOf('createAccount')[0]).toMatchObject({
      role: 'SELLER',
      username: 'Ａda',
      usernameKey: 'ada',
      name: 'Ａda',
      limit: 10,
      windowSeconds: 60,
    })
    expect(answer.headers).toMatchObject({
      'ratelimit-policy': '"accounts";q=10;w=60',
      ratelimit: '"accounts";r=9;t=60',
    })
    expect(JSON.stringify(groups.calls)).toContain('$argon2id$')
    expect(JSON.stringify(groups.calls)).not.toContain(request.password)
  })

  it.each<[string, object, string[]]>([
    ['a 33-character username', { username: 'x'.repeat(33) }, ['username']],
    ['a short password', { password: 'seven77' }, ['password']],
    ['a long password', { password: 'x'.repeat(129) }, ['password']],
    ['a 33-character name', { name: 'x'.repeat(33) }, ['name']],
    ['no password', { password: undefined }, ['password']],
  ])('refuses %s', async (_, change, paths) => {
    const { http } = await accountServer(fakeGroups())
    const answer = await http.post('/v1/accounts', { ...request, ...change })
    expect([answer.status, badFields(answer.data)]).toEqual([400, paths])
    expect(JSON.stringify(answer.data)).not.toContain(request.password)
  })

  it('sends the group only the hash of a session token', async () => {
    const groups = fakeGroups({
      getCredentials: () => credentials(),
      createSession: async () => ({
        account: account(),
        needsTouch: false,
        idleTimeoutSeconds: 300,
        lastActivityMs: 1,
        replayed: false,
      }),
    })
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect(answer.status).toBe(201)
    expect(answer.data).toMatchObject({ account: { id: 7 }, idleTimeoutSeconds: 300 })
    expect(answer.data.token).toMatch(/^[\w-]{43}$/)
    expect(answer.headers['ratelimit-policy']).toContain('q=3;w=60')
    expect(JSON.stringify(groups.calls)).not.toContain(answer.data.token)
  })

  it.each([
    ['a wrong password', () => credentials('another one')],
    ['an unknown username', async () => nobody],
  ])('counts %s, and gives the same answer for both', async (_, getCredentials) => {
    const groups = fakeGroups({
      getCredentials,
      recordFailedLogin: async () => ({ replayed: false }),
    })
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect([answer.status, answer.data.code]).toEqual([401, 'BAD_CREDENTIALS'])
    expect(groups.requestsOf('recordFailedLogin')).toMatchObject([
      { usernameKey: 'ada', address: '127.0.0.1', windowSeconds: 60 },
    ])
  })

  it('checks the limit for new accounts before hashing, and answers a repeat all the same', async () => {
    const noRoom = { attemptsLeft: 0, retryAfterMs: 4_200 }
    const createAccount = async () => ({ account: account(), replayed: true })
    const post = async (answered: boolean) => {
      const getCreationLimit = async () => ({ ...noRoom, taken: answered, answered })
      const groups = fakeGroups({ getCreationLimit, createAccount })
      const { http, close, hashes } = await countingServer(groups)
      const answer = await http.post('/v1/accounts', request)
      await close()
      expect(hashes()).toBe(0)
      return { answer, writes: groups.requestsOf('createAccount').length }
    }
    const first = await post(false)
    expect([first.answer.status, first.writes]).toEqual([429, 0])
    expect(first.answer.headers).toMatchObject({
      'retry-after': '5',
      ratelimit: '"accounts";r=0;t=5',
    })
    const repeat = await post(true)
    expect([repeat.answer.status, repeat.writes]).toEqual([201, 1])
  })

  it('limits failed logins even when they come at the same time', async () => {
    let failed = 0
    const groups = fakeGroups({
      getCredentials: async () =>
        failed < 3
          ? { ...nobody, attemptsLeft: 3 - failed }
          : { ...nobody, attemptsLeft: 0, retryAfterMs: 4_200 },
      recordFailedLogin: async () => {
        failed += 1
        return { replayed: false }
      },
    })
    const { http, hashes } = await countingServer(groups)
    const guesses = Array.from({ length: 8 }, () => http.post('/v1/sessions', request))
    const statuses = (await Promise.all(guesses)).map(({ status }) => status).sort()
    expect(statuses).toEqual([401, 401, 401, 429, 429, 429, 429, 429])
    expect(hashes()).toBe(3)
  })

  it('checks the limit for failed logins before hashing', async () => {
    const limited = async () => ({ ...nobody, attemptsLeft: 0, retryAfterMs: 4_200 })
    const groups = fakeGroups({ getCredentials: limited })
    const { http, hashes } = await countingServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect([answer.status, answer.headers['retry-after']]).toEqual([429, '5'])
    expect(answer.headers.ratelimit).toBe('"failed-logins";r=0;t=5')
    expect(hashes()).toBe(0)
  })

  it.each(['', 'Bearer', 'Bearer made-up', `Basic ${'A'.repeat(43)}`])(
    'refuses the header %j without asking the group',
    async (authorization) => {
      const groups = fakeGroups()
      const { http } = await accountServer(groups)
      const answer = await http.get('/v1/me', { headers: { authorization } })
      expect([answer.status, groups.calls]).toEqual([401, []])
    },
  )

  it('refuses an unknown token with 401', async () => {
    const checkSession = () => Promise.reject(new AppError('UNAUTHENTICATED'))
    const { http } = await accountServer(fakeGroups({ checkSession }))
    const answer = await http.get('/v1/me')
    expect([answer.status, answer.headers['www-authenticate']]).toEqual([401, 'Bearer'])
  })

  it('refuses a session that turns out to be expired when its activity is recorded', async () => {
    const session = await goodSession().checkSession({}, { deadline: { atUnixMs: 0 } })
    const groups = fakeGroups({
      checkSession: async () => ({ ...session, needsTouch: true }),
      touchSession: () => Promise.reject(new AppError('SESSION_EXPIRED')),
    })
    const { http } = await accountServer(groups)
    const answer = await http.get('/v1/me')
    expect([answer.status, answer.data.code]).toEqual([401, 'SESSION_EXPIRED'])
  })
})
