/** What the operations that put items up or change them have in common. */
import type { Request } from 'express'
import { z } from 'zod'
import { type Idempotency, idempotencyOf } from '../platform/http/idempotency.ts'
import * as field from '../shop/fields.ts'
import type { Session } from '../shop/sessions.ts'
import type { ItemRequest } from './bodies.ts'
import type { SellerConfig } from './config.ts'

/** As the products group names them. */
export const conditions = { new: 'NEW', used: 'USED' } as const

export function itemRequest(config: Pick<SellerConfig, 'currency' | 'itemNameMax'>) {
  return z.strictObject({
    name: field.itemName(config.itemNameMax),
    category: field.category,
    keywords: field.keywords,
    condition: field.condition,
    price: field.price(config.currency),
    quantity: field.unitsForSale,
  } satisfies Record<keyof ItemRequest, z.ZodType>)
}

export function keyOf(
  request: Request,
  { account }: Session,
  { clusterSecret }: Pick<SellerConfig, 'clusterSecret'>,
): Idempotency {
  return idempotencyOf(request, { role: 'SELLER', accountScope: account.id, secret: clusterSecret })
}
