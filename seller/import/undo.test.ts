import { expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../api.ts'
import { own, usd } from './plan/testing.ts'
import { type Reversal, undoingEdits } from './undo.ts'

const mug = own(1, 'Mug', { sku: 'M' })
const updated = {
  ...mug,
  price: usd(1_500),
  description: 'Blue.',
  warehouse: 30,
  countId: '30',
  version: mug.version + 1,
}

/** As the desk of 0.5.0 has stored it in a browser. */
const stored: Reversal = {
  line: 2,
  reach: 1,
  edit: { id: '3-1', price: usd(1_500), description: 'Blue.', count: { id: '30', units: 30 } },
  before: { price: usd(1_200), description: '', count: { id: '10', units: 10 } },
  version: 1,
}

const undo = (now: OwnItem[]) => undoingEdits([stored], now).edits.map(({ edit }) => edit)

it('without `lastCount`, an undo gives the earlier values back, but no unit that was sold since', () => {
  const count = { id: '10', change: -20, mayOwe: true }
  expect(undo([{ ...updated, warehouse: 27 }])).toEqual([
    { id: '3-1', price: usd(1_200), ifPrice: usd(1_500), description: '', count },
  ])
})

it('without `lastCount`, an undo leaves the stock that the seller has corrected by hand', () => {
  const edited = { ...updated, version: updated.version + 1 }
  expect(undo([{ ...edited, warehouse: 10 }])[0]).not.toHaveProperty('count')
  expect(undo([edited])[0]).toHaveProperty('count.change', -20)
})

it('an undo leaves what has changed since, or has never been updated', () => {
  const changed = { ...updated, price: usd(1_700), countId: '40' }
  expect(undo([changed])).toEqual([{ id: '3-1', description: '' }])
  expect([undo([mug]), undo([])]).toEqual([[], []])
})
