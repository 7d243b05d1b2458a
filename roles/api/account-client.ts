/** The operations that the clients for sellers and for buyers have in common. */

import { assert } from '../../common/assert.ts'
import type { BodyOf } from '../../platform/http/operation.ts'
import type { AccountDataBody, DeletionBody, EmailBody, EmailCodeBody } from './account-bodies.ts'
import { ApiProblem } from './api-problem.ts'
import type {
  CategoryBody,
  ListedSessionBody,
  PageBody,
  PageQuery,
  SessionBody,
  SessionsEndedBody,
} from './bodies.ts'
import type { ApiClient, ReadOptions } from './http-client.ts'
import type * as accounts from '../operations/accounts.ts'
import type * as deletion from '../operations/deletion.ts'
import type * as download from '../operations/download.ts'
import type * as email from '../operations/email.ts'
import type * as emailCodes from '../operations/email-codes.ts'
import type * as links from '../operations/links.ts'
import type * as marketplace from '../operations/marketplace.ts'
import type * as sessions from '../operations/sessions.ts'
import { DOWNLOAD_MAX_MS } from './request.ts'
import { type TypedCalls, typedCalls } from './typed-calls.ts'

/** Hashing a password takes time, especially when many people log in at once. */
const slow = { attemptTimeoutMs: 15_000 } as const

/** Default: a new key for each call. */
export type WriteOptions = { readonly idempotencyKey?: string | undefined }

/** `name` is the username by default. */
export type AccountRequest = accounts.AccountRequest
/** With `stayLoggedIn`, the session ends after 30 idle days, and not after minutes. */
export type SessionRequest = BodyOf<typeof accounts.logIn>
export type CodeLoginRequest = BodyOf<typeof emailCodes.logInWithCode>
export type EmailRequest = BodyOf<typeof email.setEmail>
export type ResetRequest = BodyOf<typeof links.resetPassword>

export type AccountClient<Account> = ReturnType<typeof createAccountClient<Account>>

/** `Account`: the schema with which the role's servers declare these operations has this type. */
export function createAccountClient<Account>(api: ApiClient) {
  const { call } = typedCalls<
    | typeof accounts
    | typeof sessions
    | typeof email
    | typeof links
    | typeof emailCodes
    | typeof deletion
    | typeof download
    | typeof marketplace
  >(api)
  const client = {
    /**
     * The session token. login() sets it and logout() removes it. Set it to continue an earlier
     * session.
     */
    get token(): string | undefined {
      return api.token
    },
    set token(token: string | undefined) {
      api.token = token
    },
    /** The server in use. */
    get server(): string {
      return api.server
    },
    /** How many digits of an amount are decimals. Undefined until a server has answered. */
    get currencyDecimals(): number | undefined {
      return api.currencyDecimals
    },
    /** USERNAME_TAKEN, RATE_LIMITED. */
    createAccount: (body: AccountRequest, options?: WriteOptions): Promise<Account> =>
      call('POST /v1/accounts', body, { ...slow, ...options }) as Promise<Account>,
    /** BAD_CREDENTIALS, RATE_LIMITED. */
    async login(body: SessionRequest): Promise<SessionBody> {
      const session = await call('POST /v1/sessions', body, slow)
      api.token = session.token
      return session
    },
    /** Only for buyers. It needs no session. MAIL_UNAVAILABLE, RATE_LIMITED. */
    askForCode: (
      body: BodyOf<typeof emailCodes.askForCode>,
      options?: WriteOptions,
    ): Promise<EmailCodeBody> => call('POST /v1/email-codes', body, { ...slow, ...options }),
    /** Creates the account if nobody has confirmed the address. WRONG_CODE, CODE_EXPIRED. */
    async loginWithCode(body: CodeLoginRequest, options?: WriteOptions): Promise<SessionBody> {
      const session = await call('POST /v1/sessions/by-code', body, options)
      api.token = session.token
      return session
    },
    /** Also succeeds when the session has ended already. */
    async logout(): Promise<void> {
      const { token } = api
      try {
        await call('DELETE /v1/sessions/current')
      } catch (error) {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      }
      // A login may have overtaken the answer.
      if (api.token === token) api.token = undefined
    },
    me: (): Promise<Account> => call('GET /v1/me') as Promise<Account>,
    /** Ends all other sessions. WRONG_PASSWORD, RATE_LIMITED. */
    changePassword: (
      body: BodyOf<typeof sessions.changePassword>,
      options?: WriteOptions,
    ): Promise<SessionsEndedBody> => call('POST /v1/me/password', body, { ...slow, ...options }),
    /** Newest first. */
    listSessions: (query?: PageQuery): Promise<PageBody<ListedSessionBody>> =>
      call('GET /v1/sessions', query),
    /** SESSION_NOT_FOUND */
    async endSession(id: string, options?: WriteOptions): Promise<void> {
      await call('DELETE /v1/sessions/{id}', id, undefined, options)
    },
    endOtherSessions: (options?: WriteOptions): Promise<SessionsEndedBody> =>
      call('DELETE /v1/sessions/others', undefined, options),
    email: (): Promise<EmailBody> => call('GET /v1/me/email'),
    /** Sends a link to the address, which is pending until then. WRONG_PASSWORD, RATE_LIMITED. */
    async setEmail(body: EmailRequest, options?: WriteOptions): Promise<void> {
      await call('PUT /v1/me/email', body, { ...slow, ...options })
    },
    /** Removes the confirmed and the pending address. WRONG_PASSWORD, RATE_LIMITED. */
    async removeEmail(
      body: BodyOf<typeof email.removeEmail>,
      options?: WriteOptions,
    ): Promise<void> {
      await call('DELETE /v1/me/email', body, { ...slow, ...options })
    },
    /** Only for buyers. LINK_INVALID, WRONG_CODE, CODE_EXPIRED. */
    async confirmOwnEmail(
      body: BodyOf<typeof emailCodes.confirmOwnEmail>,
      options?: WriteOptions,
    ): Promise<void> {
      await call('POST /v1/me/email/confirmation', body, options)
    },
    /** `token` follows `#token=` in the link. LINK_INVALID, WRONG_PASSWORD, RATE_LIMITED. */
    async confirmEmail(
      body: BodyOf<typeof links.confirmEmail>,
      options?: WriteOptions,
    ): Promise<void> {
      await call('POST /v1/email-confirmations', body, { ...slow, ...options })
    },
    /** Needs no session. Also succeeds if there is no such account. RATE_LIMITED. */
    async askForPasswordReset(
      body: BodyOf<typeof links.askForPasswordReset>,
      options?: WriteOptions,
    ): Promise<void> {
      await call('POST /v1/password-resets', body, options)
    },
    /** Needs no session, and ends all sessions of the account. LINK_INVALID, CARD_DIGITS_REQUIRED. */
    async resetPassword(body: ResetRequest, options?: WriteOptions): Promise<void> {
      await call('POST /v1/password-resets/complete', body, { ...slow, ...options })
    },
    /** All that the marketplace keeps about the account. RATE_LIMITED during another download. */
    downloadData: (): Promise<AccountDataBody<Account>> =>
      call('GET /v1/me/data', undefined, { lineMs: DOWNLOAD_MAX_MS }) as Promise<
        AccountDataBody<Account>
      >,
    /**
     * Final. The account is erased once nothing is open, which ends its sessions. WRONG_PASSWORD,
     * RATE_LIMITED.
     */
    deleteAccount: (
      body: BodyOf<typeof deletion.deleteAccount>,
      options?: WriteOptions,
    ): Promise<DeletionBody> => call('POST /v1/me/deletion', body, { ...slow, ...options }),
    /** Those that have a name. */
    categories: async (options?: ReadOptions): Promise<readonly CategoryBody[]> =>
      (await call('GET /v1/categories', undefined, options)).items,
    /** `next` comes from the page before. `options` are for the pages of a search. */
    nextPage: <Entry>(next: string, options?: ReadOptions): Promise<PageBody<Entry>> =>
      api.get(next, {}, options),
    /** Closes idle connections. */
    close: (): void => api.close(),
  }
  connections.set(client, api)
  return client
}

/** Not a field of the clients, because all of those are public. */
const connections = new WeakMap<object, ApiClient>()

/**
 * Calls operations by their routes, with this client's servers and session. So pages and commands
 * need no method for a new one. `Modules`: `SellerOperations` or `BuyerOperations`.
 */
export function callsOf<Modules>(client: AccountClient<unknown>): TypedCalls<Modules> {
  const api = connections.get(client)
  assert(api !== undefined, 'createAccountClient has made the client')
  return typedCalls(api)
}
