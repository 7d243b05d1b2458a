/** Response bodies that only sellers get. The others are in roles/api/bodies.ts. */
import { z } from 'zod'
import {
  type AccountBody,
  fromOne,
  fromZero,
  item,
  itemId,
  money,
  purchaseId,
  time,
} from '../../roles/api/bodies.ts'
import { imported } from './item-requests.ts'

export type SellerBody = AccountBody

const fieldProblems = z.array(
  z.object({
    path: z.string().meta({ examples: ['category'] }),
    message: z.string().meta({ examples: ['must be an integer from 0 to 99'] }),
  }),
)

const invalidEntry = z.object({ status: z.literal('invalid'), errors: fieldProblems })

export const batchResult = z.union([
  z.object({ status: z.enum(['created', 'existing']), id: itemId }),
  invalidEntry,
])

export const editResult = z.union([z.object({ status: z.literal('edited') }), invalidEntry])

export const catalogueItem = z
  .object({
    ...item.shape,
    version: fromOne.meta({ description: 'The number in its ETag.', examples: [1] }),
    warehouse: fromZero.meta({
      description: 'Units that lie in no store, with those that open purchases hold.',
      examples: [5],
    }),
    countId: z
      .string()
      .optional()
      .meta({
        description: 'Of the latest count of the warehouse.',
        examples: ['2026-03-01'],
      }),
    lastCount: z
      .object({ added: z.int().meta({ examples: [42] }), addedByHand: z.int() })
      .optional()
      .meta({
        description:
          'The units that this count has added when it took effect, and those that you have ' +
          'added since. Negative ones were taken away. Some counts were recorded without it.',
      }),
    owed: fromZero.meta({ description: 'Units that a count with `mayOwe` has yet to take away.' }),
    imported: imported.optional(),
  })
  .meta({ id: 'CatalogueItem' })

export type BatchResult = z.infer<typeof batchResult>
export type EditResult = z.infer<typeof editResult>
export type CatalogueItem = z.infer<typeof catalogueItem>

export const sale = z
  .object({
    id: z.string().meta({ examples: ['17'] }),
    purchaseId,
    itemId,
    name: z.string().meta({ examples: ['Red shoe'] }),
    quantity: fromOne.meta({ examples: [2] }),
    price: money.meta({ description: 'What the buyer paid for each unit.' }),
    soldAt: time,
    refunded: fromZero.meta({ description: 'Units whose money the buyer has got back.' }),
    returned: fromZero.meta({ description: 'Units that went back on sale.' }),
  })
  .meta({ id: 'Sale' })

export type SaleBody = z.infer<typeof sale>
