import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { allOf, type SomeAmounts } from '../../common/ledger/entries.ts'
import type { Balance__Output } from '../../db-products/api.ts'
import {
  account,
  type FakeGroups,
  fakeGroups,
  goodSession,
  noOthers,
} from '../testing/fake-groups.ts'
import { accountServer, passwords } from '../testing/role.ts'
import type { Products } from '../server/groups.ts'

const password = 'the right password'
const passwordHash = await passwords.hash(password, '')

const balanceOf = (totals: SomeAmounts) => async () =>
  ({ totals: allOf(totals), bank: null }) as Balance__Output

function groupsWith(products: Partial<Products>, answered = false): FakeGroups {
  const known = { found: true, account: account(), passwordHash, answered, ...noOthers }
  return fakeGroups(
    {
      ...goodSession(),
      getCredentials: async () => ({ ...known, attemptsLeft: 3, retryAfterMs: 0 }),
      recordFailedLogin: async () => ({ replayed: false }),
      askForDeletion: async () => ({ replayed: false }),
    },
    { getBalance: balanceOf({}), ...products },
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

it.each([
  [{ available: 899 }, '8.99 USD is available: enter a bank account'],
  [{ pending: 500, available: -400 }, 'for the holding time. You owe 4.00 USD'],
  [{ inTransit: 1, paidOut: 700 }, '0.01 USD is in transit'],
])('says what a seller with the balance %j must do first', async (totals, advice) => {
  const groups = groupsWith({ getBalance: balanceOf(totals) })
  const { data } = await (await accountServer(groups)).http.post('/v1/me/deletion', { password })
  expect(data).toMatchObject({ code: 'BALANCE_OPEN', detail: expect.stringContaining(advice) })
  expect(groups.requestsOf('askForDeletion')).toEqual([])
})

it('lets a seller go whose pending money an adjustment has taken', async () => {
  const groups = groupsWith({
    getBalance: balanceOf({ pending: 500, available: -500 }),
    closeSeller: async () => ({ replayed: false }),
    getOpenBusiness: async () => ({ orderIds: [], holdsUnits: false, hasBalance: false }),
  })
  const { http } = await accountServer(groups)
  expect((await http.post('/v1/me/deletion', { password })).status).toBe(202)
})

it('accepts a repeat, although a sale has come in since', async () => {
  const products = {
    getBalance: balanceOf({ pending: 899 }),
    closeSeller: async () => ({ replayed: false }),
    getOpenBusiness: async () => ({ orderIds: [12], holdsUnits: false, hasBalance: true }),
  }
  const { http } = await accountServer(groupsWith(products, true))
  const { status, data } = await http.post('/v1/me/deletion', { password })
  expect([status, data.openOrderIds]).toEqual([202, [12]])
})
