/** The methods of a seller's client for its balance, statements, payouts and their details. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { DOWNLOAD_MAX_MS } from '../../roles/api/request.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type {
  BalanceBody,
  BalanceDayBody,
  BankAccountBody,
  LedgerEntryBody,
  LegalDetailsBody,
  SellerPayoutBody,
} from './money-bodies.ts'
import type * as ledger from '../operations/ledger.ts'
import type * as moneyDetails from '../operations/money-details.ts'
import { type ByteStream, readStatement, wholeStatement } from './statement.ts'

/** `number`: an IBAN, or the number at its bank. Spaces and hyphens do not count. */
export type BankAccountRequest = BodyOf<typeof moneyDetails.setBankAccount>

/** `taxPercent`: from 0 to 100, with at most four decimals. */
export type LegalDetailsRequest = BodyOf<typeof moneyDetails.setLegalDetails>

const wholeFile = {
  file: { type: 'text/csv', as: 'arraybuffer' },
  lineMs: DOWNLOAD_MAX_MS,
} as const
const streamed = { file: { type: 'text/csv', as: 'stream' } } as const

export function moneyMethods(api: ApiClient) {
  const { call } = typedCalls<typeof ledger | typeof moneyDetails>(api)
  return {
    balance: (): Promise<BalanceBody> => call('GET /v1/balance'),
    /** The last `days` days in UTC, oldest first. Default: 30. At most 366. */
    balanceDays: async (days?: number): Promise<readonly BalanceDayBody[]> =>
      (await call('GET /v1/balance/days', { days })).days,
    /** Newest first. */
    listLedger: (query?: PageQuery): Promise<PageBody<LedgerEntryBody>> =>
      call('GET /v1/ledger', query),
    /** Newest first. */
    listPayouts: (query?: PageQuery): Promise<PageBody<SellerPayoutBody>> =>
      call('GET /v1/payouts', query),
    /** The whole CSV file for a month such as `2026-03`. RATE_LIMITED during another one. */
    async statement(month: string): Promise<string> {
      const bytes = await call('GET /v1/statements/{month}', month, undefined, wholeFile)
      return wholeStatement(bytes as ArrayBuffer)
    },
    /** The same in pieces, as fast as you take them. Throws if it breaks off. Only in Node. */
    async *streamStatement(month: string): AsyncGenerator<string> {
      const stream = await call('GET /v1/statements/{month}', month, undefined, streamed)
      yield* readStatement(stream as ByteStream)
    },
    /** The whole CSV file of the lines that you have sold or refunded in a year, in UTC. */
    async yearlySales(year: number): Promise<string> {
      const bytes = await call('GET /v1/yearly-sales/{year}', String(year), undefined, wholeFile)
      return wholeStatement(bytes as ArrayBuffer)
    },
    /** The same in pieces, like `streamStatement`. */
    async *streamYearlySales(year: number): AsyncGenerator<string> {
      const stream = await call('GET /v1/yearly-sales/{year}', String(year), undefined, streamed)
      yield* readStatement(stream as ByteStream)
    },
    /** Null: you have entered none. */
    bankAccount: async (): Promise<BankAccountBody | null> =>
      (await call('GET /v1/me/bank-account')).bankAccount,
    /** Sends you a mail. WRONG_PASSWORD, RATE_LIMITED. */
    async setBankAccount(
      body: BankAccountRequest,
      options?: WriteOptions,
    ): Promise<BankAccountBody> {
      // Hashing the password takes time.
      const slow = { ...options, attemptTimeoutMs: 15_000 }
      return (await call('PUT /v1/me/bank-account', body, slow)).bankAccount
    },
    /** Null: you have entered none. */
    legalDetails: async (): Promise<LegalDetailsBody | null> =>
      (await call('GET /v1/me/legal-details')).legalDetails,
    /** For the receipts of later sales. */
    async setLegalDetails(
      body: LegalDetailsRequest,
      options?: WriteOptions,
    ): Promise<LegalDetailsBody> {
      return (await call('PUT /v1/me/legal-details', body, options)).legalDetails
    },
  }
}
