/** The methods of a seller's client that put up, show, edit and remove items. */
import type { ItemLimits } from '../../common/listings.ts'
import { stripBase64 } from '../../common/metadata/strip.ts'
import type { Money } from '../../common/money.ts'
import type { QueryOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { HolidayBody, ItemBody, PageBody } from '../../roles/api/bodies.ts'
import type { ApiAnswer, ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type { BatchResult, CatalogueItem, EditResult } from './bodies.ts'
import type { BatchEdit, ItemEdit, ItemRequest } from './item-requests.ts'
import type * as batches from '../operations/batches.ts'
import type * as catalogue from '../operations/catalogue.ts'
import type * as edits from '../operations/edits.ts'
import type * as holiday from '../operations/holiday.ts'
import type * as items from '../operations/items.ts'

/**
 * `ifMatch`: the ETag of the version to change. VERSION_MISMATCH if the item has changed since.
 */
export type EditOptions = WriteOptions & { readonly ifMatch?: string | undefined }

/** An item and the ETag of its version. */
export type ItemVersion = { readonly item: ItemBody; readonly etag: string }

export type ItemsQuery = QueryOf<typeof items.listItems>

async function versioned(asking: Promise<ApiAnswer<ItemBody>>): Promise<ItemVersion> {
  const { body, headers } = await asking
  return { item: body, etag: headers.etag ?? '' }
}

/** The options of each edit of an item. */
function editOf({ idempotencyKey, ifMatch }: EditOptions = {}) {
  const condition = ifMatch !== undefined && { headers: { 'if-match': ifMatch } }
  return { idempotencyKey, ...condition }
}

const uploadOf = (base64: string) => ({ base64: stripBase64(base64) })

export function itemMethods(api: ApiClient) {
  const { call, request } = typedCalls<
    typeof items | typeof edits | typeof catalogue | typeof batches | typeof holiday
  >(api)
  const editItem = (itemId: string, edit: ItemEdit, options?: EditOptions): Promise<ItemVersion> =>
    versioned(request('PATCH /v1/items/{id}', itemId, edit, editOf(options)))
  return {
    createItem: (item: ItemRequest, options?: WriteOptions): Promise<ItemVersion> =>
      versioned(request('POST /v1/items', item, options)),
    /** One result for each item. See batchLimits for how many. */
    createItems: async (
      items: readonly ItemRequest[],
      options?: WriteOptions,
    ): Promise<BatchResult[]> => (await call('POST /v1/items/batch', { items }, options)).results,
    /** ITEM_NOT_FOUND also for an item of another seller. */
    getItem: (itemId: string): Promise<ItemVersion> =>
      versioned(request('GET /v1/items/{id}', itemId)),
    /** Newest first, unless `sort` says otherwise. */
    listItems: (query?: ItemsQuery): Promise<PageBody<ItemBody>> => call('GET /v1/items', query),
    /** The first page of all items in full, oldest first. */
    listCatalogue: (): Promise<PageBody<CatalogueItem>> => call('GET /v1/catalogue'),
    itemLimits: (): Promise<ItemLimits> => call('GET /v1/item-limits'),
    /** ID_TAKEN for the SKU of another item. */
    editItem,
    /** One result for each edit. See batchLimits for how many. */
    editItems: async (edits: readonly BatchEdit[], options?: WriteOptions): Promise<EditResult[]> =>
      (await call('POST /v1/items/edits', { edits }, options)).results,
    changePrice: (itemId: string, price: Money, options?: EditOptions): Promise<ItemVersion> =>
      editItem(itemId, { price }, options),
    /** TOO_FEW_UNITS or QUANTITY_LIMIT when there would be less than 0 or more than 10^6 units. */
    changeUnits: (itemId: string, change: number, options?: EditOptions): Promise<ItemVersion> =>
      versioned(request('POST /v1/items/{id}/units', itemId, { change }, editOf(options))),
    /**
     * Replaces the first picture. `base64`: the file, which is sent without its metadata.
     * Undefined: the item has none from now on.
     */
    setPicture(
      itemId: string,
      base64: string | undefined,
      options?: EditOptions,
    ): Promise<ItemVersion> {
      const edit = editOf(options)
      return base64 === undefined
        ? versioned(request('DELETE /v1/items/{id}/picture', itemId, undefined, edit))
        : versioned(request('PUT /v1/items/{id}/picture', itemId, uploadOf(base64), edit))
    },
    /** Sends it without its metadata. QUANTITY_LIMIT if it has eight, or the seller has no room. */
    addPicture: (itemId: string, base64: string, options?: EditOptions): Promise<ItemVersion> =>
      versioned(request('POST /v1/items/{id}/pictures', itemId, uploadOf(base64), editOf(options))),
    /** Resolves with how many of them the seller had. See batchLimits for how many. */
    removeItems: async (itemIds: readonly string[], options?: WriteOptions): Promise<number> =>
      (await call('POST /v1/items/removals', { ids: itemIds }, options)).removed,
    /** Null: your shop is open. */
    holiday: async (): Promise<HolidayBody | null> => (await call('GET /v1/holiday')).holiday,
    /** Takes all your items off sale, or changes the note to buyers. */
    startHoliday: async (note: string, options?: WriteOptions): Promise<HolidayBody | null> =>
      (await call('PUT /v1/holiday', { note }, options)).holiday,
    async endHoliday(options?: WriteOptions): Promise<void> {
      await call('DELETE /v1/holiday', undefined, options)
    },
  }
}
