import { expect, it } from 'vitest'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import type { BatchResult } from '../api/bodies.ts'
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

it.each(['group', 'server'])('a %s without drafts gets all items but those', async (old) => {
  const price = { amount: 1, currency: 'USD' }
  const shirt = { name: 'Shirt', category: 2, keywords: [], condition: 'new', price } as const
  const entries = [{ isDraft: true }, {}].map((status) => ({
    item: { ...shirt, quantity: 1, handle: 'shirt', description: 'Linen.', ...status },
  }))
  const created: ItemRequest[] = []
  const createItems = async (items: readonly ItemRequest[]): Promise<BatchResult[]> => {
    if (old === 'group' && items.some(({ isDraft }) => isDraft)) {
      throw new ApiProblem(503, { awaitsUpgrade: true })
    }
    return items.map((item) =>
      item.isDraft
        ? { status: 'invalid', errors: [{ path: 'isDraft', message: 'is not known' }] }
        : { status: 'created', id: `2-${created.push(item)}` },
    )
  }
  const results: BatchResult[] = []
  await sendItems({ createItems }, entries, (result) => results.push(result))
  expect(created).toEqual([entries[1]?.item])
  expect(results).toMatchObject([
    { errors: [{ message: expect.stringContaining('no drafts until its upgrade') }] },
    { id: '2-1' },
  ])
})
