import { expect, it } from 'vitest'
import type { Item__Output } from '../../db-products/api.ts'
import { fakeGroups, item } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import { buyerServer, session } from '../testing/serve.ts'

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
