/** Who is logged in. All windows of a browser share the session, and it outlasts a reload. */
import { signal } from '@preact/signals'
import { isGeneratedUsername, UNNAMED_BUYER } from '../../common/office/mail.ts'
import type { AccountClient, AccountRequest } from '../../roles/api/account-client.ts'
import { ApiProblem, isPaused } from '../../roles/api/api-problem.ts'
import type { AccountBody, SessionBody } from '../../roles/api/bodies.ts'
import { Cancelled } from './loading.tsx'
import { stored } from './settings.ts'
import { hasCode } from './words.ts'

type Holder = {
  readonly token: string
  readonly id: number
  readonly name: string
  /** Pages up to 0.2.0 did not store it. */
  readonly idleTimeoutSeconds?: number
}

/** Activity is told after a tenth of the session's timeout, or after this time if that is less. */
const TELL_ACTIVITY_MAX_MS = 30_000

type LoginOptions = { readonly isNew: boolean; readonly stayLoggedIn: boolean }

const isUnauthorized = (error: unknown): boolean =>
  error instanceof ApiProblem && error.status === 401

/** A buyer who has signed up with an address has no name to show. */
export const shownName = ({ username, name }: AccountBody): string =>
  isGeneratedUsername(username) && name === UNNAMED_BUYER ? '' : name

export class Session {
  readonly holder = signal<Holder | undefined>(undefined)
  /** As it was last seen. Undefined until a server has answered. */
  readonly account = signal<AccountBody | undefined>(undefined)
  /** Whether the last session has ended without a logout. */
  readonly hasExpired = signal(false)
  /** Whether its account was waiting to be deleted then. */
  wasBeingDeleted = false
  /** Set while something waits for a login. */
  readonly prompt = signal<{ resolve(): void; cancel(): void } | undefined>(undefined)
  readonly role: 'buyer' | 'seller'
  readonly client: AccountClient<AccountBody>
  readonly #store
  /** Tells the other windows why the session has ended. */
  readonly #expiry
  readonly #onPaused: (() => void) | undefined
  #created: string | undefined
  #loggedOutToken: string | undefined
  #refreshedAtMs = Number.NEGATIVE_INFINITY
  #nextRefresh: ReturnType<typeof setTimeout> | undefined

  /** `onPaused` is called when a call fails because a group has no majority. */
  constructor(role: 'buyer' | 'seller', client: AccountClient<AccountBody>, onPaused?: () => void) {
    this.#onPaused = onPaused
    this.role = role
    this.client = client
    this.#store = stored<Holder>(role)
    this.#expiry = stored<boolean>(`${role} expired`)
    this.#use(this.#store.read())
    this.#store.watch(() => {
      const holder = this.#store.read()
      this.hasExpired.value = holder === undefined && this.#expiry.read() === true
      this.#use(holder)
    })
  }

  async logIn(request: AccountRequest, { isNew, stayLoggedIn }: LoginOptions): Promise<void> {
    const { username, password } = request
    // Not again, if only the login has failed.
    if (isNew && username !== this.#created) await this.client.createAccount(request)
    if (isNew) this.#created = username
    this.begin(await this.client.login({ username, password, stayLoggedIn }))
  }

  /** Takes the answer to a login. */
  begin({ token, account, idleTimeoutSeconds }: SessionBody): void {
    this.#created = undefined
    this.hasExpired.value = false
    this.#keep({ token, id: account.id, name: shownName(account), idleTimeoutSeconds })
    this.account.value = account
  }

  /** Never rejects: if no server answers, the account stays as it was last seen. */
  async refreshAccount(): Promise<void> {
    clearTimeout(this.#nextRefresh)
    const { token } = this.client
    if (token === undefined) return
    this.#refreshedAtMs = performance.now()
    const account = await this.call(() => this.client.me()).catch(() => undefined)
    if (account !== undefined && token === this.client.token) this.account.value = account
  }

  /**
   * For what somebody does without a token, and so does not keep the session alive. One call follows
   * soon, for all activity until then. None follows without activity.
   */
  noteActivity(): void {
    const idleMs = 1_000 * (this.holder.peek()?.idleTimeoutSeconds ?? Number.POSITIVE_INFINITY)
    const dueAtMs = this.#refreshedAtMs + Math.min(idleMs / 10, TELL_ACTIVITY_MAX_MS)
    const waitMs = Math.max(0, dueAtMs - performance.now())
    clearTimeout(this.#nextRefresh)
    this.#nextRefresh = setTimeout(() => void this.refreshAccount(), waitMs)
  }

  /** This browser forgets the session even if no server answers. Then it expires by itself. */
  async logOut(): Promise<void> {
    const { token } = this.client
    this.#loggedOutToken = token
    await this.client.logout().catch(() => undefined)
    // Another call may have noticed the end sooner, and somebody may have logged in since.
    if (this.client.token !== undefined && this.client.token !== token) return
    this.#keep(undefined)
  }

  /** Notices when the session has ended. Pages that need one then ask for a login. */
  async call<Value>(work: () => Promise<Value>): Promise<Value> {
    const { token } = this.client
    try {
      return await work()
    } catch (error) {
      if (isUnauthorized(error) && token !== undefined && token === this.client.token) {
        this.wasBeingDeleted = this.account.value?.isBeingDeleted === true
        this.hasExpired.value = token !== this.#loggedOutToken
        this.#keep(undefined)
      }
      if (hasCode(error, 'ACCOUNT_RESTRICTED')) void this.refreshAccount()
      if (isPaused(error)) this.#onPaused?.()
      throw error
    }
  }

  /** For calls that need no login. After a 401, it repeats the call without a token. */
  browse<Value>(work: () => Promise<Value>): Promise<Value> {
    return this.call(work).catch((error) =>
      isUnauthorized(error) ? work() : Promise.reject(error),
    )
  }

  /** Asks for a login if need be, and then does the work. Rejects with Cancelled without one. */
  async require<Value>(work: () => Promise<Value>): Promise<Value> {
    const asker = this.holder.value?.id
    for (;;) {
      await this.askForLogin()
      // Somebody else has logged in, who never pressed the button.
      if (asker !== undefined && asker !== this.holder.value?.id) throw new Cancelled()
      try {
        return await this.call(work)
      } catch (error) {
        if (!isUnauthorized(error) || this.holder.value !== undefined) throw error
      }
    }
  }

  async askForLogin(): Promise<void> {
    if (this.holder.value !== undefined) return
    this.prompt.value?.cancel()
    await new Promise<void>((resolve, reject) => {
      const cancel = (): void => {
        this.prompt.value = undefined
        reject(new Cancelled())
      }
      this.prompt.value = { resolve, cancel }
    })
  }

  #keep(holder: Holder | undefined): void {
    this.#expiry.write(this.hasExpired.value)
    this.#store.write(holder)
    this.#use(holder)
  }

  #use(holder: Holder | undefined): void {
    if (holder?.token !== this.holder.value?.token) this.account.value = undefined
    this.client.token = holder?.token
    this.holder.value = holder
    if (holder === undefined) return
    this.prompt.value?.resolve()
    this.prompt.value = undefined
  }
}
