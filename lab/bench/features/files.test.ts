import { expect, it } from 'vitest'
import { shapes } from './file-shapes.ts'
import { files } from './files.ts'

it('handles all rows of each shape', async () => {
  const rows = await files({ size: { items: 1, orders: 120, photos: 1 } })
  expect(rows.map(({ title }) => title)).toEqual(shapes.map(({ title }) => title))
  for (const { measure } of rows) expect(await measure()).toBeGreaterThan(0)
})
