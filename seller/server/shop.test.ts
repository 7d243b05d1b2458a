/** The check of a shop's name while the customers group is not upgraded yet. */
import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { account, fakeGroups, goodSession } from '../../roles/testing/fake-groups.ts'
import { sellerServer } from '../testing/serve.ts'

const tooOld = () =>
  Promise.reject(new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } }))

it('warns of nothing while no replica can compare names', async () => {
  const customers = { ...goodSession(account()), getSettings: tooOld, checkShopName: tooOld }
  const { http } = await sellerServer(fakeGroups(customers, {}))
  const { status, data } = await http.get('/v1/shop/name-check?name=Agora')
  expect([status, data]).toEqual([200, { marketplace: null, shop: null }])
})
