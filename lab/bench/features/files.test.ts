import { expect, it } from 'vitest'
import { shapes } from './file-shapes.ts'
import { measureReading } from './files.ts'

it('handles all rows of each shape, and reports a ratio for it', async () => {
  const { paragraphs } = await measureReading(
    { rows: 120, repeat: 1 },
    new AbortController().signal,
  )
  const [header, , ...rows] = paragraphs[1]?.split('\n') ?? []
  expect(header).toBe('| processor ms | 12 rows | 120 rows | ratio |')
  expect(rows).toEqual(shapes.map(({ title }) => expect.stringContaining(`| ${title} | `)))
})
