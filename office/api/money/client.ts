/** The methods of the office's client that concern money. Seller 0 is the marketplace itself. */
import { DOWNLOAD_MAX_MS, type WriteOptions } from '../../../roles/api/account-client.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { ApiClient } from '../../../roles/api/http-client.ts'
import type { LedgerEntryBody } from '../../../seller/api/money-bodies.ts'
import { wholeStatement } from '../../../seller/api/statement.ts'
import { officeCalls, slow } from '../calls.ts'
import type * as balances from '../operations/balances.ts'
import type * as lock from '../operations/lock.ts'
import type * as lostPayments from '../operations/lost-payments.ts'
import type * as payouts from '../operations/payouts.ts'
import type * as problems from '../operations/problems.ts'
import type { CursorQuery } from '../requests.ts'
import type * as bodies from './bodies.ts'
import type * as lost from './lost-payments.ts'
import type * as requests from './requests.ts'

const csv = { file: { type: 'text/csv', as: 'arraybuffer' }, lineMs: DOWNLOAD_MAX_MS } as const

export function balanceMethods(api: ApiClient) {
  const { call } = officeCalls<typeof balances>(api)
  type Balance = Promise<bodies.ManagedBalanceBody>
  type Details = Promise<bodies.HouseDetailsBody>
  return {
    getSums: (): Promise<bodies.SumsBody> => call('GET /v1/sums'),
    /** Those with an entry in their ledger, by the id of the seller. */
    listBalances: (query?: CursorQuery): Promise<PageBody<bodies.ManagedBalanceBody>> =>
      call('GET /v1/balances', { query }),
    getBalance: (id: number): Balance => call('GET /v1/balances/{id}', { params: { id } }),
    /** Newest first. */
    listEntries: (id: number, query?: CursorQuery): Promise<PageBody<LedgerEntryBody>> =>
      call('GET /v1/balances/{id}/entries', { params: { id }, query }),
    /** The whole CSV file for a month such as `2026-03`. */
    async getSellerStatement(id: number, month: string): Promise<string> {
      const request = { params: { id, month }, ...csv }
      const bytes = await call('GET /v1/balances/{id}/statements/{month}', request)
      return wholeStatement(bytes as ArrayBuffer)
    },
    /** The whole CSV file of the lines that a seller has sold or refunded in a year. */
    async getYearlySales(id: number, year: number): Promise<string> {
      const request = { params: { id, year: String(year) }, ...csv }
      const bytes = await call('GET /v1/balances/{id}/yearly-sales/{year}', request)
      return wholeStatement(bytes as ArrayBuffer)
    },
    /** The whole CSV file with each seller's money by quarter. */
    async getYearlyReport(year: number): Promise<string> {
      const request = { params: { year: String(year) }, ...csv }
      return wholeStatement((await call('GET /v1/yearly-reports/{year}', request)) as ArrayBuffer)
    },
    /** For later sales. */
    setCommission: (id: number, percent: number, options?: WriteOptions): Balance =>
      call('PUT /v1/balances/{id}/commission', { params: { id }, body: { percent }, ...options }),
    resetCommission: (id: number, options?: WriteOptions): Balance =>
      call('DELETE /v1/balances/{id}/commission', { params: { id }, ...options }),
    adjustBalance: (
      id: number,
      body: requests.AdjustmentRequest,
      options?: WriteOptions,
    ): Balance => call('POST /v1/balances/{id}/adjustments', { params: { id }, body, ...options }),
    /** PAYOUT_REFUSED for more than the seller owes. */
    recordSellerPayment: (
      id: number,
      body: requests.SellerPaymentRequest,
      options?: WriteOptions,
    ): Balance => call('POST /v1/balances/{id}/payments', { params: { id }, body, ...options }),
    setOwnBankAccount: (body: requests.BankAccountRequest, options?: WriteOptions): Balance =>
      call('PUT /v1/bank-account', { body, ...options }),
    /** Ends the wait after a change. PAYOUT_REFUSED if the seller's account has another number. */
    releaseBankAccount: (id: number, number: string, options?: WriteOptions): Balance =>
      call('POST /v1/balances/{id}/release', { params: { id }, body: { number }, ...options }),
    /** On the receipts of the marketplace's own items. */
    getLegalDetails: (): Details => call('GET /v1/legal-details'),
    setLegalDetails: (body: requests.LegalDetailsRequest, options?: WriteOptions): Details =>
      call('PUT /v1/legal-details', { body, ...options }),
  }
}

export function runMethods(api: ApiClient) {
  const { call } = officeCalls<typeof payouts>(api)
  return {
    /** The idempotency key decides the id of the run. PAYOUTS_LOCKED. */
    makeRun: (body: requests.NewRunRequest, options?: WriteOptions): Promise<bodies.RunMadeBody> =>
      call('POST /v1/payout-runs', { body, ...options }),
    finishRun: (id: string, options?: WriteOptions): Promise<bodies.RunMadeBody> =>
      call('POST /v1/payout-runs/{id}/finish', { params: { id }, ...options }),
    listRuns: (query?: requests.RunsQuery): Promise<{ readonly items: bodies.RunBody[] }> =>
      call('GET /v1/payout-runs', { query }),
    getRun: (id: string): Promise<bodies.RunDetailBody> =>
      call('GET /v1/payout-runs/{id}', { params: { id } }),
    /** Of the payouts that are in no file. For the others it needs `lastFetch` or `replaces`. */
    fetchBankFile: (
      id: string,
      body?: requests.FetchingRequest,
      options?: WriteOptions,
    ): Promise<bodies.BankFileBody> =>
      call('POST /v1/payout-runs/{id}/file', { params: { id }, body, ...options }),
    /** The open payouts of its file. PAYOUT_REFUSED without `files` if it has had several. */
    markRunPaid: (
      id: string,
      body: requests.RunPayingRequest,
      options?: WriteOptions,
    ): Promise<bodies.RunPaidBody> =>
      call('POST /v1/payout-runs/{id}/paid', { params: { id }, body, ...options }),
  }
}

export function payoutMethods(api: ApiClient) {
  const { call } = officeCalls<typeof payouts & typeof lock>(api)
  type Marked = Promise<bodies.PayoutMarkedBody>
  return {
    /** Newest first. */
    listPayouts: (query?: requests.PayoutsQuery): Promise<PageBody<bodies.ManagedPayoutBody>> =>
      call('GET /v1/payouts', { query }),
    markPayoutPaid: (id: string, body: requests.PayingRequest, options?: WriteOptions): Marked =>
      call('POST /v1/payouts/{id}/paid', { params: { id }, body, ...options }),
    markPayoutBounced: (
      id: string,
      body: requests.BouncingRequest,
      options?: WriteOptions,
    ): Marked => call('POST /v1/payouts/{id}/bounced', { params: { id }, body, ...options }),
    /** PAYOUT_REFUSED without `isUnsent` if it is in a file, or from before a restore. */
    cancelPayout: (id: string, body: requests.CancellingRequest, options?: WriteOptions): Marked =>
      call('POST /v1/payouts/{id}/cancelled', { params: { id }, body, ...options }),
    getPayoutLock: (): Promise<bodies.LockBody> => call('GET /v1/payout-lock'),
    /** One that the bank has got in the time that a restore has lost. */
    enterPayout: (body: requests.LostPayoutRequest, options?: WriteOptions): Marked =>
      call('POST /v1/payout-lock/payouts', { body, ...options }),
    /** All of a file that went to the bank. INVALID_ARGUMENT if it cannot be read. */
    enterBankFile: (
      body: requests.LostFileRequest,
      options?: WriteOptions,
    ): Promise<bodies.PayoutsEnteredBody> =>
      call('POST /v1/payout-lock/files', { body, ...options }),
    /** Confirms that all lost payouts are entered. */
    unlockPayouts: (options?: WriteOptions): Promise<bodies.LockBody> =>
      call('POST /v1/payout-lock/unlock', { body: { isConfirmed: true }, ...options }),
  }
}

export function providerMethods(api: ApiClient) {
  const { call } = officeCalls<typeof problems>(api)
  return {
    /** As Stripe tells them now. None with the mock provider. */
    listPaymentProblems: (): Promise<bodies.PaymentProblemsBody> =>
      call('GET /v1/payment-problems', slow),
    /** `id`: that of a problem of the kind `refund_failed`. */
    payRefundAgain: (id: string, options?: WriteOptions): Promise<void> =>
      call('POST /v1/payment-problems/{id}/pay-again', { ...slow, params: { id }, ...options }),
    /** It is listed again only if its status changes. */
    dismissPaymentProblem: (
      id: string,
      body?: requests.DismissalRequest,
      options?: WriteOptions,
    ): Promise<void> =>
      call('POST /v1/payment-problems/{id}/dismiss', {
        ...slow,
        params: { id },
        body,
        ...options,
      }),
  }
}

/** Each decision can be repeated, with any idempotency key. */
export function lostPaymentMethods(api: ApiClient) {
  const { call } = officeCalls<typeof lostPayments>(api)
  type Decision = Promise<lost.LostDecisionBody>
  return {
    /** Those that wait for a decision, with what their providers know. */
    listLostPayments: (query?: CursorQuery): Promise<PageBody<lost.LostPaymentBody>> =>
      call('GET /v1/lost-payments', { ...slow, query }),
    refundLostPayment: (id: string, body?: lost.LostRefundRequest): Decision =>
      call('POST /v1/lost-payments/{id}/refund', { ...slow, params: { id }, body }),
    keepLostPayment: (id: string, body?: lost.LostKeepingRequest): Decision =>
      call('POST /v1/lost-payments/{id}/keep', { ...slow, params: { id }, body }),
    writeOffLostRefund: (id: string, body?: { readonly note?: string }): Decision =>
      call('POST /v1/lost-payments/{id}/write-off', { params: { id }, body }),
  }
}
