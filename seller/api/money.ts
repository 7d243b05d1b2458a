/** The methods of a seller's client for its balance, statements, payouts and their details. */
import { DOWNLOAD_MAX_MS, type WriteOptions } from '../../roles/api/account-client.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type {
  BalanceBody,
  BalanceDayBody,
  BankAccountBody,
  LedgerEntryBody,
  LegalDetailsBody,
  SellerPayoutBody,
} from './money-bodies.ts'
import { type ByteStream, readStatement, wholeStatement } from './statement.ts'

export type BankAccountRequest = {
  readonly holder: string
  /** An IBAN, or the number at its bank. Spaces and hyphens do not count. */
  readonly number: string
  readonly bankCode?: string | undefined
  readonly password: string
}

export type LegalDetailsRequest = {
  readonly name: string
  readonly addressLines: readonly string[]
  readonly taxId?: string | undefined
  /** From 0 to 100, with at most four decimals. */
  readonly taxPercent: number
}

type HasBank = { readonly bankAccount: BankAccountBody }
type HasLegal = { readonly legalDetails: LegalDetailsBody }

export function moneyMethods(api: ApiClient) {
  const ofStatement = (month: string) =>
    ({ method: 'get', path: `/v1/statements/${encodeURIComponent(month)}` }) as const
  return {
    balance: (): Promise<BalanceBody> => api.get('/v1/balance'),
    /** The last `days` days in UTC, oldest first. Default: 30. At most 366. */
    balanceDays: async (days?: number): Promise<readonly BalanceDayBody[]> =>
      (await api.get<{ days: BalanceDayBody[] }>('/v1/balance/days', { days })).days,
    /** Newest first. */
    listLedger: (query?: PageQuery): Promise<PageBody<LedgerEntryBody>> =>
      api.get('/v1/ledger', query),
    /** Newest first. */
    listPayouts: (query?: PageQuery): Promise<PageBody<SellerPayoutBody>> =>
      api.get('/v1/payouts', query),
    /** The whole CSV file for a month such as `2026-03`. RATE_LIMITED during another one. */
    async statement(month: string): Promise<string> {
      const file = { type: 'text/csv', as: 'arraybuffer' } as const
      return wholeStatement(
        await api.call({ ...ofStatement(month), file, lineMs: DOWNLOAD_MAX_MS }),
      )
    },
    /** The same in pieces, as fast as you take them. Throws if it breaks off. Only in Node. */
    async *streamStatement(month: string): AsyncGenerator<string> {
      const file = { type: 'text/csv', as: 'stream' } as const
      yield* readStatement(await api.call<ByteStream>({ ...ofStatement(month), file }))
    },
    /** Null: you have entered none. */
    bankAccount: async (): Promise<BankAccountBody | null> =>
      (await api.get<HasBank>('/v1/me/bank-account')).bankAccount,
    /** Sends you a mail. WRONG_PASSWORD, RATE_LIMITED. */
    async setBankAccount(
      body: BankAccountRequest,
      options?: WriteOptions,
    ): Promise<BankAccountBody> {
      const request = { method: 'put', path: '/v1/me/bank-account', body, ...options } as const
      // Hashing the password takes time.
      return (await api.call<HasBank>({ ...request, attemptTimeoutMs: 15_000 })).bankAccount
    },
    /** Null: you have entered none. */
    legalDetails: async (): Promise<LegalDetailsBody | null> =>
      (await api.get<HasLegal>('/v1/me/legal-details')).legalDetails,
    /** For the receipts of later sales. */
    async setLegalDetails(
      body: LegalDetailsRequest,
      options?: WriteOptions,
    ): Promise<LegalDetailsBody> {
      const request = { method: 'put', path: '/v1/me/legal-details', body, ...options } as const
      return (await api.call<HasLegal>(request)).legalDetails
    },
  }
}
