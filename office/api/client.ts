/** The typed client of the office. It also runs in a browser. */
import type { Tier } from '../../common/fair-queue.ts'
import { stripBase64 } from '../../common/metadata/strip.ts'
import type {
  Freed,
  Overview as PartnersOverview,
  PaidStatement,
  PartnerPayment,
  Resumed,
} from '../../integrations/consortium/views.ts'
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { PageBody, RefundBody } from '../../roles/api/bodies.ts'
import { type ApiClient, type ClientOptions, createApiClient } from '../../roles/api/http-client.ts'
import { wholeReceipt } from '../../roles/api/order-client.ts'
import type { OrderReceiptBody } from '../../roles/api/receipts.ts'
import type * as bodies from './bodies.ts'
import { officeCalls, slow } from './calls.ts'
import type * as marketplace from './marketplace-bodies.ts'
import {
  balanceMethods,
  lostPaymentMethods,
  payoutMethods,
  providerMethods,
  runMethods,
} from './money/client.ts'
import type { PartnerPaymentRequest } from './money/requests.ts'
import type * as accounts from './operations/accounts.ts'
import type * as items from './operations/items.ts'
import type * as overview from './operations/marketplace.ts'
import type * as operators from './operations/operators.ts'
import type * as partners from './operations/partners.ts'
import type * as purchases from './operations/purchases.ts'
import type * as settings from './operations/settings.ts'
import { orderDecisionMethods } from './order-client.ts'
import type * as requests from './requests.ts'

export type OfficeClient = ReturnType<typeof createOfficeClient>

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
    ...orderDecisionMethods(api),
    ...marketplaceMethods(api),
    ...partnerMethods(api),
    ...balanceMethods(api),
    ...runMethods(api),
    ...payoutMethods(api),
    ...providerMethods(api),
    ...lostPaymentMethods(api),
    /** `next` comes from the page before. */
    nextPage: <Entry>(next: string): Promise<PageBody<Entry>> => api.get(next),
    /** Closes idle connections. */
    close: (): void => api.close(),
  }
}

function operatorMethods(api: ApiClient) {
  const { call } = officeCalls<typeof operators>(api)
  type Operator = Promise<marketplace.OperatorBody>
  return {
    /** BAD_CREDENTIALS, RATE_LIMITED, WRONG_TOTP_CODE. After TOTP_REQUIRED, add `totpCode`. */
    async login(body: requests.LoginRequest): Promise<marketplace.OperatorSessionBody> {
      const session = await call('POST /v1/sessions', { ...slow, body })
      api.token = session.token
      return session
    },
    /** Also succeeds when the session has ended already. */
    async logout(): Promise<void> {
      const { token } = api
      await call('DELETE /v1/sessions/current').catch((error) => {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      })
      // A login may have overtaken the answer.
      if (api.token === token) api.token = undefined
    },
    me: (): Operator => call('GET /v1/me'),
    /** Ends the operator's other sessions. WRONG_PASSWORD, RATE_LIMITED, TOTP_REQUIRED. */
    changePassword: (
      body: BodyOf<typeof operators.changePassword>,
      options?: WriteOptions,
    ): Operator => call('POST /v1/me/password', { ...slow, body, ...options }),
    /** For an authenticator app. Nothing is stored until `turnOnTotp`. */
    newTotpSecret: (): Promise<marketplace.TotpSecretBody> => call('POST /v1/me/totp/secret'),
    /** Both end the operator's other sessions. WRONG_PASSWORD, WRONG_TOTP_CODE, RATE_LIMITED. */
    turnOnTotp: (body: requests.TotpOnRequest, options?: WriteOptions): Operator =>
      call('POST /v1/me/totp/on', { ...slow, body, ...options }),
    turnOffTotp: (body: requests.TotpOffRequest, options?: WriteOptions): Operator =>
      call('POST /v1/me/totp/off', { ...slow, body, ...options }),
    listOperators: (): Promise<PageBody<marketplace.OperatorBody>> => call('GET /v1/operators'),
    /** `totpCode` is your own. USERNAME_TAKEN, TOTP_REQUIRED. */
    addOperator: (body: requests.LoginRequest, options?: WriteOptions): Operator =>
      call('POST /v1/operators', { ...slow, body, ...options }),
    /** FORBIDDEN for oneself. */
    removeOperator: (username: string, options?: WriteOptions): Operator =>
      call('DELETE /v1/operators/{username}', { params: { username }, ...options }),
    /** The audit log, newest first. */
    listActions: (query?: requests.ActionsQuery): Promise<PageBody<bodies.ActionBody>> =>
      call('GET /v1/actions', { query }),
  }
}

function accountMethods(api: ApiClient) {
  const { call } = officeCalls<typeof accounts>(api)
  type Account = Promise<bodies.ManagedAccountBody>
  const decision =
    (verb: 'reinstate' | 'approve' | 'delete') =>
    (params: requests.AccountKey, body?: requests.NoteRequest, options?: WriteOptions): Account =>
      call(`POST /v1/accounts/{role}/{id}/${verb}`, { params, body, ...options })
  return {
    listAccounts: (query: requests.AccountsQuery): Promise<PageBody<bodies.ManagedAccountBody>> =>
      call('GET /v1/accounts', { query }),
    getAccount: (params: requests.AccountKey): Promise<bodies.AccountDetailBody> =>
      call('GET /v1/accounts/{role}/{id}', { params }),
    suspendAccount: (
      params: requests.AccountKey,
      body: requests.ReasonRequest,
      options?: WriteOptions,
    ): Account => call('POST /v1/accounts/{role}/{id}/suspend', { params, body, ...options }),
    reinstateAccount: decision('reinstate'),
    approveAccount: decision('approve'),
    refuseAccount: (
      params: requests.AccountKey,
      body: requests.ReasonRequest,
      options?: WriteOptions,
    ): Account => call('POST /v1/accounts/{role}/{id}/refuse', { params, body, ...options }),
    /** It is final. It is erased when its open orders have ended, and its balance is 0. */
    deleteAccount: decision('delete'),
    /** Gives a stolen account back to one of its `formerEmails`. ILLEGAL_TRANSITION for another. */
    recoverAccount: (
      { role, id }: requests.AccountKey,
      email: string,
      options?: WriteOptions,
    ): Account =>
      call('POST /v1/accounts/{role}/{id}/recover', {
        params: { role, id },
        body: { email },
        ...options,
      }),
    setTier: (buyerId: number, tier: Tier, options?: WriteOptions): Account =>
      call('PUT /v1/buyers/{id}/tier', { params: { id: buyerId }, body: { tier }, ...options }),
    /** The shops whose names look like that of another shop, or of the marketplace. */
    listLookAlikes: (query?: requests.CursorQuery): Promise<PageBody<bodies.LookAlikeBody>> =>
      call('GET /v1/look-alikes', { query }),
    /** ILLEGAL_TRANSITION if the shop is listed with another name than `body.name`. */
    acceptName: (
      sellerId: number,
      body: requests.NameAcceptanceRequest,
      options?: WriteOptions,
    ): Promise<bodies.NameAcceptedBody> =>
      call('POST /v1/look-alikes/{id}/accept', { params: { id: sellerId }, body, ...options }),
  }
}

function itemMethods(api: ApiClient) {
  const { call } = officeCalls<typeof items>(api)
  type Changed = Promise<bodies.ItemsChangedBody>
  return {
    listItems: (query?: requests.ItemsQuery): Promise<PageBody<bodies.ManagedItemBody>> =>
      call('GET /v1/items', { query }),
    getItem: (id: string): Promise<bodies.ItemDetailBody> =>
      call('GET /v1/items/{id}', { params: { id } }),
    /** Also closes its reports. */
    hideItem: (id: string, body: requests.HidingRequest, options?: WriteOptions): Changed =>
      call('POST /v1/items/{id}/hide', { ...slow, params: { id }, body, ...options }),
    unhideItem: (id: string, body?: requests.UnhidingRequest, options?: WriteOptions): Changed =>
      call('POST /v1/items/{id}/unhide', { ...slow, params: { id }, body, ...options }),
    /** Oldest first. */
    listReports: (query?: requests.ReportsQuery): Promise<PageBody<bodies.ReportBody>> =>
      call('GET /v1/reports', { query }),
    /** All those of the item. */
    dismissReports: (
      id: string,
      body?: requests.NoteRequest,
      options?: WriteOptions,
    ): Promise<bodies.ReportsDismissedBody> =>
      call('POST /v1/items/{id}/dismiss-reports', { ...slow, params: { id }, body, ...options }),
  }
}

function purchaseMethods(api: ApiClient) {
  const { call } = officeCalls<typeof purchases>(api)
  return {
    listPurchases: (
      query?: requests.PurchasesQuery,
    ): Promise<PageBody<bodies.ManagedPurchaseBody>> => call('GET /v1/purchases', { query }),
    getPurchase: (id: string): Promise<bodies.PurchaseDetailBody> =>
      call('GET /v1/purchases/{id}', { params: { id } }),
    /** A buyer server finishes it within seconds: see `followRefund`. NOT_REFUNDABLE. */
    refund: (
      id: string,
      body: requests.RefundRequest,
      options?: WriteOptions,
    ): Promise<RefundBody> =>
      call('POST /v1/purchases/{id}/refunds', { params: { id }, body, ...options }),
    getRefund: (id: string): Promise<RefundBody> =>
      call('GET /v1/refunds/{id}', { params: { id } }),
    /** A buyer server ends the purchase within seconds. */
    decideReview: (
      id: string,
      body: requests.ReviewRequest,
      options?: WriteOptions,
    ): Promise<bodies.ManagedPurchaseBody> =>
      call('POST /v1/purchases/{id}/review', { params: { id }, body, ...options }),
    listOrders: (query?: requests.OrdersQuery): Promise<PageBody<bodies.ManagedOrderBody>> =>
      call('GET /v1/orders', { query }),
    getOrder: (id: number): Promise<bodies.ManagedOrderBody> =>
      call('GET /v1/orders/{id}', { params: { id } }),
    /** With its credit notes. RECEIPT_NOT_FOUND for an order from before the ledger. */
    receipt: (id: number): Promise<OrderReceiptBody> =>
      wholeReceipt((query) =>
        call('GET /v1/orders/{id}/receipt', { ...slow, params: { id }, query }),
      ),
  }
}

function marketplaceMethods(api: ApiClient) {
  const { call } = officeCalls<typeof overview & typeof settings>(api)
  type Settings = Promise<marketplace.SettingsBody>
  return {
    overview: (query?: requests.OverviewQuery): Promise<marketplace.OverviewBody> =>
      call('GET /v1/overview', { query }),
    /** By username, e-mail address, id, or the words of an item. */
    find: (text: string): Promise<bodies.FoundBody> => call('GET /v1/search', { query: { text } }),
    links: (): Promise<marketplace.LinksBody> => call('GET /v1/links'),
    getSettings: (): Settings => call('GET /v1/settings'),
    /** Changes only what is given. */
    changeSettings: (body: requests.SettingsRequest, options?: WriteOptions): Settings =>
      call('PATCH /v1/settings', { body, ...options }),
    setLogo: (base64: string, options?: WriteOptions): Settings =>
      call('PUT /v1/settings/logo', { body: { base64: stripBase64(base64) }, ...options }),
    removeLogo: (options?: WriteOptions): Settings => call('DELETE /v1/settings/logo', options),
    /** Changes only what is given. */
    changeFrontPage(given: requests.FrontPageRequest, options?: WriteOptions): Settings {
      const body = { ...given, picture: given.picture && stripBase64(given.picture) }
      return call('PATCH /v1/settings/front', { body, ...options })
    },
    getLegalPage: (slug: string): Promise<marketplace.LegalPageBody> =>
      call('GET /v1/settings/pages/{slug}', { params: { slug } }),
    setLegalPage: (
      slug: string,
      body: requests.LegalPageRequest,
      options?: WriteOptions,
    ): Settings => call('PUT /v1/settings/pages/{slug}', { params: { slug }, body, ...options }),
    removeLegalPage: (slug: string, options?: WriteOptions): Settings =>
      call('DELETE /v1/settings/pages/{slug}', { params: { slug }, ...options }),
    /** The mails that no mail server has taken, newest first. */
    listOutbox: (query?: requests.CursorQuery): Promise<PageBody<marketplace.KeptMailBody>> =>
      call('GET /v1/outbox', { query }),
    /** The mails that have yet to be sent. */
    listDueMails: (): Promise<marketplace.DueMailsBody> => call('GET /v1/mails'),
    /** One of the outbox that was given up. MAIL_NOT_FOUND. */
    resendMail: (messageId: string, options?: WriteOptions): Promise<void> =>
      call('POST /v1/mails', { body: { messageId }, ...options }),
  }
}

function partnerMethods(api: ApiClient) {
  const { call } = officeCalls<typeof partners>(api)
  type Named = Promise<{ readonly name: string }>
  return {
    listPartners: (): Promise<PartnersOverview> => call('GET /v1/partners', slow),
    getStatement: (name: string, month: string): Promise<PaidStatement> =>
      call('GET /v1/partners/{name}/statements/{month}', { ...slow, params: { name, month } }),
    /** Money that has moved for the statement of that month. ID_TAKEN if it is recorded already. */
    recordPartnerPayment: (
      params: { readonly name: string; readonly month: string },
      body: PartnerPaymentRequest,
      options?: WriteOptions,
    ): Promise<PartnerPayment> =>
      call('POST /v1/partners/{name}/statements/{month}/payments', {
        ...slow,
        params,
        body,
        ...options,
      }),
    /** What partners need to add this marketplace. Null until it has a name. */
    getOwnLine: (): Promise<{ readonly line: string | null }> => call('GET /v1/line'),
    nameMarketplace: (name: string): Named => call('POST /v1/name', { ...slow, body: { name } }),
    addPartner: (line: string): Named => call('POST /v1/partners', { ...slow, body: { line } }),
    changePartner: (name: string, body: BodyOf<typeof partners.changePartner>): Named =>
      call('POST /v1/partners/{name}/change', { ...slow, params: { name }, body }),
    revokePartner: (name: string): Promise<Freed> =>
      call('POST /v1/partners/{name}/revoke', { ...slow, params: { name } }),
    removePartner: (name: string): Promise<Freed> =>
      call('POST /v1/partners/{name}/remove', { ...slow, params: { name } }),
    resumePartners: (): Promise<Resumed> => call('POST /v1/resume', slow),
  }
}
