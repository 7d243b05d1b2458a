import { expect, it } from 'vitest'
import { decisionsOf } from '../summary.ts'
import { own, plan, usd } from './testing.ts'

const text = 'Name,SKU,Price,Scent\nSoap,S1,4,Rose\nSoap,S2,5,Pine'
const soaps = [own(1, 'Soap', { sku: 'S1' }), own(2, 'Soap', { sku: 'S2' })]

it('changes no price while only an unread column tells the items apart', async () => {
  expect((await plan(text)).doubts).toMatchObject([{ effect: 'draft' }, { effect: 'draft' }])
  const { doubts, changes } = await plan(text, soaps)
  expect([doubts, changes]).toMatchObject([[{ effect: 'kept' }, { effect: 'kept' }], []])
})

it('leaves out such rows without SKUs, and asks', async () => {
  const bare = 'Name,Price,Stock,Scent\nSoap,5,30,Pine\nSoap,4,2,Rose'
  const { added, changes, outcome } = await plan(bare, [own(1, 'Soap', { price: usd(400) })])
  expect([added, changes, outcome.invalid]).toEqual([[], [], 2])
  expect(decisionsOf(outcome)).toMatchObject([{ question: { columns: ['Scent'] } }])
})

it('makes one listing of such items once the column is an option', async () => {
  const { added, changes } = await plan(text, soaps, { map: { Scent: 'option' } })
  expect(added).toEqual([])
  expect(changes).toMatchObject([
    { id: '3-1', handle: 'soap', options: [{ name: 'Scent', value: 'Rose' }] },
    { id: '3-2', handle: 'soap', options: [{ name: 'Scent', value: 'Pine' }] },
  ])
})

it.each([
  ['with SKUs', 'S1', 'S2'],
  ['without SKUs', '', ''],
  ['with one SKU', 'S1', ''],
])('leaves no draft behind once the column is an option, %s', async (_, one, other) => {
  const file = `Name,SKU,Price,Scent\nSoap,${one},4,Rose\nSoap,${other},5,Pine`
  const drafts = (await plan(file)).added.map(({ name, sku, handle, price, imported }, at) =>
    own(at, name, { price, isDraft: true, ...(sku ? { sku } : { handle }), imported }),
  )
  const { added, changes } = await plan(file, drafts, { map: { Scent: 'option' }, publish: true })
  expect(changes).toMatchObject(drafts.map(({ id }) => ({ id, handle: 'soap', isDraft: false })))
  expect([...changes, ...added].map(({ options }) => options?.[0]?.value)).toEqual(['Rose', 'Pine'])
})
