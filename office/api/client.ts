/** The typed client of the office. It also runs in a browser. */
import type { Tier } from '../../common/fair-queue.ts'
import type {
  Freed,
  Overview as PartnersOverview,
  PaidStatement,
  PartnerPayment,
} from '../../consortium/views.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { LoginRequest, PageBody, PasswordRequest, RefundBody } from '../../roles/api/bodies.ts'
import {
  type ApiClient,
  type ClientOptions,
  createApiClient,
  pathWithQuery,
} from '../../roles/api/http-client.ts'
import { wholeReceipt } from '../../roles/api/order-client.ts'
import type { OrderReceiptBody } from '../../roles/api/receipts.ts'
import type * as body from './bodies.ts'
import type * as marketplace from './marketplace-bodies.ts'
import { balanceMethods, payoutMethods, providerMethods, runMethods } from './money/client.ts'
import type { PartnerPaymentRequest } from './money/requests.ts'
import type * as requests from './requests.ts'
import { slow, writer } from './writer.ts'

export type OfficeClient = ReturnType<typeof createOfficeClient>

const part = encodeURIComponent

export function createOfficeClient(options: ClientOptions) {
  const api = createApiClient(options)
  return {
    /** login() sets it and logout() removes it. Set it to continue an earlier session. */
    get token(): string | undefined {
      return api.token
    },
    set token(token: string | undefined) {
      api.token = token
    },
    /** The office in use. */
    get server(): string {
      return api.server
    },
    ...operatorMethods(api),
    ...accountMethods(api),
    ...itemMethods(api),
    ...purchaseMethods(api),
    ...marketplaceMethods(api),
    ...partnerMethods(api),
    ...balanceMethods(api),
    ...runMethods(api),
    ...payoutMethods(api),
    ...providerMethods(api),
    /** `next` comes from the page before. */
    nextPage: <Entry>(next: string): Promise<PageBody<Entry>> => api.get(next),
    /** Closes idle connections. */
    close: (): void => api.close(),
  }
}

function operatorMethods(api: ApiClient) {
  const [post, remove] = [writer(api, 'post', slow), writer(api, 'delete')]
  type Operator = Promise<marketplace.OperatorBody>
  return {
    /** BAD_CREDENTIALS, RATE_LIMITED. */
    async login(request: LoginRequest): Promise<marketplace.OperatorSessionBody> {
      const session = await post<marketplace.OperatorSessionBody>('/v1/sessions', request)
      api.token = session.token
      return session
    },
    /** Also succeeds when the session has ended already. */
    async logout(): Promise<void> {
      const { token } = api
      await remove('/v1/sessions/current').catch((error) => {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      })
      // A login may have overtaken the answer.
      if (api.token === token) api.token = undefined
    },
    me: (): Operator => api.get('/v1/me'),
    /** Ends the operator's other sessions. WRONG_PASSWORD, RATE_LIMITED. */
    changePassword: (request: PasswordRequest, options?: WriteOptions): Operator =>
      post('/v1/me/password', request, options),
    listOperators: (): Promise<PageBody<marketplace.OperatorBody>> => api.get('/v1/operators'),
    /** USERNAME_TAKEN */
    addOperator: (request: LoginRequest, options?: WriteOptions): Operator =>
      post('/v1/operators', request, options),
    /** FORBIDDEN for oneself. */
    removeOperator: (username: string, options?: WriteOptions): Operator =>
      remove(`/v1/operators/${part(username)}`, undefined, options),
    /** The audit log, newest first. */
    listActions: (query: requests.ActionsQuery = {}): Promise<PageBody<body.ActionBody>> =>
      api.get('/v1/actions', query),
  }
}

function accountMethods(api: ApiClient) {
  type Account = Promise<body.ManagedAccountBody>
  const pathOf = ({ role, id }: requests.AccountKey): string => `/v1/accounts/${role}/${id}`
  const action =
    <Request>(verb: string) =>
    (account: requests.AccountKey, request?: Request, options?: WriteOptions): Account =>
      writer(api, 'post')(`${pathOf(account)}/${verb}`, request, options)
  return {
    listAccounts: (query: requests.AccountsQuery): Promise<PageBody<body.ManagedAccountBody>> =>
      api.get('/v1/accounts', query),
    getAccount: (account: requests.AccountKey): Promise<body.AccountDetailBody> =>
      api.get(pathOf(account)),
    suspendAccount: action<requests.ReasonRequest>('suspend'),
    reinstateAccount: action<requests.NoteRequest>('reinstate'),
    approveAccount: action<requests.NoteRequest>('approve'),
    /** It is final. It is erased when its open orders have ended, and its balance is 0. */
    deleteAccount: action<requests.NoteRequest>('delete'),
    setTier: (buyerId: number, tier: Tier, options?: WriteOptions): Account =>
      writer(api, 'put')(`/v1/buyers/${buyerId}/tier`, { tier }, options),
  }
}

function itemMethods(api: ApiClient) {
  const action =
    <Request, Body>(verb: string) =>
    (id: string, request?: Request, options?: WriteOptions): Promise<Body> =>
      writer(api, 'post', slow)(`/v1/items/${part(id)}/${verb}`, request, options)
  return {
    listItems: (query: requests.ItemsQuery = {}): Promise<PageBody<body.ManagedItemBody>> =>
      api.get('/v1/items', query),
    getItem: (id: string): Promise<body.ItemDetailBody> => api.get(`/v1/items/${part(id)}`),
    /** Also closes its reports. */
    hideItem: action<requests.HidingRequest, body.ItemsChangedBody>('hide'),
    unhideItem: action<requests.UnhidingRequest, body.ItemsChangedBody>('unhide'),
    /** Oldest first. */
    listReports: (query: requests.ReportsQuery = {}): Promise<PageBody<body.ReportBody>> =>
      api.get('/v1/reports', query),
    /** All those of the item. */
    dismissReports: action<requests.NoteRequest, body.ReportsDismissedBody>('dismiss-reports'),
  }
}

function purchaseMethods(api: ApiClient) {
  const action =
    <Request, Body>(noun: string) =>
    (id: string, request: Request, options?: WriteOptions): Promise<Body> =>
      writer(api, 'post')(`/v1/purchases/${part(id)}/${noun}`, request, options)
  type Purchases = Promise<PageBody<body.ManagedPurchaseBody>>
  return {
    listPurchases: (query: requests.PurchasesQuery = {}): Purchases =>
      api.get('/v1/purchases', query),
    getPurchase: (id: string): Promise<body.PurchaseDetailBody> =>
      api.get(`/v1/purchases/${part(id)}`),
    /** A buyer server finishes it within seconds: see `followRefund`. NOT_REFUNDABLE. */
    refund: action<requests.RefundRequest, RefundBody>('refunds'),
    getRefund: (id: string): Promise<RefundBody> => api.get(`/v1/refunds/${part(id)}`),
    /** A buyer server ends the purchase within seconds. */
    decideReview: action<requests.ReviewRequest, body.ManagedPurchaseBody>('review'),
    listOrders: (query: requests.OrdersQuery = {}): Promise<PageBody<body.ManagedOrderBody>> =>
      api.get('/v1/orders', query),
    getOrder: (id: number): Promise<body.ManagedOrderBody> => api.get(`/v1/orders/${id}`),
    /** With its credit notes. RECEIPT_NOT_FOUND for an order from before the ledger. */
    receipt: (orderId: number): Promise<OrderReceiptBody> =>
      wholeReceipt((query) =>
        api.call({
          method: 'get',
          path: pathWithQuery(`/v1/orders/${orderId}/receipt`, query),
          ...slow,
        }),
      ),
  }
}

function marketplaceMethods(api: ApiClient) {
  const [put, remove] = [writer(api, 'put'), writer(api, 'delete')]
  const pathOf = (slug: string): string => `/v1/settings/pages/${part(slug)}`
  type Settings = Promise<marketplace.SettingsBody>
  return {
    overview: (query: requests.OverviewQuery = {}): Promise<marketplace.OverviewBody> =>
      api.get('/v1/overview', query),
    /** By username, e-mail address, id, or the words of an item. */
    find: (text: string): Promise<body.FoundBody> => api.get('/v1/search', { text }),
    links: (): Promise<marketplace.LinksBody> => api.get('/v1/links'),
    getSettings: (): Settings => api.get('/v1/settings'),
    /** Changes only what is given. */
    changeSettings: (request: requests.SettingsRequest, options?: WriteOptions): Settings =>
      writer(api, 'patch')('/v1/settings', request, options),
    setLogo: (base64: string, options?: WriteOptions): Settings =>
      put('/v1/settings/logo', { base64 }, options),
    removeLogo: (options?: WriteOptions): Settings =>
      remove('/v1/settings/logo', undefined, options),
    getLegalPage: (slug: string): Promise<marketplace.LegalPageBody> => api.get(pathOf(slug)),
    setLegalPage: (
      slug: string,
      page: requests.LegalPageRequest,
      options?: WriteOptions,
    ): Settings => put(pathOf(slug), page, options),
    removeLegalPage: (slug: string, options?: WriteOptions): Settings =>
      remove(pathOf(slug), undefined, options),
    /** The mails that no mail server has taken, newest first. */
    listOutbox: (query: requests.CursorQuery = {}): Promise<PageBody<marketplace.KeptMailBody>> =>
      api.get('/v1/outbox', query),
    /** The mails that have yet to be sent. */
    listDueMails: (): Promise<marketplace.DueMailsBody> => api.get('/v1/mails'),
  }
}

type PartnerChange = {
  readonly urls: readonly string[]
  readonly key: string
  readonly units: string
}

function partnerMethods(api: ApiClient) {
  const post = writer(api, 'post', slow)
  const pathOf = (name: string): string => `/v1/partners/${part(name)}`
  return {
    listPartners: (): Promise<PartnersOverview> =>
      api.call({ method: 'get', path: '/v1/partners', ...slow }),
    getStatement: (name: string, month: string): Promise<PaidStatement> =>
      api.call({ method: 'get', path: `${pathOf(name)}/statements/${part(month)}`, ...slow }),
    /** Money that has moved for the statement of that month. ID_TAKEN if it is recorded already. */
    recordPartnerPayment: (
      { name, month }: { readonly name: string; readonly month: string },
      request: PartnerPaymentRequest,
      options?: WriteOptions,
    ): Promise<PartnerPayment> =>
      post(`${pathOf(name)}/statements/${part(month)}/payments`, request, options),
    /** What partners need to add this marketplace. Null until it has a name. */
    getOwnLine: (): Promise<{ readonly line: string | null }> => api.get('/v1/line'),
    nameMarketplace: (name: string): Promise<{ readonly name: string }> =>
      post('/v1/name', { name }),
    addPartner: (line: string): Promise<{ readonly name: string }> =>
      post('/v1/partners', { line }),
    changePartner: (name: string, change: PartnerChange): Promise<{ readonly name: string }> =>
      post(`${pathOf(name)}/change`, change),
    revokePartner: (name: string): Promise<Freed> => post(`${pathOf(name)}/revoke`),
    removePartner: (name: string): Promise<Freed> => post(`${pathOf(name)}/remove`),
    resumePartners: (): Promise<{ readonly resumed: readonly string[] }> => post('/v1/resume'),
  }
}
