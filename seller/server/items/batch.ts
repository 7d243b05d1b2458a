/** The REST operations that put up, edit or remove many items with one command. */
import { z } from 'zod'
import type { FieldProblem } from '../../../common/errors.ts'
import { fitsVersion9, type Refused__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { givenFields, parse } from '../../../platform/http/route.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import { fromZero } from '../../../roles/api/bodies.ts'
import * as field from '../../../roles/api/fields.ts'
import { beginWrite } from '../../../roles/server/writes.ts'
import { type BatchResult, batchResult, type EditResult, editResult } from '../../api/bodies.ts'
import { itemEdit, itemRequest } from '../../api/item-requests.ts'
import type { SellerOptions } from '../options.ts'
import { editMessage, newItemMessage } from './messages.ts'

/** How many problems of one entry the answer names. */
const PROBLEMS_MAX = 10

const sizeLimit = `${batchLimits.items} items in at most ${batchLimits.bytes / 1024} KiB`

const aboutBatches = `Takes up to ${sizeLimit}. Invalid items are left out, and the others are put up.

An item is left out as \`existing\` if you have one with its \`sku\`, or one with its \`handle\` and \
\`options\`. That item stays as it is. So you can repeat a batch at any time. The \
listings that a batch adds to may have 1,000 items together.`

const aboutEdits = `Edits up to ${sizeLimit}. Invalid edits are left out, and the others take effect \
together. With the other variants of their listings, they may concern 1,000 items. An edit of \
nothing but price, count, condition, SKU or barcode concerns no other variant.`

export function addBatches(api: Api, options: SellerOptions): void {
  addCreation(api, options)
  addEditing(api, options)
  addRemoval(api, options)
}

/** Checking 500 entries takes time, so it is done only for a seller who is logged in. */
const unchecked = (entry: string) =>
  z
    .array(z.unknown(), { error: 'must be a list' })
    .min(1, { error: `must have an ${entry}` })
    .max(batchLimits.items, { error: `must have at most ${batchLimits.items} ${entry}s` })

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

function addCreation(api: Api, options: SellerOptions): void {
  const { groups, config } = options
  const rules = itemRequest(config)
  const price = { amount: 1999, currency: config.currency }
  const example = { name: 'Red shoe', category: 3, keywords: [], condition: 'new', price }
  const items = unchecked('item').meta({
    description: 'Each is like the body of POST /v1/items.',
    examples: [[{ ...example, quantity: 5, sku: 'SHOE-42' }]],
  })
  api.operation(
    {
      method: 'post',
      path: batchLimits.path,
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
    },
    async (call) => {
      const { body, deadline } = call
      const { accountId: sellerId, context } = await beginWrite(call, options, 'create')
      const { valid, resultsOf } = checkEach(rules, body.items)
      const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
      const items = valid.map(newItemMessage)
      const create = items.every(fitsVersion9) ? 'createItems' : 'createDetailedItems'
      const request = { context, sellerId, ...limits, items }
      const reply =
        items.length > 0 ? await groups.products[create](request, { deadline }) : undefined
      const existing = new Set(reply?.existing)
      const results: BatchResult[] = resultsOf(reply?.refused ?? [], (place) => ({
        status: existing.has(place) ? 'existing' : 'created',
        id: reply?.ids[place] ?? '',
      }))
      return { body: { results }, replayed: reply?.replayed ?? false }
    },
  )
}

function addEditing(api: Api, options: SellerOptions): void {
  const { groups, config } = options
  const rules = itemEdit(config).extend({ id: field.itemId })
  const edits = unchecked('edit').meta({
    description: 'Each is like the body of PATCH /v1/items/{id}, with the `id` of the item.',
    examples: [[{ id: '3-1042', name: 'Red running shoe' }]],
  })
  api.operation(
    {
      method: 'post',
      path: batchLimits.editsPath,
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
    },
    async (call) => {
      const { body, deadline } = call
      const { accountId: sellerId, context } = await beginWrite(call, options, 'edit')
      const { valid, resultsOf } = checkEach(rules, body.edits)
      const request = {
        context,
        sellerId,
        nameMax: config.itemLimits.itemNameMax,
        picturesMaxBytes: config.picturesMaxBytes,
        edits: valid.map(({ id, ...edit }) => editMessage(id, edit)),
      }
      const reply =
        valid.length > 0 ? await groups.products.editItems(request, { deadline }) : undefined
      const results: EditResult[] = resultsOf(reply?.refused ?? [], () => ({ status: 'edited' }))
      return { body: { results }, replayed: reply?.replayed ?? false }
    },
  )
}

const aboutRemoval = `Buyers no longer find them, and their SKUs are free again. Their sales stay, \
and purchases that are under way go on. Ids that are not among your items are left out.`

function addRemoval(api: Api, options: SellerOptions): void {
  const { groups } = options
  const ids = unchecked('id')
    .pipe(z.array(field.itemId))
    .meta({ examples: [['3-1042']] })
  const removed = fromZero.meta({ examples: [1] })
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
    async (call) => {
      const { body, deadline } = call
      const { accountId: sellerId, context } = await beginWrite(call, options, 'remove')
      const request = { context, sellerId, itemIds: body.ids }
      const { removed, replayed } = await groups.products.removeItems(request, { deadline })
      return { body: { removed }, replayed }
    },
  )
}
