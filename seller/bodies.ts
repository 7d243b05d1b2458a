/** Request and response bodies that only sellers have. The others are in shop/bodies.ts. */
import { z } from 'zod'
import { skuPattern } from '../common/ids.ts'
import type { Money } from '../common/money.ts'
import { type AccountBody, money } from '../shop/bodies.ts'
import * as field from '../shop/fields.ts'

export type SellerBody = AccountBody

export type ItemRequest = {
  readonly name: string
  readonly category: number
  readonly keywords: readonly string[]
  readonly condition: 'new' | 'used'
  readonly price: Money
  readonly quantity: number
}

/** The seller's desk checks with this, too, before it sends anything. */
export function itemRequest(config: ItemRules) {
  return z.strictObject({
    name: field.itemName(config.itemNameMax),
    category: field.category,
    keywords: field.keywords,
    condition: field.condition,
    price: field.price(config.currency),
    quantity: field.unitsForSale,
  } satisfies Record<keyof ItemRequest, z.ZodType>)
}

export function batchItem(config: ItemRules) {
  const sku = z
    .string({ error: 'must be a string' })
    .regex(skuPattern, { error: 'must be 1 to 64 ASCII characters' })
  return itemRequest(config).extend({ sku: sku.optional() })
}

type ItemRules = { readonly currency: string; readonly itemNameMax: number }

/** `sku`: the seller's own name for the item. An item with a name that is in use is left out. */
export type BatchItem = ItemRequest & { readonly sku?: string }

export const batchResult = z.union([
  z.object({
    status: z.enum(['created', 'existing']),
    id: z.string().meta({ examples: ['3-1042'] }),
  }),
  z.object({
    status: z.literal('invalid'),
    errors: z.array(
      z.object({
        path: z.string().meta({ examples: ['category'] }),
        message: z.string().meta({ examples: ['must be an integer from 0 to 99'] }),
      }),
    ),
  }),
])

export type BatchResult = z.infer<typeof batchResult>

export const sale = z
  .object({
    id: z.string().meta({ examples: ['17'] }),
    purchaseId: z.string().meta({ examples: ['pJ8s0mYV0mLr1nqXv6bTzQg'] }),
    itemId: z.string().meta({ examples: ['3-1042'] }),
    name: z.string().meta({ examples: ['Red shoe'] }),
    quantity: z
      .int()
      .min(1)
      .meta({ examples: [2] }),
    price: money.meta({ description: 'What the buyer paid for each unit.' }),
    soldAt: z.iso.datetime().meta({ examples: ['2026-03-01T12:00:00.000Z'] }),
    refunded: z.int().min(0).meta({ description: 'Units whose money the buyer has got back.' }),
    returned: z.int().min(0).meta({ description: 'Units that went back on sale.' }),
  })
  .meta({ id: 'Sale' })

export type SaleBody = z.infer<typeof sale>
