/** The methods of the office's client that concern money. Seller 0 is the marketplace itself. */
import { DOWNLOAD_MAX_MS, type WriteOptions } from '../../../roles/api/account-client.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { ApiClient } from '../../../roles/api/http-client.ts'
import type { LedgerEntryBody } from '../../../seller/api/money-bodies.ts'
import { wholeStatement } from '../../../seller/api/statement.ts'
import type { CursorQuery, NoteRequest } from '../requests.ts'
import { slow, writer } from '../writer.ts'
import type * as body from './bodies.ts'
import type * as requests from './requests.ts'

const part = encodeURIComponent

export function balanceMethods(api: ApiClient) {
  const [post, put, remove] = [writer(api, 'post'), writer(api, 'put'), writer(api, 'delete')]
  const pathOf = (sellerId: number): string => `/v1/balances/${sellerId}`
  type Balance = Promise<body.ManagedBalanceBody>
  type Details = Promise<body.HouseDetailsBody>
  return {
    getSums: (): Promise<body.SumsBody> => api.get('/v1/sums'),
    /** Those with an entry in their ledger, by the id of the seller. */
    listBalances: (query: CursorQuery = {}): Promise<PageBody<body.ManagedBalanceBody>> =>
      api.get('/v1/balances', query),
    getBalance: (sellerId: number): Balance => api.get(pathOf(sellerId)),
    /** Newest first. */
    listEntries: (sellerId: number, query: CursorQuery = {}): Promise<PageBody<LedgerEntryBody>> =>
      api.get(`${pathOf(sellerId)}/entries`, query),
    /** The whole CSV file for a month such as `2026-03`. */
    async getSellerStatement(sellerId: number, month: string): Promise<string> {
      const path = `${pathOf(sellerId)}/statements/${part(month)}`
      const file = { type: 'text/csv', as: 'arraybuffer' } as const
      return wholeStatement(await api.call({ method: 'get', path, file, lineMs: DOWNLOAD_MAX_MS }))
    },
    /** For later sales. */
    setCommission: (sellerId: number, percent: number, options?: WriteOptions): Balance =>
      put(`${pathOf(sellerId)}/commission`, { percent }, options),
    resetCommission: (sellerId: number, options?: WriteOptions): Balance =>
      remove(`${pathOf(sellerId)}/commission`, undefined, options),
    adjustBalance: (
      sellerId: number,
      request: requests.AdjustmentRequest,
      options?: WriteOptions,
    ): Balance => post(`${pathOf(sellerId)}/adjustments`, request, options),
    /** On the receipts of the marketplace's own items. */
    getLegalDetails: (): Details => api.get('/v1/legal-details'),
    setLegalDetails: (request: requests.LegalDetailsRequest, options?: WriteOptions): Details =>
      put('/v1/legal-details', request, options),
  }
}

export function runMethods(api: ApiClient) {
  const post = writer(api, 'post')
  const pathOf = (runId: string): string => `/v1/payout-runs/${part(runId)}`
  const action =
    <Request, Body>(verb: string) =>
    (runId: string, request?: Request, options?: WriteOptions): Promise<Body> =>
      post(`${pathOf(runId)}/${verb}`, request, options)
  return {
    /** The idempotency key decides the id of the run. PAYOUTS_LOCKED. */
    makeRun: (request: requests.NewRunRequest, options?: WriteOptions): Promise<body.RunMadeBody> =>
      post('/v1/payout-runs', request, options),
    finishRun: (runId: string, options?: WriteOptions): Promise<body.RunMadeBody> =>
      post(`${pathOf(runId)}/finish`, undefined, options),
    listRuns: (query: requests.RunsQuery = {}): Promise<{ readonly items: body.RunBody[] }> =>
      api.get('/v1/payout-runs', query),
    getRun: (runId: string): Promise<body.RunDetailBody> => api.get(pathOf(runId)),
    /** PAYOUT_REFUSED if somebody has it, unless `lastFetch` names the newest fetch. */
    fetchBankFile: action<requests.FetchingRequest, body.BankFileBody>('file'),
    /** All its open payouts. */
    markRunPaid: action<requests.PayingRequest, body.RunPaidBody>('paid'),
  }
}

export function payoutMethods(api: ApiClient) {
  const post = writer(api, 'post')
  type Marked = Promise<body.PayoutMarkedBody>
  const marking =
    <Request>(state: string) =>
    (payoutId: string, request: Request, options?: WriteOptions): Marked =>
      post(`/v1/payouts/${part(payoutId)}/${state}`, request, options)
  return {
    /** Newest first. */
    listPayouts: (query: requests.PayoutsQuery = {}): Promise<PageBody<body.ManagedPayoutBody>> =>
      api.get('/v1/payouts', query),
    markPayoutPaid: marking<requests.PayingRequest>('paid'),
    markPayoutBounced: marking<requests.BouncingRequest>('bounced'),
    /** PAYOUT_REFUSED without `isUnsent` if its run has fetches, or is from before a restore. */
    cancelPayout: marking<requests.CancellingRequest>('cancelled'),
    getPayoutLock: (): Promise<body.LockBody> => api.get('/v1/payout-lock'),
    /** One that the bank has got in the time that a restore has lost. */
    enterPayout: (request: requests.LostPayoutRequest, options?: WriteOptions): Marked =>
      post('/v1/payout-lock/payouts', request, options),
    /** All of a file that went to the bank. INVALID_ARGUMENT if it cannot be read. */
    enterBankFile: (
      request: requests.LostFileRequest,
      options?: WriteOptions,
    ): Promise<body.PayoutsEnteredBody> => post('/v1/payout-lock/files', request, options),
    /** Confirms that all lost payouts are entered. */
    unlockPayouts: (options?: WriteOptions): Promise<body.LockBody> =>
      post('/v1/payout-lock/unlock', { isConfirmed: true }, options),
  }
}

export function providerMethods(api: ApiClient) {
  const post = writer(api, 'post', slow)
  const path = '/v1/payment-problems'
  return {
    /** As Stripe tells them now. None with the mock provider. */
    listPaymentProblems: (): Promise<body.PaymentProblemsBody> =>
      api.call({ method: 'get', path, ...slow }),
    /** `id`: that of a problem of the kind `refund_failed`. */
    payRefundAgain: (id: string, options?: WriteOptions): Promise<void> =>
      post(`${path}/${part(id)}/pay-again`, undefined, options),
    /** It is listed again only if its status changes. */
    dismissPaymentProblem: (
      id: string,
      request?: NoteRequest,
      options?: WriteOptions,
    ): Promise<void> => post(`${path}/${part(id)}/dismiss`, request, options),
  }
}
