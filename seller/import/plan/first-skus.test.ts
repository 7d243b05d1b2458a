import { describe, expect, it } from 'vitest'
import { own, plan } from './testing.ts'

describe('a file that has SKUs for the first time', () => {
  async function shop() {
    const { added } = await plan('name,price\nChisel,12\nMallet,12')
    return added.map(({ name, handle }, at) => own(at + 1, name, { handle }))
  }

  it('gives them to the items of its earlier version, and adds none twice', async () => {
    const text = 'name,price,sku\nChisel,12,C-1\nMallet,14,M-1\nAwl,3,A-1'
    const { added, changes } = await plan(text, await shop())
    expect(added.map(({ name }) => name)).toEqual(['Awl'])
    expect(changes).toMatchObject([
      { id: '3-1', sku: 'C-1' },
      { id: '3-2', sku: 'M-1', price: { amount: 1_400 } },
    ])
  })

  it.each([
    ['it has another name', 'name,price,sku\nWide chisel,12,C-1'],
    ['it is in another condition', 'name,price,sku,condition\nChisel,12,C-1,used'],
  ])('adds an item if %s', async (_, text) => {
    const { added, changes } = await plan(text, await shop())
    expect([added.length, changes]).toEqual([1, []])
  })

  it('leaves an item alone that no import has made', async () => {
    const { added, changes } = await plan('name,price,sku\nChisel,12,C-1', [own(1, 'Chisel')])
    expect([added.length, changes]).toEqual([1, []])
  })
})
