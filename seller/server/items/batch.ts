/** Handles the operations that put up, edit or remove many items with one command. */
import type { z } from 'zod'
import type { FieldProblem } from '../../../common/errors.ts'
import type { Refused__Output } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { givenFields, parse } from '../../../platform/http/route.ts'
import { beginWrite } from '../../../roles/server/writes.ts'
import type { BatchResult, EditResult } from '../../api/bodies.ts'
import { batchEdit, itemRequest } from '../../api/item-requests.ts'
import * as operations from '../../operations/batches.ts'
import type { SellerOptions } from '../options.ts'
import { editMessage, newItemMessage } from './messages.ts'

/** How many problems of one entry the answer names. */
const PROBLEMS_MAX = 10

export function addBatches(api: Api, options: SellerOptions): void {
  addCreation(api, options)
  addEditing(api, options)
  addRemoval(api, options)
}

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
  api.operation(operations.createItems(config.currency), async (call) => {
    const { body, deadline } = call
    const { accountId: sellerId, context } = await beginWrite(call, options, 'create')
    const { valid, resultsOf } = checkEach(rules, body.items)
    const limits = { itemsMax: config.itemsMax, nameMax: config.itemLimits.itemNameMax }
    const items = valid.map(newItemMessage)
    const request = { context, sellerId, ...limits, items }
    const reply =
      items.length > 0 ? await groups.products.createItems(request, { deadline }) : undefined
    const existing = new Set(reply?.existing)
    const results: BatchResult[] = resultsOf(reply?.refused ?? [], (place) => ({
      status: existing.has(place) ? 'existing' : 'created',
      id: reply?.ids[place] ?? '',
    }))
    return { body: { results }, replayed: reply?.replayed ?? false }
  })
}

function addEditing(api: Api, options: SellerOptions): void {
  const { groups, config } = options
  const rules = batchEdit(config)
  api.operation(operations.editItems, async (call) => {
    const { body, deadline } = call
    const { accountId: sellerId, context } = await beginWrite(call, options, 'edit')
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
  })
}

function addRemoval(api: Api, options: SellerOptions): void {
  const { groups } = options
  api.operation(operations.removeItems, async (call) => {
    const { body, deadline } = call
    const { accountId: sellerId, context } = await beginWrite(call, options, 'remove')
    const request = { context, sellerId, itemIds: body.ids }
    const { removed, replayed } = await groups.products.removeItems(request, { deadline })
    return { body: { removed }, replayed }
  })
}
