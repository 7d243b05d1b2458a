/** The REST operations that put up, edit or remove many items with one command. */
import { z } from 'zod'
import type { FieldProblem } from '../../common/errors.ts'
import { percentRule } from '../../common/price-change.ts'
import type { Refused__Output } from '../../db-products/api.ts'
import { givenFields, parse } from '../../platform/http/route.ts'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import { fromZero } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { type BatchResult, batchResult, type EditResult, editResult } from '../api/bodies.ts'
import { type BatchEdit, batchEdit, type ItemRequest, itemRequest } from '../api/item-requests.ts'
import { editMessage, newItemMessage } from '../server/items/messages.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Items')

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

/** How many problems of one entry the answer names. */
const PROBLEMS_MAX = 10

/** `resultsOf` has one result for each entry: `done` gets the place among the valid ones. */
function checkEach<Entry>(rules: z.ZodType<Entry>, given: readonly unknown[]) {
  const checked = given.map((one) => {
    const errors: FieldProblem[] = []
    return { entry: parse(rules, givenFields(one), errors), errors }
  })
  const invalid = (errors: FieldProblem[]) => ({ status: 'invalid' as const, errors })
  return {
    valid: checked.flatMap(({ entry }) => (entry === undefined ? [] : [entry])),
    resultsOf<Done>(refused: readonly Refused__Output[], done: (place: number) => Done) {
      const refusals = new Map(refused.map(({ place, ...problem }) => [place, problem]))
      let place = -1
      return checked.map(({ entry, errors }) => {
        if (entry === undefined) return invalid(errors.slice(0, PROBLEMS_MAX))
        place += 1
        const refusal = refusals.get(place)
        return refusal ? invalid([refusal]) : done(place)
      })
    },
  }
}

export const createItems = define.perServer(({ groups, config }) => {
  const rules = itemRequest(config)
  const price = { amount: 1999, currency: config.currency }
  const example = { name: 'Red shoe', category: 3, keywords: [], condition: 'new', price }
  const items = unchecked<ItemRequest>('item').meta({
    description: 'Each is like the body of POST /v1/items.',
    examples: [[{ ...example, quantity: 5, sku: 'SHOE-42' }]],
  })
  return define({
    route: 'POST /v1/items/batch',
    summary: 'Put many items up for sale',
    description: aboutBatches,
    step: 'create',
    body: z.strictObject({ items }),
    replies: {
      200: {
        description: 'One result for each item, in their order',
        schema: z.object({ results: z.array(batchResult) }),
      },
    },
    problems: ['QUANTITY_LIMIT'],
    restricted: true,
    async run({ body, deadline, accountId: sellerId, context }) {
      const { valid, resultsOf } = checkEach(rules, body.items)
      const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
      const request = { context, sellerId, ...limits, items: valid.map(newItemMessage) }
      const reply =
        valid.length > 0 ? await groups.products.createItems(request, { deadline }) : undefined
      const existing = new Set(reply?.existing)
      const results: BatchResult[] = resultsOf(reply?.refused ?? [], (place) => ({
        status: existing.has(place) ? 'existing' : 'created',
        id: reply?.ids[place] ?? '',
      }))
      return { body: { results }, replayed: reply?.replayed ?? false }
    },
  })
})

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

export const editItems = define.perServer(({ groups, config }) => {
  const rules = batchEdit(config)
  return define({
    route: 'POST /v1/items/edits',
    summary: 'Edit many items',
    description: aboutEdits,
    step: 'edit',
    body: z.strictObject({ edits }),
    replies: {
      200: {
        description: 'One result for each edit, in their order',
        schema: z.object({ results: z.array(editResult) }),
      },
    },
    problems: ['QUANTITY_LIMIT'],
    restricted: true,
    async run({ body, deadline, accountId: sellerId, context }) {
      const { valid, resultsOf } = checkEach(rules, body.edits)
      const request = {
        context,
        sellerId,
        nameMax: config.itemLimits.itemNameMax,
        picturesMaxBytes: config.picturesMaxBytes,
        edits: valid.map(({ id, ifPrice, ...edit }) => ({
          ...editMessage(id, edit),
          ...(ifPrice && { ifPrice }),
        })),
      }
      const reply =
        valid.length > 0 ? await groups.products.editItems(request, { deadline }) : undefined
      const results: EditResult[] = resultsOf(reply?.refused ?? [], () => ({ status: 'edited' }))
      return { body: { results }, replayed: reply?.replayed ?? false }
    },
  })
})

const aboutRemoval = `Buyers no longer find them, and their SKUs are free again. Their sales stay, \
and purchases that are under way go on. Ids that are not among your items are left out.`

const ids = unchecked<string>('id')
  .pipe(z.array(field.itemId))
  .meta({ examples: [['3-1042']] })

const removed = fromZero.meta({ examples: [1] })

export const removeItems = define({
  route: 'POST /v1/items/removals',
  summary: 'Remove items for good',
  description: aboutRemoval,
  step: 'remove',
  body: z.strictObject({ ids }),
  replies: { 200: { description: 'How many were removed', schema: z.object({ removed }) } },
  problems: ['STILL_IN_STORES'],
  async run({ body, deadline, accountId: sellerId, context }, { groups }) {
    const request = { context, sellerId, itemIds: body.ids }
    const { removed, replayed } = await groups.products.removeItems(request, { deadline })
    return { body: { removed }, replayed }
  },
})
