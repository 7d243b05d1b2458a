import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { Account__Output } from '../../db-customers/api.ts'
import { account, fakeGroups, goodSession, item } from '../../roles/testing/fake-groups.ts'
import { sellerServer } from '../testing/serve.ts'

const price = { amount: 100, currency: 'USD' }
const lamp = { name: 'Lamp', category: 3, keywords: [], condition: 'new', price, quantity: 1 }
const terms = { zones: [{ countries: ['US'], first: price, further: price }] }

type Write = readonly [method: string, url: string, data?: object]

const offers: readonly Write[] = [
  ['post', '/v1/items', lamp],
  ['post', '/v1/items/batch', { items: [lamp] }],
  ['patch', '/v1/items/3-1', { price }],
  ['post', '/v1/items/edits', { edits: [{ id: '3-1', price }] }],
  ['post', '/v1/items/3-1/units', { change: 1 }],
  ['put', '/v1/items/3-1/picture', { base64: 'AAAA' }],
  ['post', '/v1/items/3-1/pictures', { base64: 'AAAA' }],
  ['delete', '/v1/items/3-1/picture'],
  ['post', '/v1/stores/1/stock', { itemId: '3-1', online: 1 }],
]

const offering = [
  'createItem',
  'createItems',
  'changePrice',
  'editItems',
  'changeUnits',
  'setPicture',
  'addPicture',
  'removePicture',
  'startHoliday',
  'setStock',
  'setShipping',
  'changeShop',
  'setShopLogo',
]

/** The products group refuses everything with a code of its own, which shows that it was asked. */
async function serverFor(fields: Partial<Account__Output>) {
  const refusing = new Proxy({}, { get: () => () => Promise.reject(new AppError('ID_TAKEN')) })
  const getSettings = () => Promise.reject(new AppError('UNAVAILABLE'))
  const customers = { ...goodSession(account(fields)), getSettings }
  const { http } = await sellerServer(fakeGroups(customers, refusing))
  return async ([method, url, data]: Write): Promise<string> => {
    const { code } = (await http.request({ method, url, ...(data && { data }) })).data
    return code === 'ID_TAKEN' ? 'passed on' : code
  }
}

describe.each([
  [{ standing: 'suspended' }, 'ACCOUNT_RESTRICTED'],
  [{ standing: 'unapproved' }, 'passed on'],
  [{ deletion: 'waiting' }, 'ACCOUNT_RESTRICTED'],
  [{ standing: 'unapproved', deletion: 'waiting' }, 'ACCOUNT_RESTRICTED'],
])('a seller with %j', (fields, shipping) => {
  it('offers nothing', async () => {
    const outcomeOf = await serverFor(fields)
    for (const write of offers) expect(await outcomeOf(write), write[1]).toBe('ACCOUNT_RESTRICTED')
    expect(await outcomeOf(['put', '/v1/shipping', terms])).toBe(shipping)
  })

  it('can read, withdraw items, and finish orders', async () => {
    const outcomeOf = await serverFor(fields)
    const others: readonly Write[] = [
      ['get', '/v1/items'],
      ['post', '/v1/stores/1/stock', { itemId: '3-1', own: 0, online: 0 }],
      ['post', '/v1/items/removals', { ids: ['3-1'] }],
      ['post', '/v1/orders/1/shipments', {}],
      ['patch', '/v1/store-orders/1', { state: 'cancelled' }],
    ]
    for (const write of others) expect(await outcomeOf(write), write[1]).toBe('passed on')
  })
})

it('the restriction costs no second check of the session', async () => {
  const createItem = async () => ({ item: item(), replayed: false })
  const groups = fakeGroups(goodSession(), { createItem })
  const { http } = await sellerServer(groups)
  expect((await http.post('/v1/items', lamp)).status).toBe(201)
  expect(groups.calls.map(({ method }) => method)).toEqual(['checkSession', 'createItem'])
})

it('each write about items but their removal and a holiday’s end is restricted, and says so', async () => {
  const { http } = await sellerServer(fakeGroups())
  type Described = { readonly operationId: string; readonly tags: readonly string[] }
  const { data } = await http.get<{ paths: Record<string, Record<string, Described>> }>(
    '/openapi.json',
  )
  const writes = Object.values(data.paths).flatMap(({ get: _, ...others }) => Object.values(others))
  const saysSo = (one: Described): boolean => JSON.stringify(one).includes('ACCOUNT_RESTRICTED')
  const idsOf = (some: readonly Described[]) => some.map(({ operationId }) => operationId)
  const free = writes.filter((one) => one.tags.includes('Items') && !saysSo(one))
  expect(idsOf(free)).toEqual(['removeItems', 'endHoliday'])
  expect(idsOf(writes.filter(saysSo))).toEqual(expect.arrayContaining(offering))
})
