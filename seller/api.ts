/**
 * The HTTP client for sellers, with one method for each operation. When a server fails, it uses
 * another one. Methods throw ApiProblem, whose `code` is one of common/errors.ts.
 */
import type { ItemLimits } from '../common/listings.ts'
import type { Money } from '../common/money.ts'
import {
  type AccountClient,
  createAccountClient,
  type WriteOptions,
} from '../roles/api/account-client.ts'
import { batchLimits } from '../roles/api/batch-limits.ts'
import type {
  CategoryBody,
  ItemBody,
  PageBody,
  PageQuery,
  RatingBody,
  RefundBody,
} from '../roles/api/bodies.ts'
import {
  type ApiAnswer,
  type ClientOptions,
  createApiClient,
  pathWithQuery,
} from '../roles/api/http-client.ts'
import type { BatchResult, CatalogueItem, EditResult, SaleBody, SellerBody } from './api/bodies.ts'
import type { ChangePageBody } from './api/change-bodies.ts'
import type { BatchEdit, ItemEdit, ItemRequest } from './api/item-requests.ts'
import { createStoresClient, type StoresClient } from './api/stores.ts'

export type { CatalogueItem, SaleBody, SellerBody } from './api/bodies.ts'
export type { BatchEdit, ItemEdit, ItemRequest } from './api/item-requests.ts'

/**
 * `ifMatch`: the ETag of the version to change. VERSION_MISMATCH if the item has changed since.
 */
export type EditOptions = WriteOptions & { readonly ifMatch?: string | undefined }

/** An item and the ETag of its version. */
export type ItemVersion = { readonly item: ItemBody; readonly etag: string }

/** `wait`: up to two seconds, if there is nothing new. */
export type ChangesQuery = {
  readonly cursor?: string | undefined
  readonly limit?: number
  readonly wait?: boolean
}

/** `restock`: the units go back on sale. */
export type RefundRequest = { readonly quantity: number; readonly restock?: boolean }

export type SellerClient = AccountClient<SellerBody> & StoresClient & ItemsClient

type ItemsClient = {
  rating(): Promise<RatingBody>
  /** Those that have a name. */
  categories(): Promise<readonly CategoryBody[]>
  itemLimits(): Promise<ItemLimits>
  createItem(item: ItemRequest, options?: WriteOptions): Promise<ItemVersion>
  /** One result for each item. See batchLimits for how many. */
  createItems(items: readonly ItemRequest[], options?: WriteOptions): Promise<BatchResult[]>
  /** Newest first. */
  listItems(
    query?: PageQuery & { readonly availability?: 'all' | 'onSale' | 'soldOut' },
  ): Promise<PageBody<ItemBody>>
  /** The first page of all items in full, oldest first. */
  listCatalogue(): Promise<PageBody<CatalogueItem>>
  /** ITEM_NOT_FOUND also for an item of another seller. */
  getItem(itemId: string): Promise<ItemVersion>
  /** ID_TAKEN for the SKU of another item. */
  editItem(itemId: string, edit: ItemEdit, options?: EditOptions): Promise<ItemVersion>
  /** One result for each edit. See batchLimits for how many. */
  editItems(edits: readonly BatchEdit[], options?: WriteOptions): Promise<EditResult[]>
  changePrice(itemId: string, price: Money, options?: EditOptions): Promise<ItemVersion>
  /** TOO_FEW_UNITS or QUANTITY_LIMIT when there would be less than 0 or more than 10^6 units. */
  changeUnits(itemId: string, change: number, options?: EditOptions): Promise<ItemVersion>
  /** Replaces the first picture. `base64`: the file. Undefined: the item has none from now on. */
  setPicture(
    itemId: string,
    base64: string | undefined,
    options?: EditOptions,
  ): Promise<ItemVersion>
  /** QUANTITY_LIMIT if it has eight already, or the seller has no room. */
  addPicture(itemId: string, base64: string, options?: EditOptions): Promise<ItemVersion>
  /** Resolves with how many of them the seller had. See batchLimits for how many. */
  removeItems(itemIds: readonly string[], options?: WriteOptions): Promise<number>
  /** Newest first. */
  listSales(query?: PageQuery): Promise<PageBody<SaleBody>>
  /** Returns once it has begun: see followRefund(). SALE_NOT_FOUND, NOT_REFUNDABLE. */
  refund(saleId: string, what: RefundRequest, options?: WriteOptions): Promise<RefundBody>
  /** REFUND_NOT_FOUND */
  getRefund(refundId: string): Promise<RefundBody>
  /** Without a cursor, the present state first. CURSOR_EXPIRED: begin again without one. */
  listChanges(query?: ChangesQuery): Promise<ChangePageBody>
}

export function createSellerClient(options: ClientOptions): SellerClient {
  const api = createApiClient(options)
  const pathOf = (itemId: string): string => `/v1/items/${encodeURIComponent(itemId)}`
  const get = async <Body>(path: string): Promise<Body> =>
    (await api.request<Body>({ method: 'get', path })).body
  const editItem = async (itemId: string, body: ItemEdit, edit?: EditOptions) =>
    itemVersion(
      await api.request<ItemBody>({
        method: 'patch',
        path: pathOf(itemId),
        body,
        ...conditions(edit),
      }),
    )
  return Object.assign(createAccountClient<SellerBody>(api), createStoresClient(api), {
    async rating() {
      return (await api.request<RatingBody>({ method: 'get', path: '/v1/me/rating' })).body
    },
    categories: async () => (await get<PageBody<CategoryBody>>('/v1/categories')).items,
    itemLimits: () => get<ItemLimits>('/v1/item-limits'),
    listCatalogue: () => get<PageBody<CatalogueItem>>('/v1/catalogue'),
    async createItem(body: ItemRequest, write?: WriteOptions) {
      const path = '/v1/items'
      return itemVersion(await api.request<ItemBody>({ method: 'post', path, body, ...write }))
    },
    async createItems(items: readonly ItemRequest[], write?: WriteOptions) {
      const request = { method: 'post', path: batchLimits.path, body: { items }, ...write } as const
      return (await api.request<{ results: BatchResult[] }>(request)).body.results
    },
    async listItems(query: PageQuery & { readonly availability?: string } = {}) {
      const path = pathWithQuery('/v1/items', query)
      return (await api.request<PageBody<ItemBody>>({ method: 'get', path })).body
    },
    async getItem(itemId: string) {
      return itemVersion(await api.request<ItemBody>({ method: 'get', path: pathOf(itemId) }))
    },
    editItem,
    async editItems(edits: readonly BatchEdit[], write?: WriteOptions) {
      const request = { method: 'post', path: batchLimits.editsPath, body: { edits } } as const
      return (await api.request<{ results: EditResult[] }>({ ...request, ...write })).body.results
    },
    changePrice: (itemId: string, price: Money, edit?: EditOptions) =>
      editItem(itemId, { price }, edit),
    async changeUnits(itemId: string, change: number, edit?: EditOptions) {
      const path = `${pathOf(itemId)}/units`
      const body = { change }
      return itemVersion(
        await api.request<ItemBody>({ method: 'post', path, body, ...conditions(edit) }),
      )
    },
    async setPicture(itemId: string, base64: string | undefined, edit?: EditOptions) {
      const path = `${pathOf(itemId)}/picture`
      const what =
        base64 === undefined
          ? ({ method: 'delete' } as const)
          : ({ method: 'put', body: { base64 } } as const)
      return itemVersion(await api.request<ItemBody>({ ...what, path, ...conditions(edit) }))
    },
    async addPicture(itemId: string, base64: string, edit?: EditOptions) {
      const request = {
        method: 'post',
        path: `${pathOf(itemId)}/pictures`,
        body: { base64 },
      } as const
      return itemVersion(await api.request<ItemBody>({ ...request, ...conditions(edit) }))
    },
    async removeItems(ids: readonly string[], write?: WriteOptions) {
      const request = { method: 'post', path: batchLimits.removalPath, body: { ids } } as const
      return (await api.request<{ removed: number }>({ ...request, ...write })).body.removed
    },
    async listChanges({ wait = false, ...query }: ChangesQuery = {}) {
      const path = pathWithQuery('/v1/changes', { ...query, wait: String(wait) })
      return (await api.request<ChangePageBody>({ method: 'get', path, isPatient: wait })).body
    },
    async refund(saleId: string, body: RefundRequest, write?: WriteOptions) {
      const path = `/v1/sales/${encodeURIComponent(saleId)}/refunds`
      return (await api.request<RefundBody>({ method: 'post', path, body, ...write })).body
    },
    async getRefund(refundId: string) {
      const path = `/v1/refunds/${encodeURIComponent(refundId)}`
      return (await api.request<RefundBody>({ method: 'get', path })).body
    },
    async listSales(query: PageQuery = {}) {
      const path = pathWithQuery('/v1/sales', query)
      return (await api.request<PageBody<SaleBody>>({ method: 'get', path })).body
    },
  })
}

function conditions({ idempotencyKey, ifMatch }: EditOptions = {}) {
  return { idempotencyKey, ...(ifMatch === undefined ? {} : { headers: { 'if-match': ifMatch } }) }
}

function itemVersion({ body, headers }: ApiAnswer<ItemBody>): ItemVersion {
  return { item: body, etag: headers.etag ?? '' }
}
