import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { account, type FakeGroups, fakeGroups, goodSession } from '../../testing/fake-groups.ts'
import { accountServer, passwords } from '../../testing/role.ts'
import type { Products } from '../groups.ts'

const password = 'the right password'
const passwordHash = await passwords.hash(password, '')

function groupsWith(products: Partial<Products>): FakeGroups {
  const known = { found: true, account: account(), passwordHash, answered: false }
  return fakeGroups(
    {
      ...goodSession(),
      getCredentials: async () => ({ ...known, attemptsLeft: 3, retryAfterMs: 0 }),
      recordFailedLogin: async () => ({ replayed: false }),
      askForDeletion: async () => ({ replayed: false }),
    },
    products,
  )
}

it('counts a wrong password as a failed login, and closes no shop for it', async () => {
  const groups = groupsWith({})
  const { http } = await accountServer(groups)
  expect((await http.post('/v1/me/deletion', { password: 'a guess' })).status).toBe(403)
  const called = groups.calls.map(({ method }) => method)
  expect(called).toEqual(['checkSession', 'getCredentials', 'recordFailedLogin'])
})

it('does not say that nothing has happened if only the products group fails', async () => {
  const closeSeller = () => Promise.reject(new AppError('UNAVAILABLE', { definite: true }))
  const { http } = await accountServer(groupsWith({ closeSeller }))
  const { status, data } = await http.post('/v1/me/deletion', { password })
  expect([status, data.detail]).toEqual([503, expect.stringContaining('may still take effect')])
})
