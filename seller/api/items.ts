/** The methods of a seller's client that put up, show, edit and remove items. */
import type { ItemLimits } from '../../common/listings.ts'
import type { Money } from '../../common/money.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import { batchLimits } from '../../roles/api/batch-limits.ts'
import type { ItemBody, PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient, ApiRequest } from '../../roles/api/http-client.ts'
import type { BatchResult, CatalogueItem, EditResult } from './bodies.ts'
import type { BatchEdit, ItemEdit, ItemRequest } from './item-requests.ts'

/**
 * `ifMatch`: the ETag of the version to change. VERSION_MISMATCH if the item has changed since.
 */
export type EditOptions = WriteOptions & { readonly ifMatch?: string | undefined }

/** An item and the ETag of its version. */
export type ItemVersion = { readonly item: ItemBody; readonly etag: string }

type ItemsQuery = PageQuery & { readonly availability?: 'all' | 'onSale' | 'soldOut' }

const itemPath = (itemId: string): string => `/v1/items/${encodeURIComponent(itemId)}`

export function itemMethods(api: ApiClient) {
  const versioned = async (
    request: ApiRequest,
    { idempotencyKey, ifMatch }: EditOptions = {},
  ): Promise<ItemVersion> => {
    const condition = ifMatch !== undefined && { headers: { 'if-match': ifMatch } }
    const answer = await api.request<ItemBody>({ idempotencyKey, ...request, ...condition })
    return { item: answer.body, etag: answer.headers.etag ?? '' }
  }
  return {
    createItem: (item: ItemRequest, options?: WriteOptions): Promise<ItemVersion> =>
      versioned({ method: 'post', path: '/v1/items', body: item, ...options }),
    /** One result for each item. See batchLimits for how many. */
    async createItems(
      items: readonly ItemRequest[],
      options?: WriteOptions,
    ): Promise<BatchResult[]> {
      const request = { method: 'post', path: batchLimits.path, body: { items } } as const
      return (await api.call<{ results: BatchResult[] }>({ ...request, ...options })).results
    },
    /** ITEM_NOT_FOUND also for an item of another seller. */
    getItem: async (itemId: string): Promise<ItemVersion> =>
      versioned({ method: 'get', path: itemPath(itemId) }),
    /** Newest first. */
    listItems: (query?: ItemsQuery): Promise<PageBody<ItemBody>> => api.get('/v1/items', query),
    /** The first page of all items in full, oldest first. */
    listCatalogue: (): Promise<PageBody<CatalogueItem>> => api.get('/v1/catalogue'),
    itemLimits: (): Promise<ItemLimits> => api.get('/v1/item-limits'),
    /** ID_TAKEN for the SKU of another item. */
    editItem: async (itemId: string, edit: ItemEdit, options?: EditOptions): Promise<ItemVersion> =>
      versioned({ method: 'patch', path: itemPath(itemId), body: edit }, options),
    /** One result for each edit. See batchLimits for how many. */
    async editItems(edits: readonly BatchEdit[], options?: WriteOptions): Promise<EditResult[]> {
      const request = { method: 'post', path: batchLimits.editsPath, body: { edits } } as const
      return (await api.call<{ results: EditResult[] }>({ ...request, ...options })).results
    },
    changePrice: async (
      itemId: string,
      price: Money,
      options?: EditOptions,
    ): Promise<ItemVersion> =>
      versioned({ method: 'patch', path: itemPath(itemId), body: { price } }, options),
    /** TOO_FEW_UNITS or QUANTITY_LIMIT when there would be less than 0 or more than 10^6 units. */
    async changeUnits(itemId: string, change: number, options?: EditOptions): Promise<ItemVersion> {
      const path = `${itemPath(itemId)}/units`
      return await versioned({ method: 'post', path, body: { change } }, options)
    },
    /** Replaces the first picture. `base64`: the file. Undefined: the item has none from now on. */
    async setPicture(
      itemId: string,
      base64: string | undefined,
      options?: EditOptions,
    ): Promise<ItemVersion> {
      const path = `${itemPath(itemId)}/picture`
      if (base64 === undefined) return await versioned({ method: 'delete', path }, options)
      return await versioned({ method: 'put', path, body: { base64 } }, options)
    },
    /** QUANTITY_LIMIT if it has eight already, or the seller has no room. */
    async addPicture(itemId: string, base64: string, options?: EditOptions): Promise<ItemVersion> {
      const path = `${itemPath(itemId)}/pictures`
      return await versioned({ method: 'post', path, body: { base64 } }, options)
    },
    /** Resolves with how many of them the seller had. See batchLimits for how many. */
    async removeItems(itemIds: readonly string[], options?: WriteOptions): Promise<number> {
      const request = { path: batchLimits.removalPath, body: { ids: itemIds }, ...options }
      return (await api.call<{ removed: number }>({ method: 'post', ...request })).removed
    },
  }
}
