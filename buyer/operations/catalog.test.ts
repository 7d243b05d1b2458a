import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { account, fakeGroups } from '../../roles/testing/fake-groups.ts'
import { buyerServer, session } from '../testing/serve.ts'

describe('sellers and items', () => {
  const zeros = { sellerId: 9, up: 0, down: 0, itemsSold: 0 }

  it('returns 404 for the rating of an unknown seller', async () => {
    const getAccount = () => Promise.reject(new AppError('ACCOUNT_NOT_FOUND'))
    const rated = { getSellerRating: async () => zeros }
    const { http } = await buyerServer(fakeGroups({ ...session, getAccount }, rated))
    expect((await http.get('/v1/sellers/9/rating')).status).toBe(404)
  })

  it('shows zeros for a seller without votes and sales', async () => {
    const getAccount = async () => ({ account: account(), replayed: false })
    const rated = { getSellerRating: async () => zeros }
    const { http } = await buyerServer(fakeGroups({ ...session, getAccount }, rated))
    expect((await http.get('/v1/sellers/9/rating')).data).toEqual({ ...zeros, name: 'Ada' })
  })

  it("shows a trader's name and address only while its shop is public [J40]", async () => {
    const trader = { name: 'Ada Ltd', addressLines: ['Leeds'] }
    const shownIf = async (fields: Parameters<typeof account>[0]) => {
      const getAccount = async () => ({ account: account(fields), replayed: false })
      const rated = { getSellerRating: async () => ({ ...zeros, isTrader: true, trader }) }
      const { http } = await buyerServer(fakeGroups({ ...session, getAccount }, rated))
      return (await http.get('/v1/sellers/9/rating')).data.trader
    }
    expect(await shownIf({})).toEqual(trader)
    expect(await shownIf({ standing: 'suspended' })).toBeUndefined()
    expect(await shownIf({ deletion: 'asked' })).toBeUndefined()
  })

  it('returns 404 for an unknown item', async () => {
    const getItems = async () => ({ items: [], nextCursor: '', counts: [] })
    const { http } = await buyerServer(fakeGroups(session, { getItems }))
    expect((await http.get('/v1/items/3-99')).data.code).toBe('ITEM_NOT_FOUND')
    expect((await http.get('/v1/items/no-id')).status).toBe(400)
  })
})
