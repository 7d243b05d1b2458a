/** The REST operations for many items at once. */
import { z } from 'zod'
import { percentRule } from '../../common/price-change.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import { fromZero } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { batchResult, editResult } from '../api/bodies.ts'
import type { BatchEdit, ItemRequest } from '../api/item-requests.ts'

const sizeLimit = `${batchLimits.items} items in at most ${batchLimits.bytes / 1024} KiB`

const aboutBatches = `Takes up to ${sizeLimit}. Invalid items are left out, and the others are put up.

An item is left out as \`existing\` if you have one with its \`sku\`, or one with its \`handle\` and \
\`options\`. That item stays as it is. So you can repeat a batch at any time. The \
listings that a batch adds to may have 1,000 items together.`

/**
 * Checking 500 entries takes time, so it is done only for a seller who is logged in. Clients must
 * send `Entry`.
 */
const unchecked = <Entry>(entry: string) =>
  z
    .array(z.unknown() as z.ZodType<unknown, Entry>, { error: 'must be a list' })
    .min(1, { error: `must have an ${entry}` })
    .max(batchLimits.items, { error: `must have at most ${batchLimits.items} ${entry}s` })

export function createItems(currency: string) {
  const price = { amount: 1999, currency }
  const example = { name: 'Red shoe', category: 3, keywords: [], condition: 'new', price }
  const items = unchecked<ItemRequest>('item').meta({
    description: 'Each is like the body of POST /v1/items.',
    examples: [[{ ...example, quantity: 5, sku: 'SHOE-42' }]],
  })
  return defineOperation({
    method: 'post',
    path: '/v1/items/batch',
    id: 'createItems',
    tag: 'Items',
    summary: 'Put many items up for sale',
    description: aboutBatches,
    session: true,
    idempotent: true,
    body: z.strictObject({ items }),
    replies: {
      200: {
        description: 'One result for each item, in their order',
        schema: z.object({ results: z.array(batchResult) }),
      },
    },
    problems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  })
}

const aboutEdits = `Edits up to ${sizeLimit}. Invalid edits are left out, and the others take effect \
together. With the other variants of their listings, they may concern 1,000 items. An edit of \
nothing but price, count, condition, SKU or barcode concerns no other variant.

An edit with \`ifPrice\` is invalid unless the item has that price, or the new one already. Then \
\`pricePercent\` can stand for \`price\`: 5 makes it 5 % more than \`ifPrice\`, rounded to the nearest \
minor unit, and at least 1. It ${percentRule}. So a repeat changes no price twice.

Instead of \`units\`, a \`count\` can have a \`change\`: it adds so many units, or takes away at most \
those for sale. If the catalogue shows \`owed\` for the item, you can add \`mayOwe\`. Then the item \
owes the rest. Units that come back from failed purchases, cancelled orders or stores make up for \
that before any is for sale. A count with \`units\` ends that. Once you add units or restock a \
return, the item owes at most what open purchases hold.

A \`count\` with \`ifId\` is invalid unless the item's latest count has that id, or this one's \
already. It can also have \`imported\`, as the catalogue shows it.`

const edits = unchecked<BatchEdit>('edit').meta({
  description:
    'Each is like the body of PATCH /v1/items/{id}, with the `id` of the item. It may also have `ifPrice` and `pricePercent`.',
  examples: [[{ id: '3-1042', name: 'Red running shoe' }]],
})

export const editItems = defineOperation({
  method: 'post',
  path: '/v1/items/edits',
  id: 'editItems',
  tag: 'Items',
  summary: 'Edit many items',
  description: aboutEdits,
  session: true,
  idempotent: true,
  body: z.strictObject({ edits }),
  replies: {
    200: {
      description: 'One result for each edit, in their order',
      schema: z.object({ results: z.array(editResult) }),
    },
  },
  problems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
})

const aboutRemoval = `Buyers no longer find them, and their SKUs are free again. Their sales stay, \
and purchases that are under way go on. Ids that are not among your items are left out.`

const ids = unchecked<string>('id')
  .pipe(z.array(field.itemId))
  .meta({ examples: [['3-1042']] })

const removed = fromZero.meta({ examples: [1] })

export const removeItems = defineOperation({
  method: 'post',
  path: '/v1/items/removals',
  id: 'removeItems',
  tag: 'Items',
  summary: 'Remove items for good',
  description: aboutRemoval,
  session: true,
  idempotent: true,
  body: z.strictObject({ ids }),
  replies: { 200: { description: 'How many were removed', schema: z.object({ removed }) } },
  problems: ['STILL_IN_STORES', 'IDEMPOTENCY_MISMATCH'],
})
