/** The operations that the clients for sellers and for buyers have in common. */
import type {
  AccountRequest,
  ListedSessionBody,
  LoginRequest,
  PageBody,
  PageQuery,
  PasswordRequest,
  SessionBody,
  SessionsEndedBody,
} from './bodies.ts'
import { ApiProblem } from './api-problem.ts'
import { type ApiClient, pathWithQuery } from './http-client.ts'

/** Hashing a password takes time, especially when many people log in at once. */
const slowPost = { method: 'post', attemptTimeoutMs: 15_000 } as const

/** Default: a new key for each call. */
export type WriteOptions = { readonly idempotencyKey?: string | undefined }

export type AccountClient<Account> = {
  /**
   * The session token. login() sets it and logout() removes it. Set it to continue an earlier
   * session.
   */
  token: string | undefined
  /** The server in use. */
  readonly server: string
  /** USERNAME_TAKEN, RATE_LIMITED. */
  createAccount(request: AccountRequest, options?: WriteOptions): Promise<Account>
  /** BAD_CREDENTIALS, RATE_LIMITED. */
  login(request: LoginRequest): Promise<SessionBody>
  /** Also succeeds when the session has ended already. */
  logout(): Promise<void>
  me(): Promise<Account>
  /** Ends all other sessions. WRONG_PASSWORD, RATE_LIMITED. */
  changePassword(request: PasswordRequest, options?: WriteOptions): Promise<SessionsEndedBody>
  /** Newest first. */
  listSessions(query?: PageQuery): Promise<PageBody<ListedSessionBody>>
  /** SESSION_NOT_FOUND */
  endSession(sessionId: string, options?: WriteOptions): Promise<void>
  endOtherSessions(options?: WriteOptions): Promise<SessionsEndedBody>
  /** `next` comes from the page before. */
  nextPage<Entry>(next: string): Promise<PageBody<Entry>>
  /** Closes idle connections. */
  close(): void
}

export function createAccountClient<Account>(api: ApiClient): AccountClient<Account> {
  return {
    get token() {
      return api.token
    },
    set token(token) {
      api.token = token
    },
    get server() {
      return api.server
    },
    async createAccount(body, options) {
      const request = { ...slowPost, path: '/v1/accounts', body, ...options }
      return (await api.request<Account>(request)).body
    },
    async login(body) {
      const session = await api.request<SessionBody>({ ...slowPost, path: '/v1/sessions', body })
      api.token = session.body.token
      return session.body
    },
    async logout() {
      try {
        await api.request({ method: 'delete', path: '/v1/sessions/current' })
      } catch (error) {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      }
      api.token = undefined
    },
    async me() {
      return (await api.request<Account>({ method: 'get', path: '/v1/me' })).body
    },
    async changePassword(body, options) {
      const request = { ...slowPost, path: '/v1/me/password', body, ...options }
      return (await api.request<SessionsEndedBody>(request)).body
    },
    async listSessions(query = {}) {
      const path = pathWithQuery('/v1/sessions', query)
      return (await api.request<PageBody<ListedSessionBody>>({ method: 'get', path })).body
    },
    async endSession(sessionId, options) {
      const path = `/v1/sessions/${encodeURIComponent(sessionId)}`
      await api.request({ method: 'delete', path, ...options })
    },
    async endOtherSessions(options) {
      const request = { method: 'delete', path: '/v1/sessions/others', ...options } as const
      return (await api.request<SessionsEndedBody>(request)).body
    },
    async nextPage<Entry>(next: string) {
      return (await api.request<PageBody<Entry>>({ method: 'get', path: next })).body
    },
    close: () => api.close(),
  }
}
