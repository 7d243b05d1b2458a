/** The operations that the clients for sellers and for buyers have in common. */

import { ApiProblem } from './api-problem.ts'
import type {
  AccountRequest,
  CategoryBody,
  ListedSessionBody,
  LoginRequest,
  PageBody,
  PageQuery,
  PasswordRequest,
  SessionBody,
  SessionsEndedBody,
} from './bodies.ts'
import type { ApiClient } from './http-client.ts'

/** Hashing a password takes time, especially when many people log in at once. */
const slowPost = { method: 'post', attemptTimeoutMs: 15_000 } as const

/** Default: a new key for each call. */
export type WriteOptions = { readonly idempotencyKey?: string | undefined }

export type AccountClient<Account> = ReturnType<typeof createAccountClient<Account>>

export function createAccountClient<Account>(api: ApiClient) {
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
    async login(request: LoginRequest): Promise<SessionBody> {
      const path = '/v1/sessions'
      const session = await api.call<SessionBody>({ ...slowPost, path, body: request })
      api.token = session.token
      return session
    },
    /** Also succeeds when the session has ended already. */
    async logout(): Promise<void> {
      try {
        await api.call({ method: 'delete', path: '/v1/sessions/current' })
      } catch (error) {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      }
      api.token = undefined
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
    /** Those that have a name. */
    categories: async (): Promise<readonly CategoryBody[]> =>
      (await api.get<PageBody<CategoryBody>>('/v1/categories')).items,
    /** `next` comes from the page before. */
    nextPage: <Entry>(next: string): Promise<PageBody<Entry>> => api.get(next),
    /** Closes idle connections. */
    close: (): void => api.close(),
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
