import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { measureRelevance, readLabels } from './relevance.ts'

function labelsOf(...lines: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'agora-labels-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'labels.csv'), lines.join('\n'), 'latin1')
  return readLabels(join(folder, 'labels.csv'))
}

const { signal } = new AbortController()

it('a product without a label gains nothing, and queries with few labels are left out', async () => {
  const labels = labelsOf(
    'product_title,search_term,relevance',
    'Café lamp,brass lamp,3',
    'Chair,brass lamp,1',
    'Brass lamp,light,3',
  )
  expect(labels[0]).toMatchObject({ name: 'Café lamp', gain: 2 })
  // The only relevant product is second: 1 / log2(3).
  expect((await measureRelevance(labels, 2, signal)).paragraphs[0]).toContain('| 1 | 3 | 0.631 |')
  await expect(measureRelevance(labels, 3, signal)).rejects.toThrow('No query has')
})

it.each([
  ['query,product_title\nlamp,Lamp', /^Row 1 of .* needs a query/],
  ['query,product_title,relevance\nlamp,Lamp,3\nlamp,Desk,high', /^Row 2 of /],
  ['query,product_title,relevance\n"lamp', /is not CSV/],
])('%j is refused', (text, message) => {
  expect(() => labelsOf(text)).toThrow(message)
})
