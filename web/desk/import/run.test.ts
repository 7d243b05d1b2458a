import { beforeEach, expect, it, vi } from 'vitest'
import type { CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { own, plan, usd } from '../../../seller/import/plan/testing.ts'
import { lastImport, runImport, unfinished } from './run.ts'

const editItems = vi.hoisted(() => vi.fn())

vi.mock('../seller.ts', () => ({ seller: { editItems }, updates: { items: { value: 0 } } }))
vi.mock('./pictures/choice.tsx', () => ({ galleriesToLoad: () => [] }))
vi.mock('./pictures/queue.ts', () => ({ forgetProgress() {} }))
vi.mock('./this-seller.ts', () => ({
  forThisSeller: () => ({ sellerId: 1, call: (work: () => unknown) => work() }),
  keptForSeller() {
    let kept: unknown
    const write = (value: unknown): void => {
      kept = value
    }
    return { ofThisSeller: () => ({ read: () => kept, write }) }
  },
}))

beforeEach(() => {
  for (const kept of [lastImport, unfinished]) kept.ofThisSeller().write(undefined)
  editItems.mockImplementation(async (edits: unknown[]) => edits.map(() => ({ status: 'edited' })))
})

const mug = own(1, 'Mug', { sku: 'M' })
const dearMug = { ...mug, price: usd(1_400), version: 2 }
const jug = own(2, 'Jug', { sku: 'J' })
const prices = 'sku,price\nM,14'

async function drop(name: string, text: string, items: OwnItem[]): Promise<void> {
  const planned = await plan(text, items)
  const choices = { loadsPictures: false, replacesPictures: false }
  const file = new File([text], name)
  await runImport({ ...choices, file, catalogue: planned.file, own: items, plan: planned })
}

it('an import that changes nothing leaves the earlier one to be undone', async () => {
  await drop('a.csv', prices, [mug, jug])
  await drop('b.csv', 'sku,price\nJ,12', [dearMug, jug])
  await drop('a.csv', prices, [dearMug, jug])
  expect(lastImport.ofThisSeller().read()).toMatchObject({
    fileName: 'a.csv',
    reversals: [{ before: { price: mug.price } }],
  })
})

it('an import that is interrupted before its first change does not join the earlier one', async () => {
  await drop('a.csv', prices, [mug, jug])
  const counts = 'sku,quantity\nJ,10'
  editItems.mockRejectedValueOnce(new Error('offline'))
  await expect(drop('b.csv', counts, [dearMug, jug])).rejects.toThrow('offline')
  await drop('b.csv', counts, [dearMug, { ...jug, quantity: 12, warehouse: 12 }])
  expect(lastImport.ofThisSeller().read()).toMatchObject({
    follows: 'a.csv',
    reversals: [{ edit: { id: jug.id } }],
  })
})
