/** The methods of a seller's client that are about stores. Most can throw STORE_NOT_FOUND. */
import type {
  OrderEnding,
  ReceiptBody,
  StockBody,
  StoreBody,
  StoreOrderBody,
} from '../../common/stores.ts'
import type { BodyOf, QueryOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/stores.ts'
import type { StoreKeyBody, StoreSettings } from './store-bodies.ts'

/** A number that is left out stays as it is. */
export type StockRequest = BodyOf<typeof operations.setStock>

type StockQuery = QueryOf<typeof operations.listStock>
type OrdersQuery = QueryOf<typeof operations.listStoreOrders>

export function storeMethods(api: ApiClient) {
  const { call, request } = typedCalls<typeof operations>(api)
  return {
    openStore: (body: StoreSettings, options?: WriteOptions): Promise<StoreKeyBody> =>
      call('POST /v1/stores', body, options),
    changeStore: (
      id: number,
      body: BodyOf<typeof operations.changeStore>,
      options?: WriteOptions,
    ): Promise<void> => call('PATCH /v1/stores/{id}', id, body, options),
    replaceStoreKey: (id: number, options?: WriteOptions): Promise<StoreKeyBody> =>
      call('POST /v1/stores/{id}/key', id, undefined, options),
    /** ITEM_NOT_FOUND, TOO_FEW_UNITS. */
    setStock: (id: number, body: StockRequest, options?: WriteOptions): Promise<StockBody> =>
      call('POST /v1/stores/{id}/stock', id, body, options),
    /** Only an order of the warehouse, or a restored one, can be `delivered`. ORDER_NOT_FOUND. */
    /** `isRequested`: it is cancelled when the till that has accepted it agrees. */
    async endOrder(
      id: number,
      state: OrderEnding,
      {
        force,
        restock,
        ...options
      }: WriteOptions & { readonly force?: boolean; readonly restock?: boolean | undefined } = {},
    ): Promise<{ readonly isRequested: boolean }> {
      const body = { state, ...(force && { force }), ...(restock === false && { restock }) }
      const { status } = await request('PATCH /v1/store-orders/{id}', id, body, options)
      return { isRequested: status === 202 }
    },
    listStores: async (): Promise<readonly StoreBody[]> => (await call('GET /v1/stores')).items,
    listStock: (query?: StockQuery): Promise<PageBody<StockBody>> => call('GET /v1/stock', query),
    listStoreOrders: (query?: OrdersQuery): Promise<PageBody<StoreOrderBody>> =>
      call('GET /v1/store-orders', query),
    listReceipts: (id: number, query?: PageQuery): Promise<PageBody<ReceiptBody>> =>
      call('GET /v1/stores/{id}/receipts', id, query),
  }
}
