/** The methods of a seller's client that are about stores. Most can throw STORE_NOT_FOUND. */
import type { ReceiptBody, StockBody, StoreBody, StoreOrderBody } from '../../common/stores.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import { type ApiClient, type ApiRequest, pathWithQuery } from '../../roles/api/http-client.ts'
import type { StoreKeyBody, StoreSettings } from './store-bodies.ts'

/** A number that is left out stays as it is. */
export type StockRequest = {
  readonly itemId: string
  readonly own?: number | undefined
  readonly online?: number | undefined
}

export type StoresClient = ReturnType<typeof createStoresClient>

export function createStoresClient(api: ApiClient) {
  const call = async <Body>(request: ApiRequest) => (await api.request<Body>(request)).body
  const list = <Entry>(path: string, query: Parameters<typeof pathWithQuery>[1]) =>
    call<PageBody<Entry>>({ method: 'get', path: pathWithQuery(path, query) })
  return {
    openStore: (body: StoreSettings, write?: WriteOptions) =>
      call<StoreKeyBody>({ method: 'post', path: '/v1/stores', body, ...write }),
    changeStore: (id: number, body: Partial<StoreSettings>, write?: WriteOptions) =>
      call<void>({ method: 'patch', path: `/v1/stores/${id}`, body, ...write }),
    replaceStoreKey: (id: number, write?: WriteOptions) =>
      call<StoreKeyBody>({ method: 'post', path: `/v1/stores/${id}/key`, ...write }),
    /** ITEM_NOT_FOUND, TOO_FEW_UNITS. */
    setStock: (id: number, body: StockRequest, write?: WriteOptions) =>
      call<StockBody>({ method: 'post', path: `/v1/stores/${id}/stock`, body, ...write }),
    /** Only an order of the warehouse can be `delivered`. ORDER_NOT_FOUND. */
    endOrder: (orderId: number, state: 'delivered' | 'cancelled', write?: WriteOptions) =>
      call<void>({
        method: 'patch',
        path: `/v1/store-orders/${orderId}`,
        body: { state },
        ...write,
      }),
    listStores: async () => (await list<StoreBody>('/v1/stores', {})).items,
    listStock: (query: PageQuery & { readonly item?: string | undefined } = {}) =>
      list<StockBody>('/v1/stock', query),
    listStoreOrders: (query: PageQuery & { readonly show?: 'all' | 'open' } = {}) =>
      list<StoreOrderBody>('/v1/store-orders', query),
    listReceipts: (id: number, query: PageQuery = {}) =>
      list<ReceiptBody>(`/v1/stores/${id}/receipts`, query),
  }
}
