import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import {
  account,
  type FakeGroups,
  fakeGroups,
  goodSession,
  noOthers,
} from '../testing/fake-groups.ts'
import { accountServer, passwords } from '../testing/role.ts'
import { badFields, TOKEN } from '../testing/serve.ts'
import type { Customers } from '../server/groups.ts'
import { tokenHash } from '../server/sessions.ts'

const request = { currentPassword: 'the old password', newPassword: 'the new password' }
const oldHash = await passwords.hash(request.currentPassword, '')

describe('changing the password', () => {
  function accountWith(credentials: object = {}): FakeGroups {
    const known = {
      found: true,
      account: account(),
      passwordHash: oldHash,
      answered: false,
      ...noOthers,
    }
    const customers: Partial<Customers> = {
      ...goodSession(),
      getCredentials: async () => ({ ...known, attemptsLeft: 3, retryAfterMs: 0, ...credentials }),
      changePassword: async () => ({ ended: 2, replayed: false }),
      recordFailedLogin: async () => ({ replayed: false }),
    }
    return fakeGroups(customers)
  }

  it('sends the group both hashes, never a password', async () => {
    const groups = accountWith()
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/me/password', request)
    expect([answer.status, answer.data]).toEqual([200, { sessionsEnded: 2 }])
    const [sent] = groups.requestsOf('changePassword')
    expect(sent).toMatchObject({ tokenHash: tokenHash(TOKEN), checkedHash: oldHash })
    expect(await passwords.verify(String(sent?.passwordHash), request.newPassword, '')).toBe(true)
    expect(groups.requestsOf('recordFailedLogin')).toEqual([])
    for (const secret of Object.values(request)) {
      expect(JSON.stringify(groups.calls)).not.toContain(secret)
    }
  })

  it('refuses and counts a wrong current password', async () => {
    const groups = accountWith()
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/me/password', { ...request, currentPassword: 'a guess' })
    expect([answer.status, answer.data.code]).toEqual([403, 'WRONG_PASSWORD'])
    expect(answer.headers.ratelimit).toBe('"failed-logins";r=2;t=60')
    expect(groups.requestsOf('recordFailedLogin')).toMatchObject([{ usernameKey: 'ada' }])
    expect(groups.requestsOf('changePassword')).toEqual([])
  })

  it('checks the limit of failed logins first', async () => {
    const groups = accountWith({ attemptsLeft: 0, retryAfterMs: 4_200 })
    const { http } = await accountServer(groups)
    const answer = await http.post('/v1/me/password', request)
    expect([answer.status, groups.requestsOf('changePassword')]).toEqual([429, []])
  })

  it('is not checked again for a repeat, which the group answers', async () => {
    const passwordHash = await passwords.hash(request.newPassword, '')
    const groups = accountWith({ passwordHash, answered: true, retryAfterMs: 4_200 })
    const { http } = await accountServer(groups)
    const headers = { 'Idempotency-Key': 'k' }
    expect((await http.post('/v1/me/password', request, { headers })).status).toBe(200)
    const [asked] = groups.requestsOf('getCredentials')
    // Without a check, the group does not change anything.
    expect(groups.requestsOf('changePassword')).toMatchObject([
      { checkedHash: '', context: { requestId: asked?.requestId } },
    ])
  })

  it.each<[string, object]>([
    ['a short one', { newPassword: 'seven77' }],
    ['the current one', { newPassword: request.currentPassword }],
  ])('refuses %s', async (_, change) => {
    const { http } = await accountServer(accountWith())
    const answer = await http.post('/v1/me/password', { ...request, ...change })
    expect([answer.status, badFields(answer.data)]).toEqual([400, ['newPassword']])
  })
})

describe('strangers cause no ordered write and no hash', () => {
  const hashes: string[] = []
  const counted = { ...passwords, hash: async (text: string) => `hash ${hashes.push(text)}` }
  const wanted = { username: 'ada', password: 'correct horse battery' }

  async function creating(known: object) {
    const groups = fakeGroups({
      getCreationLimit: async () => ({
        attemptsLeft: 10,
        retryAfterMs: 0,
        taken: true,
        answered: false,
        ...known,
      }),
      createAccount: async () => ({ account: account(), replayed: true }),
    })
    const { http } = await accountServer(groups, counted)
    hashes.length = 0
    return { groups, create: () => http.post('/v1/accounts', wanted) }
  }

  it('when they log out with an invented token', async () => {
    const groups = fakeGroups({
      checkSession: () => Promise.reject(new AppError('UNAUTHENTICATED')),
    })
    const { http } = await accountServer(groups)
    expect((await http.delete('/v1/sessions/current')).status).toBe(401)
    expect(groups.calls.map(({ method }) => method)).toEqual(['checkSession'])
  })

  it('when they ask for a username that is taken', async () => {
    const { groups, create } = await creating({})
    const { status, data } = await create()
    expect([status, data.code]).toEqual([409, 'USERNAME_TAKEN'])
    expect([hashes, groups.requestsOf('createAccount')]).toEqual([[], []])
  })

  it('but the group answers a repeat, without another hash', async () => {
    const { groups, create } = await creating({ answered: true })
    expect((await create()).status).toBe(201)
    expect([hashes.length, groups.requestsOf('createAccount').length]).toEqual([0, 1])
  })

  it('and every attempt counts, so that nobody can try out all names', async () => {
    const { groups, create } = await creating({})
    const statuses: number[] = []
    for (let n = 0; n < 22; n += 1) statuses.push((await create()).status)
    expect(statuses.slice(0, 20)).toEqual(Array(20).fill(409))
    expect(statuses.at(-1)).toBe(429)
    expect(groups.requestsOf('getCreationLimit').length).toBeLessThan(22)
  })
})

describe('the list of sessions', () => {
  it('shows null for what is not known', async () => {
    const id = '5f2b9c0de1a47386'
    const old = { id, current: true, startedAtMs: 0, lastActivityMs: 0, address: '', program: '' }
    const listSessions = async () => ({ sessions: [old], nextCursor: `0-${id}` })
    const { http } = await accountServer(fakeGroups({ ...goodSession(), listSessions }))
    const { data } = await http.get('/v1/sessions?limit=1')
    const unknown = { startedAt: null, address: null, program: null }
    expect(data.items).toEqual([
      { id, current: true, lastActiveAt: '1970-01-01T00:00:00.000Z', ...unknown },
    ])
    expect(data.next).toBe(`/v1/sessions?limit=1&cursor=0-${id}`)
  })
})

describe('a login', () => {
  it('needs a username that can be seen', async () => {
    const { http } = await accountServer(fakeGroups({}))
    const answer = await http.post('/v1/sessions', { username: '\u200b', password: 'secret 1' })
    expect([answer.status, badFields(answer.data)]).toEqual([400, ['username']])
  })

  it('finds an account whose key a Node.js with older Unicode tables has made', async () => {
    const groups = fakeGroups({
      getCredentials: async ({ usernameKey }) => {
        const found = usernameKey === '\ua7ceda'
        const known = { found, account: found ? account() : null, passwordHash: oldHash }
        return { ...known, ...noOthers, answered: false, attemptsLeft: 3, retryAfterMs: 0 }
      },
      createSession: goodSession().checkSession as never,
    })
    const { http } = await accountServer(groups)
    const login = { username: '\ua7ceDA', password: request.currentPassword }
    expect((await http.post('/v1/sessions', login)).status).toBe(201)
  })

  it('tells the group where it comes from, as harmless text', async () => {
    const credentials = {
      found: true,
      account: account(),
      passwordHash: oldHash,
      answered: false,
      ...noOthers,
    }
    const groups = fakeGroups({
      getCredentials: async () => ({ ...credentials, attemptsLeft: 3, retryAfterMs: 0 }),
      createSession: goodSession().checkSession as never,
    })
    const { http } = await accountServer(groups)
    const headers = { 'User-Agent': `caf\u00e9\u0085 ${'x'.repeat(300)}` }
    const login = { username: 'ada', password: request.currentPassword }
    expect((await http.post('/v1/sessions', login, { headers })).status).toBe(201)
    const program = `caf?? ${'x'.repeat(194)}`
    expect(groups.requestsOf('createSession')).toMatchObject([
      { checkedHash: oldHash, address: '127.0.0.1', program },
    ])
  })
})
