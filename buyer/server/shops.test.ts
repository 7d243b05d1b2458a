/** Shops while the groups are not upgraded yet. */
import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { account, fakeGroups } from '../../roles/testing/fake-groups.ts'
import { buyerServer, session } from '../testing/serve.ts'

const tooOld = () =>
  Promise.reject(new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } }))

const getAccount: Customers['getAccount'] = async ({ id }) => {
  if (id === 9) throw new AppError('ACCOUNT_NOT_FOUND')
  return { account: account(id === 7 ? {} : { id: 8, standing: 'suspended' }), replayed: false }
}

it('a shop has only its name while no replica knows shops, and the directory says so', async () => {
  const customers = { ...session, getAccount, getShops: tooOld, findShops: tooOld }
  const { http } = await buyerServer(fakeGroups(customers, { listSellingSellers: tooOld }))
  const ada = { sellerId: 7, name: 'Ada' }
  expect((await http.get('/v1/shops/7')).data).toEqual(ada)
  expect((await http.get('/v1/shops/8')).status).toBe(404)
  expect((await http.get('/v1/shops?id=9&id=8&id=7&id=0')).data.items).toEqual([ada])
  expect((await http.get('/v1/shops')).data).toEqual({ items: [], next: null, incomplete: true })
  expect((await http.get('/v1/shops?id=7&keyword=ada')).status).toBe(400)
})
