/** The REST operations that put up many items with one command, or remove them. */
import { z } from 'zod'
import type { FieldProblem } from '../common/errors.ts'
import type { Api } from '../platform/http/api.ts'
import { givenFields, parse } from '../platform/http/route.ts'
import { batchLimits } from '../shop/batch-limits.ts'
import * as field from '../shop/fields.ts'
import { writeContext } from '../shop/groups.ts'
import { type BatchResult, batchItem, batchResult } from './bodies.ts'
import { conditions, keyOf, type SellerOptions } from './requests.ts'

/** How many problems of one item the answer names. */
const PROBLEMS_MAX = 10

const description = `Takes up to ${batchLimits.items} items in at most ${batchLimits.bytes / 1024} KiB. \
Invalid items are left out, and the others are put up.

An item may have an \`sku\`: your own name for it, of 1 to 64 ASCII characters. If you have used \
this name before, the item that has it stays as it is. So you can repeat a batch at any time.`

export function addBatch(api: Api, { groups, sessions, config }: SellerOptions): void {
  const itemRules = batchItem(config)
  const price = { amount: 1999, currency: config.currency }
  const example = {
    name: 'Red shoe',
    category: 3,
    keywords: [],
    condition: 'new',
    price,
    quantity: 5,
  }
  // Checking 500 items takes time, so it is done only for a seller who is logged in.
  const items = z
    .array(z.unknown(), { error: 'must be a list' })
    .min(1, { error: 'must have an item' })
    .max(batchLimits.items, { error: `must have at most ${batchLimits.items} items` })
    .meta({
      description: 'Each is like the body of POST /v1/items, and may have an `sku`.',
      examples: [[{ ...example, sku: 'SHOE-42' }]],
    })
  api.operation(
    {
      method: 'post',
      path: batchLimits.path,
      id: 'createItems',
      tag: 'Items',
      summary: 'Put many items up for sale',
      description,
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
    },
    async ({ request, body, deadline }) => {
      const session = await sessions.check(request, deadline)
      const context = writeContext(keyOf(request, session, config), 'create')
      const checked = body.items.map((given) => {
        const errors: FieldProblem[] = []
        return { item: parse(itemRules, givenFields(given), errors), errors }
      })
      const valid = checked.flatMap(({ item }) =>
        item ? { ...item, sku: item.sku ?? '', condition: conditions[item.condition] } : [],
      )
      const asked = {
        context,
        sellerId: session.account.id,
        itemsMax: config.itemsMax,
        items: valid,
      }
      const reply =
        valid.length > 0 ? await groups.products.createItems(asked, { deadline }) : undefined
      const existing = new Set(reply?.existing)
      let place = -1
      const results = checked.map(({ item, errors }): BatchResult => {
        if (item === undefined) return { status: 'invalid', errors: errors.slice(0, PROBLEMS_MAX) }
        place += 1
        return { status: existing.has(place) ? 'existing' : 'created', id: reply?.ids[place] ?? '' }
      })
      return { body: { results }, replayed: reply?.replayed ?? false }
    },
  )
}

const aboutRemoval = `Buyers no longer find them, and their SKUs are free again. Their sales stay, \
and purchases that are under way go on. Ids that are not among your items are left out.`

export function addRemoval(api: Api, { groups, sessions, config }: SellerOptions): void {
  const ids = z
    .array(z.unknown(), { error: 'must be a list' })
    .min(1, { error: 'must have an id' })
    .max(batchLimits.items, { error: `must have at most ${batchLimits.items} ids` })
    .pipe(z.array(field.itemId))
    .meta({ examples: [['3-1042']] })
  const removed = z
    .int()
    .min(0)
    .meta({ examples: [1] })
  api.operation(
    {
      method: 'post',
      path: batchLimits.removalPath,
      id: 'removeItems',
      tag: 'Items',
      summary: 'Remove items for good',
      description: aboutRemoval,
      session: true,
      idempotent: true,
      body: z.strictObject({ ids }),
      replies: { 200: { description: 'How many were removed', schema: z.object({ removed }) } },
      problems: ['STILL_IN_STORES', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, body, deadline }) => {
      const session = await sessions.check(request, deadline)
      const context = writeContext(keyOf(request, session, config), 'remove')
      const asked = { context, sellerId: session.account.id, itemIds: body.ids }
      const { removed, replayed } = await groups.products.removeItems(asked, { deadline })
      return { body: { removed }, replayed }
    },
  )
}
