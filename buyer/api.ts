/**
 * The HTTP client of the buyer servers, with a method for each operation. If a server fails, it
 * continues with another one. Methods throw ApiProblem, whose `code` is from common/errors.ts.
 */
import type { Card } from '../common/card.ts'
import { errorTable, isErrorCode } from '../common/errors.ts'
import { isOpen } from '../common/purchase-states.ts'
import {
  type AccountClient,
  createAccountClient,
  type WriteOptions,
} from '../roles/api/account-client.ts'
import { ApiProblem } from '../roles/api/api-problem.ts'
import { sleep } from '../roles/api/client-runtime.ts'
import type { CategoryBody, ItemBody, PageBody, PageQuery } from '../roles/api/bodies.ts'
import {
  type ApiClient,
  type ClientOptions,
  createApiClient,
  pathWithQuery,
} from '../roles/api/http-client.ts'
import type {
  BuyerBody,
  CartBody,
  FoundItemBody,
  PurchaseBody,
  SearchQuery,
  SellerRatingBody,
} from './api/bodies.ts'
import { LINE_WAIT_MAX_MS } from './purchase/timing.ts'

export type {
  BuyerBody,
  CartBody,
  CartLineBody,
  PurchaseBody,
  SearchQuery,
} from './api/bodies.ts'

/** After the line, servers answer a purchase within 10 s, whether it is settled or not. */
const PURCHASE_TIMEOUT_MS = 15_000
/** How long `buy` waits for a purchase that is not in the queue. Servers settle it within 30 s. */
const SETTLED_WITHIN_MS = 45_000
/** The server answers as soon as the purchase has ended. The pause is for one that doesn't. */
const WAIT = { prefer: 'wait=10' }
const POLL_MS = 300

/** The cart that the buyer has seen: any answer of the cart's operations. */
export type SeenCart = Pick<CartBody, 'version' | 'pricesVersion'>

/** `onQueued` is called if the purchase has to wait in the queue. */
type BuyOptions = WriteOptions & { readonly onQueued?: (purchase: PurchaseBody) => void }

export type BuyerClient = AccountClient<BuyerBody> & {
  search(
    query?: SearchQuery,
  ): Promise<PageBody<FoundItemBody> & { readonly partial?: true; readonly incomplete?: true }>
  /** Those that have a name. */
  categories(): Promise<readonly CategoryBody[]>
  /** What has sold most lately. */
  bestsellers(query?: PageQuery): Promise<readonly ItemBody[]>
  /** Up to three other items that most buyers have bought with these. */
  boughtTogether(itemIds: readonly string[]): Promise<readonly ItemBody[]>
  /** ITEM_NOT_FOUND */
  getItem(itemId: string): Promise<ItemBody>
  cart(): Promise<CartBody>
  /** OUT_OF_STOCK when the line would have more units than are for sale. */
  addToCart(itemId: string, quantity: number, options?: WriteOptions): Promise<CartBody>
  /** Without a quantity it removes the whole line. NOT_IN_CART. */
  removeFromCart(itemId: string, quantity?: number, options?: WriteOptions): Promise<CartBody>
  clearCart(options?: WriteOptions): Promise<CartBody>
  saveCart(options?: WriteOptions): Promise<CartBody>
  /** Accepts the current prices of the seen cart. CART_CHANGED when it has others now. */
  acceptPrices(seen: SeenCart, options?: WriteOptions): Promise<CartBody>
  /**
   * Buys the whole cart and waits for the outcome. PAYMENT_DECLINED, OUT_OF_STOCK, PRICE_CHANGED,
   * CART_EMPTY, CART_CHANGED (it is not the seen one any more), PURCHASE_REFUSED,
   * PURCHASE_ABANDONED. PURCHASE_IN_PROGRESS also during a review, which may take hours.
   */
  buy(seen: SeenCart, card: Card, options?: BuyOptions): Promise<PurchaseBody>
  /** Like `buy`, but returns as soon as the purchase has to wait in the queue or for a review. */
  startPurchase(seen: SeenCart, card: Card, options?: WriteOptions): Promise<PurchaseBody>
  /** Newest first. */
  listPurchases(query?: PageQuery): Promise<PageBody<PurchaseBody>>
  /** PURCHASE_NOT_FOUND */
  getPurchase(purchaseId: string): Promise<PurchaseBody>
  /** NOT_PURCHASED, ALREADY_VOTED, ITEM_NOT_FOUND. */
  giveFeedback(itemId: string, vote: 'up' | 'down', options?: WriteOptions): Promise<ItemBody>
  /** Null until the buyer has voted. NOT_PURCHASED. */
  ownVote(itemId: string): Promise<'up' | 'down' | null>
  /** ACCOUNT_NOT_FOUND */
  sellerRating(sellerId: number): Promise<SellerRatingBody>
}

export function createBuyerClient(options: ClientOptions): BuyerClient {
  const api = createApiClient(options)
  const get = async <Body>(path: string): Promise<Body> =>
    (await api.request<Body>({ method: 'get', path })).body
  const itemPath = (itemId: string): string => `/v1/items/${encodeURIComponent(itemId)}`
  const getPurchase = (id: string): Promise<PurchaseBody> =>
    get(`/v1/purchases/${encodeURIComponent(id)}`)
  return Object.assign(createAccountClient<BuyerBody>(api), cartOperations(api), {
    search: ({ keywords, ...query }: SearchQuery = {}) =>
      get<PageBody<FoundItemBody>>(pathWithQuery('/v1/items', { ...query, keyword: keywords })),
    categories: async () => (await get<PageBody<CategoryBody>>('/v1/categories')).items,
    bestsellers: async (query: PageQuery = {}) =>
      (await get<{ items: ItemBody[] }>(pathWithQuery('/v1/bestsellers', query))).items,
    boughtTogether: async (item: readonly string[]) =>
      (await get<{ items: ItemBody[] }>(pathWithQuery('/v1/bought-together', { item }))).items,
    getItem: (itemId: string) => get<ItemBody>(itemPath(itemId)),
    async buy(seen: SeenCart, card: Card, options?: BuyOptions) {
      const started = await startPurchase(api, seen, card, options)
      if (started.state === 'queued') options?.onQueued?.(started)
      return settledPurchase(api, started)
    },
    startPurchase: (seen: SeenCart, card: Card, write?: WriteOptions) =>
      startPurchase(api, seen, card, write),
    listPurchases: (query: PageQuery = {}) =>
      get<PageBody<PurchaseBody>>(pathWithQuery('/v1/purchases', query)),
    getPurchase,
    async giveFeedback(itemId: string, vote: 'up' | 'down', write?: WriteOptions) {
      const path = `${itemPath(itemId)}/feedback`
      return (await api.request<ItemBody>({ method: 'post', path, body: { vote }, ...write })).body
    },
    ownVote: async (itemId: string) =>
      (await get<{ vote: 'up' | 'down' | null }>(`${itemPath(itemId)}/feedback`)).vote,
    sellerRating: (sellerId: number) => get<SellerRatingBody>(`/v1/sellers/${sellerId}/rating`),
  })
}

function cartOperations(api: ApiClient) {
  const write = async (
    method: 'post' | 'delete',
    path: string,
    body: unknown,
    options: WriteOptions | undefined,
  ): Promise<CartBody> => (await api.request<CartBody>({ method, path, body, ...options })).body
  return {
    cart: async () => (await api.request<CartBody>({ method: 'get', path: '/v1/cart' })).body,
    addToCart: (itemId: string, quantity: number, options?: WriteOptions) =>
      write('post', '/v1/cart/items', { itemId, quantity }, options),
    removeFromCart(itemId: string, quantity?: number, options?: WriteOptions) {
      const path = `/v1/cart/items/${encodeURIComponent(itemId)}`
      return write('delete', pathWithQuery(path, { quantity }), undefined, options)
    },
    clearCart: (options?: WriteOptions) => write('delete', '/v1/cart', undefined, options),
    saveCart: (options?: WriteOptions) => write('post', '/v1/cart/save', undefined, options),
    acceptPrices: ({ pricesVersion }: SeenCart, options?: WriteOptions) =>
      write('post', '/v1/cart/prices', { pricesVersion }, options),
  }
}

async function startPurchase(
  api: ApiClient,
  { version: cartVersion }: SeenCart,
  card: Card,
  options: WriteOptions = {},
): Promise<PurchaseBody> {
  const answer = await api.request<PurchaseBody>({
    method: 'post',
    path: '/v1/purchases',
    body: { card, cartVersion },
    attemptTimeoutMs: PURCHASE_TIMEOUT_MS,
    lineMs: LINE_WAIT_MAX_MS,
    idempotencyKey: options.idempotencyKey,
  })
  return answer.body
}

/** Polls a purchase until it is settled. If it fails, throws the problem that says why. */
async function settledPurchase(api: ApiClient, started: PurchaseBody): Promise<PurchaseBody> {
  const { id: purchaseId } = started
  const path = `/v1/purchases/${purchaseId}`
  const request = { path, headers: WAIT, attemptTimeoutMs: PURCHASE_TIMEOUT_MS, isPatient: true }
  let giveUpAtMs = Date.now() + SETTLED_WITHIN_MS
  let purchase = started
  while (isOpen(purchase.state)) {
    if (purchase.state === 'review') {
      const detail =
        `We have to check purchase ${purchaseId} first. Its items are set aside for you, ` +
        'and you pay only if it goes through.'
      throw new ApiProblem(409, { code: 'PURCHASE_IN_PROGRESS', detail, purchaseId })
    }
    if (purchase.state === 'queued') giveUpAtMs = Date.now() + SETTLED_WITHIN_MS
    if (Date.now() >= giveUpAtMs) {
      const detail = `Purchase ${purchaseId} is still ${purchase.state}. Look it up again later.`
      throw new ApiProblem(504, { code: 'DEADLINE_EXCEEDED', detail, purchaseId })
    }
    if (purchase !== started) await sleep(POLL_MS)
    purchase = (await api.request<PurchaseBody>({ method: 'get', ...request })).body
  }
  const { failure } = purchase
  if (failure === null) return purchase
  const status = isErrorCode(failure.code) ? errorTable[failure.code].http : 409
  const { code, message: detail } = failure
  throw new ApiProblem(status, { code, detail, purchaseId: purchase.id })
}
