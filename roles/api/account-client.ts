/** The operations that the clients for sellers and for buyers have in common. */

import type {
  AccountDataBody,
  DeletionBody,
  EmailBody,
  EmailRequest,
  ResetRequest,
  SessionRequest,
} from './account-bodies.ts'
import { ApiProblem } from './api-problem.ts'
import type {
  AccountRequest,
  CategoryBody,
  ListedSessionBody,
  PageBody,
  PageQuery,
  PasswordRequest,
  SessionBody,
  SessionsEndedBody,
} from './bodies.ts'
import type { ApiClient, ApiRequest, ReadOptions } from './http-client.ts'

/** Hashing a password takes time, especially when many people log in at once. */
const slowPost = { method: 'post', attemptTimeoutMs: 15_000 } as const

/** The download of a large account takes minutes. Servers end it after this time. */
export const DOWNLOAD_MAX_MS = 15 * 60_000

/** Default: a new key for each call. */
export type WriteOptions = { readonly idempotencyKey?: string | undefined }

export type AccountClient<Account> = ReturnType<typeof createAccountClient<Account>>

export function createAccountClient<Account>(api: ApiClient) {
  const send = async (request: ApiRequest): Promise<void> => {
    await api.call(request)
  }
  return {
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
    /**
     * How many digits of an amount are decimals. Undefined until a server has answered, and with
     * servers up to 0.2.0.
     */
    get currencyDecimals(): number | undefined {
      return api.currencyDecimals
    },
    /** USERNAME_TAKEN, RATE_LIMITED. */
    createAccount: (request: AccountRequest, options?: WriteOptions): Promise<Account> =>
      api.call({ ...slowPost, path: '/v1/accounts', body: request, ...options }),
    /** BAD_CREDENTIALS, RATE_LIMITED. */
    async login(request: SessionRequest): Promise<SessionBody> {
      const session = await beginSession(api, request)
      api.token = session.token
      return session
    },
    /** Also succeeds when the session has ended already. */
    async logout(): Promise<void> {
      const { token } = api
      try {
        await api.call({ method: 'delete', path: '/v1/sessions/current' })
      } catch (error) {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      }
      // A login may have overtaken the answer.
      if (api.token === token) api.token = undefined
    },
    me: (): Promise<Account> => api.get('/v1/me'),
    /** Ends all other sessions. WRONG_PASSWORD, RATE_LIMITED. */
    changePassword: (
      request: PasswordRequest,
      options?: WriteOptions,
    ): Promise<SessionsEndedBody> =>
      api.call({ ...slowPost, path: '/v1/me/password', body: request, ...options }),
    /** Newest first. */
    listSessions: (query?: PageQuery): Promise<PageBody<ListedSessionBody>> =>
      api.get('/v1/sessions', query),
    /** SESSION_NOT_FOUND */
    async endSession(sessionId: string, options?: WriteOptions): Promise<void> {
      const path = `/v1/sessions/${encodeURIComponent(sessionId)}`
      await api.call({ method: 'delete', path, ...options })
    },
    endOtherSessions: (options?: WriteOptions): Promise<SessionsEndedBody> =>
      api.call({ method: 'delete', path: '/v1/sessions/others', ...options }),
    email: (): Promise<EmailBody> => api.get('/v1/me/email'),
    /** Sends a link to the address, which is pending until then. WRONG_PASSWORD, RATE_LIMITED. */
    setEmail: (request: EmailRequest, options?: WriteOptions): Promise<void> =>
      send({ ...slowPost, method: 'put', path: '/v1/me/email', body: request, ...options }),
    /** Removes the confirmed and the pending address. WRONG_PASSWORD, RATE_LIMITED. */
    removeEmail: (request: { readonly password: string }, options?: WriteOptions): Promise<void> =>
      send({ ...slowPost, method: 'delete', path: '/v1/me/email', body: request, ...options }),
    /** Needs no session. `token` follows `#token=` in the link. LINK_INVALID. */
    confirmEmail: (request: { readonly token: string }, options?: WriteOptions): Promise<void> =>
      send({ method: 'post', path: '/v1/email-confirmations', body: request, ...options }),
    /** Needs no session. Also succeeds if there is no such account. RATE_LIMITED. */
    askForPasswordReset: (
      request: { readonly usernameOrEmail: string },
      options?: WriteOptions,
    ): Promise<void> =>
      send({ method: 'post', path: '/v1/password-resets', body: request, ...options }),
    /** Needs no session, and ends all sessions of the account. LINK_INVALID. */
    resetPassword: (request: ResetRequest, options?: WriteOptions): Promise<void> =>
      send({ ...slowPost, path: '/v1/password-resets/complete', body: request, ...options }),
    /** All that the marketplace keeps about the account. RATE_LIMITED during another download. */
    downloadData: (): Promise<AccountDataBody<Account>> =>
      api.call({ method: 'get', path: '/v1/me/data', lineMs: DOWNLOAD_MAX_MS }),
    /**
     * Final. The account is erased once nothing is open, which ends its sessions. WRONG_PASSWORD,
     * RATE_LIMITED.
     */
    deleteAccount: (
      request: { readonly password: string },
      options?: WriteOptions,
    ): Promise<DeletionBody> =>
      api.call({ ...slowPost, path: '/v1/me/deletion', body: request, ...options }),
    /** Those that have a name. */
    categories: async (options?: ReadOptions): Promise<readonly CategoryBody[]> =>
      (await api.get<PageBody<CategoryBody>>('/v1/categories', {}, options)).items,
    /** `next` comes from the page before. `options` are for the pages of a search. */
    nextPage: <Entry>(next: string, options?: ReadOptions): Promise<PageBody<Entry>> =>
      api.get(next, {}, options),
    /** Closes idle connections. */
    close: (): void => api.close(),
  }
}

/** Servers up to 0.2.0 refuse `stayLoggedIn`. They give an ordinary session instead. */
async function beginSession(api: ApiClient, request: SessionRequest): Promise<SessionBody> {
  const { stayLoggedIn, ...usual } = request
  const post = (body: SessionRequest): Promise<SessionBody> =>
    api.call({ ...slowPost, path: '/v1/sessions', body })
  if (!stayLoggedIn) return await post(usual)
  try {
    return await post(request)
  } catch (error) {
    const problems = error instanceof ApiProblem ? error.errors : []
    if (!problems.some(({ path }) => path === 'stayLoggedIn')) throw error
    return await post(usual)
  }
}

/** Joins a page with those after it, until the list ends or `count` entries are there. */
export async function withNextPages<Entry>(
  client: Pick<AccountClient<unknown>, 'nextPage'>,
  first: PageBody<Entry>,
  count = Number.POSITIVE_INFINITY,
): Promise<{ readonly items: Entry[]; readonly next: string | null }> {
  const items = [...first.items]
  let { next } = first
  while (next !== null && items.length < count) {
    const page: PageBody<Entry> = await client.nextPage(next)
    items.push(...page.items)
    next = page.next
  }
  return { items, next }
}
