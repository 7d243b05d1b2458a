import { expect, it } from 'vitest'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import type { BatchEdit, ItemRequest } from '../api.ts'
import { sendEdits, sendItems } from './send.ts'

it('a batch fits the limits, and has the description of each listing once', async () => {
  const entries = Array.from({ length: 1_200 }, (_, at) => ({
    item: {
      name: 'Shirt',
      category: 2,
      keywords: [],
      quantity: 1,
      description: 'ü'.repeat(3_000),
      condition: 'new' as const,
      price: { amount: 1, currency: 'USD' },
      handle: `shirt-${Math.floor(at / 70)}`,
    },
  }))
  const batches: (readonly ItemRequest[])[] = []
  const createItems = async (items: readonly ItemRequest[]) => {
    batches.push(items)
    return []
  }
  await sendItems({ createItems }, entries, () => undefined)
  expect(batches.flat()).toHaveLength(entries.length)
  for (const items of batches) {
    expect(Buffer.byteLength(JSON.stringify({ items }))).toBeLessThanOrEqual(batchLimits.bytes)
    const described = items.filter(({ description }) => description).map(({ handle }) => handle)
    expect(described).toEqual([...new Set(items.map(({ handle }) => handle))])
  }
})

it('edits that rewrite whole listings go in smaller batches', async () => {
  const sizes: number[] = []
  const editItems = async ({ length }: readonly BatchEdit[]) => {
    sizes.push(length)
    return []
  }
  const edits = Array(12).fill({ line: 2, edit: { id: '2-1', name: 'Shirt' }, reach: 100 })
  await sendEdits({ editItems }, edits, () => undefined)
  expect(sizes).toEqual([5, 5, 2])
})
