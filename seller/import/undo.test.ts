import { expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../api.ts'
import { own, plan, usd } from './plan/testing.ts'
import { reversalsOf, undoingEdits } from './undo.ts'

const mug = own(1, 'Mug', { sku: 'M' })
const updated = { ...mug, price: usd(1_500), description: 'Blue.', warehouse: 30, countId: '30' }

async function undo(now: OwnItem[]) {
  const planned = await plan('sku,name,price,quantity,description\nM,Mug,15,30,Blue.', [mug])
  const stored = JSON.parse(JSON.stringify(reversalsOf(planned, [mug])))
  return undoingEdits(stored, now).map(({ edit }) => edit)
}

it('an undo gives the earlier values back, but no unit that was sold since', async () => {
  expect(await undo([{ ...updated, warehouse: 27 }])).toEqual([
    { id: '3-1', price: usd(1_200), description: '', count: { id: '10', units: 7 } },
  ])
  expect(await undo([{ ...updated, warehouse: 5 }])).toMatchObject([{ count: { units: 0 } }])
})

it('an undo leaves what has changed since, or has never been updated', async () => {
  const changed = { ...updated, price: usd(1_700), countId: '40' }
  expect(await undo([changed])).toEqual([{ id: '3-1', description: '' }])
  expect([await undo([mug]), await undo([])]).toEqual([[], []])
})
