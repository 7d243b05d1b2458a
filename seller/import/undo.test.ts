import { expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../api.ts'
import { own, plan, usd } from './plan/testing.ts'
import { reversalsOf, undoingEdits } from './undo.ts'

const mug = own(1, 'Mug', { sku: 'M' })
const updated = {
  ...mug,
  price: usd(1_500),
  description: 'Blue.',
  warehouse: 30,
  countId: '30',
  version: mug.version + 1,
}

async function undo(now: OwnItem[]) {
  const planned = await plan('sku,name,price,quantity,description\nM,Mug,15,30,Blue.', [mug])
  const stored = JSON.parse(JSON.stringify(reversalsOf(planned, [mug])))
  return undoingEdits(stored, now).edits.map(({ edit }) => edit)
}

it('without `lastCount`, an undo gives the earlier values back, but no unit that was sold since', async () => {
  const count = { id: '10', change: -20, mayOwe: true }
  expect(await undo([{ ...updated, warehouse: 27 }])).toEqual([
    { id: '3-1', price: usd(1_200), ifPrice: usd(1_500), description: '', count },
  ])
})

it('without `lastCount`, an undo leaves the stock that the seller has corrected by hand', async () => {
  const edited = { ...updated, version: updated.version + 1 }
  expect((await undo([{ ...edited, warehouse: 10 }]))[0]).not.toHaveProperty('count')
  expect((await undo([edited]))[0]).toHaveProperty('count.change', -20)
})

it('an undo leaves what has changed since, or has never been updated', async () => {
  const changed = { ...updated, price: usd(1_700), countId: '40' }
  expect(await undo([changed])).toEqual([{ id: '3-1', description: '' }])
  expect([await undo([mug]), await undo([])]).toEqual([[], []])
})
