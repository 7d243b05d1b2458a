import { expect, it } from 'vitest'
import { lines, problems, read } from '../testing.ts'

const fingerprint = expect.any(String)

it.each([
  ['SKU,Stock', 'B-1,0', { sku: 'B-1', quantity: 0 }],
  ['EAN;Preis', '0123;7,50', { barcode: '0123', price: 750 }],
  ['id,price,quantity', '3-17,7,4', { id: '3-17', price: 700, quantity: 4 }],
  ['ID,SKU,New price', '12,B-1,7', { sku: 'B-1', price: 700 }],
  ['SKU,Name,Qty,Shelf', 'B-1,Bowl,4,A', { sku: 'B-1', name: 'Bowl', quantity: 4 }],
  [
    'Handle,Variant SKU,Variant Price',
    'bowl,B-1,7',
    { sku: 'B-1', handle: 'bowl', options: [], price: 700 },
  ],
])('a list of %s updates just that', async (header, row, update) => {
  const file = await read(lines('Count of May', header, row))
  expect([file.items, file.updates]).toEqual([[], [{ line: 3, fingerprint, ...update }]])
  expect(file.notes.filter(({ kind }) => kind === 'default')).toEqual([])
})

it('reads all rows of a long list, and an empty cell changes nothing', async () => {
  const rows = Array.from({ length: 50 }, (_, at) => `S${at},,${at}`)
  const file = await read(lines('sku,price,quantity', ...rows, 'A,2,', 'B,,', ',1,1', 'C,0,1'))
  expect(file.updates.slice(49)).toEqual([
    { line: 51, fingerprint, sku: 'S49', quantity: 49 },
    { line: 52, fingerprint, sku: 'A', price: 200 },
  ])
  expect(problems(file)).toEqual([
    '54: has no SKU, barcode or id',
    '55: price must be above 0, not 0',
  ])
})

it.each([
  ['sku,name,Hinta,qty', 'B-1,Bowl,7.50,4', 'price'],
  ['sku,name,description,qty', 'B-1,Bowl,Deep,4', 'price'],
])('takes no catalogue with %s for such a list', async (header, row, field) => {
  await expect(read(lines(header, row))).rejects.toMatchObject({ missing: [field] })
})
