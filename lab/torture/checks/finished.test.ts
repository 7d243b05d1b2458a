import { expect, it } from 'vitest'
import { untilFinished } from './finished.ts'

/** Takes the group that has the open refund at each read. Two of its replicas return the row. */
function showing(...groups: string[]) {
  return async (group: string) => {
    const row = { id: 'r1', state: 'open' }
    return groups.shift() === group ? [row, row] : []
  }
}

it.each([
  ['customers', 'customers', 'customers'],
  ['customers', 'products', 'customers'],
  ['products', 'products', 'products'],
  ['products', 'customers', 'customers'],
])('reports a refund once as it moves from %s to %s to %s', async (...groups) => {
  expect(await untilFinished(showing(...groups), 0)).toEqual(['after 0 ms, r1 is open'])
})

it('ends when the refund has ended', async () => {
  expect(await untilFinished(showing('products', 'products'), 60_000)).toEqual([])
})

it('does not take a database that cannot be read for an empty one', async () => {
  expect(await untilFinished(() => Promise.reject(new Error('down')), 0)).toEqual([
    'after 0 ms, the database cannot be read',
  ])
})
