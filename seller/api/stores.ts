/** The methods of a seller's client that are about stores. Most can throw STORE_NOT_FOUND. */
import type {
  OrderEnding,
  ReceiptBody,
  StockBody,
  StoreBody,
  StoreOrderBody,
} from '../../common/stores.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type { StoreKeyBody, StoreSettings } from './store-bodies.ts'

/** A number that is left out stays as it is. */
export type StockRequest = {
  readonly itemId: string
  readonly own?: number | undefined
  readonly online?: number | undefined
}

type StockQuery = PageQuery & { readonly item?: string | undefined }
type OrdersQuery = PageQuery & { readonly show?: 'all' | 'open' }

export function storeMethods(api: ApiClient) {
  return {
    openStore: (body: StoreSettings, options?: WriteOptions): Promise<StoreKeyBody> =>
      api.call({ method: 'post', path: '/v1/stores', body, ...options }),
    changeStore: (
      id: number,
      body: Partial<StoreSettings>,
      options?: WriteOptions,
    ): Promise<void> => api.call({ method: 'patch', path: `/v1/stores/${id}`, body, ...options }),
    replaceStoreKey: (id: number, options?: WriteOptions): Promise<StoreKeyBody> =>
      api.call({ method: 'post', path: `/v1/stores/${id}/key`, ...options }),
    /** ITEM_NOT_FOUND, TOO_FEW_UNITS. */
    setStock: (id: number, body: StockRequest, options?: WriteOptions): Promise<StockBody> =>
      api.call({ method: 'post', path: `/v1/stores/${id}/stock`, body, ...options }),
    /** Only an order of the warehouse, or a restored one, can be `delivered`. ORDER_NOT_FOUND. */
    endOrder(orderId: number, state: OrderEnding, options?: WriteOptions): Promise<void> {
      const path = `/v1/store-orders/${orderId}`
      return api.call({ method: 'patch', path, body: { state }, ...options })
    },
    listStores: async (): Promise<readonly StoreBody[]> =>
      (await api.get<PageBody<StoreBody>>('/v1/stores')).items,
    listStock: (query?: StockQuery): Promise<PageBody<StockBody>> => api.get('/v1/stock', query),
    listStoreOrders: (query?: OrdersQuery): Promise<PageBody<StoreOrderBody>> =>
      api.get('/v1/store-orders', query),
    listReceipts: (id: number, query?: PageQuery): Promise<PageBody<ReceiptBody>> =>
      api.get(`/v1/stores/${id}/receipts`, query),
  }
}
