import { expect, it } from 'vitest'
import type { Item__Output } from '../../db-products/api.ts'
import { fakeGroups, item } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import { buyerServer, session } from '../testing/serve.ts'
import { GUEST_REPORTS_AN_HOUR } from './reports.ts'

async function report(items: Item__Output[], reason: string) {
  const groups = fakeGroups(
    { ...session, reportItem: async () => ({ replayed: false }) },
    { getItems: async () => ({ items, nextCursor: '', counts: [] }) },
  )
  const { http } = await buyerServer(groups)
  const { status, data } = await http.post('/v1/items/3-1/reports', { reason })
  return { status, data, sent: groups.requestsOf('reportItem') }
}

it('a report goes to the customers group', async () => {
  expect(await report([item()], ' A forgery. ')).toMatchObject({
    status: 204,
    sent: [{ itemId: '3-1', reason: 'A forgery.' }],
  })
})

it('a guest needs no session, and has only so many reports an hour [X5]', async () => {
  const groups = fakeGroups(
    { reportItemAsGuest: async () => ({ replayed: false }) },
    { getItems: async () => ({ items: [item()], nextCursor: '', counts: [] }) },
  )
  const { http } = await buyerServer(groups)
  const headers = { Authorization: false }
  const send = (guest: object) =>
    http.post('/v1/items/3-1/guest-reports', { reason: 'Fake', ...guest }, { headers })
  expect(badFields((await send({ email: 'zoe' })).data)).toEqual(['email'])
  for (let count = 0; count < GUEST_REPORTS_AN_HOUR; count += 1) {
    expect((await send({ name: 'Zoë' })).status).toBe(204)
  }
  expect((await send({})).data.code).toBe('RATE_LIMITED')
  expect(groups.requestsOf('reportItemAsGuest')[0]).toMatchObject({
    guest: { name: 'Zoë', email: '' },
  })
})

it('an item that does not exist cannot be reported', async () => {
  const refused = { status: 404, data: { code: 'ITEM_NOT_FOUND' }, sent: [] }
  expect(await report([], 'A forgery.')).toMatchObject(refused)
})

it.each([
  ['is blank', ' '],
  ['is too long', 'x'.repeat(501)],
  ['has a control character', 'a\u001bb'],
])('a reason that %s is refused', async (_, reason) => {
  expect(badFields((await report([item()], reason)).data)).toEqual(['reason'])
})
