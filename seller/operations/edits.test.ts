import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { fakeGroups, goodSession, item } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import { sellerServer } from '../testing/serve.ts'

describe('editing an item', () => {
  const edits = {
    getItems: async () => ({ items: [item({ version: 1 })], nextCursor: '', counts: [] }),
    changePrice: async () => ({ item: item({ version: 2 }), replayed: false }),
    changeUnits: async () => ({ item: item({ version: 2 }), replayed: false }),
  }
  const price = { amount: 5, currency: 'USD' }

  it.each([
    ['"3"', 3],
    ['W/"3"', 3],
    ['"3-gzip"', 3],
    ['"3;br"', 3],
    ['"3", W/"3", "3--gzip"', 3],
    ['"x", "3"', 3],
    ['"7", "1", "2"', 1],
    ['"7", "8"', 7],
    ['*', 0],
    [undefined, 0],
  ])('passes on If-Match %s', async (ifMatch, ifVersion) => {
    const groups = fakeGroups(goodSession(), edits)
    const { http } = await sellerServer(groups)
    const headers = ifMatch === undefined ? {} : { 'if-match': ifMatch }
    const answer = await http.patch('/v1/items/3-1', { price }, { headers })
    expect([answer.status, answer.headers.etag]).toEqual([200, '"2"'])
    expect(groups.requestsOf('changePrice')[0]).toMatchObject({ ifVersion, price, itemId: '3-1' })
  })

  it.each([
    ['"4"', 200],
    ['*', 200],
    ['"3"', 422],
  ])('repeats what was stored without If-Match only for its version: %s', async (tag, status) => {
    let stored: unknown
    const groups = fakeGroups(goodSession(), {
      async changeUnits({ context }) {
        const replayed = stored !== undefined
        stored ??= context?.fingerprint
        if (stored !== context?.fingerprint) throw new AppError('IDEMPOTENCY_MISMATCH')
        return { item: item({ version: 5 }), replayed }
      },
    })
    const { http } = await sellerServer(groups)
    const post = (headers: object) =>
      http.post(
        '/v1/items/3-1/units',
        { change: 1 },
        { headers: { 'idempotency-key': 'k', ...headers } },
      )
    expect((await post({})).status).toBe(200)
    expect((await post({ 'if-match': tag })).status).toBe(status)
  })

  it.each(['"x"', '"x3"', '"0"', '3, 4'])('refuses If-Match %s', async (ifMatch) => {
    const groups = fakeGroups(goodSession(), edits)
    const { http } = await sellerServer(groups)
    const headers = { 'if-match': ifMatch }
    const answer = await http.post('/v1/items/3-1/units', { change: 1 }, { headers })
    expect(answer.status).toBe(412)
    expect(groups.requestsOf('changeUnits')).toEqual([])
  })

  it.each([[{ change: 0 }], [{ change: 1.5 }], [{ change: 1_000_001 }], [{}]])(
    'refuses %j',
    async (body) => {
      const { http } = await sellerServer(fakeGroups(goodSession(), edits))
      const answer = await http.post('/v1/items/3-1/units', body)
      expect([answer.status, badFields(answer.data)]).toEqual([400, ['change']])
    },
  )
})
