/** Carries the reports of a till to the seller servers, and brings back the news of its store. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { TillAnswer, TillRequest } from '../common/stores.ts'
import { ApiProblem } from '../roles/api/api-problem.ts'
import { type ApiClient, createApiClient } from '../roles/api/http-client.ts'
import type { Connection } from './books.ts'
import type { Till } from './till.ts'

/** How often a running till asks for news. */
const INTERVAL_MS = 2_000

type Address = Omit<Connection, 'openedAt'>

/** It tries each server once. The till asks again soon anyway. */
export function clientFor({ servers, ca, key }: Address, signal: AbortSignal): ApiClient {
  const options = { servers, ca, token: key, attemptsMax: servers.length, probeIntervalMs: 1_000 }
  return createApiClient({ ...options, signal: () => signal })
}

/** Throws ApiProblem. */
export async function send(api: ApiClient, storeId: number, body: TillRequest) {
  const path = `/v1/stores/${storeId}/reports`
  const answer = (await api.request<TillAnswer>({ method: 'post', path, body })).body
  if (Array.isArray(answer?.taken) && answer.news !== undefined) return answer
  throw new ApiProblem(502, { code: 'UNAVAILABLE', detail: 'This is not a server of Agora' })
}

export class Link {
  /** Why the last exchange has failed. */
  problem: string | undefined
  readonly #till: Till
  readonly #closing = new AbortController()
  #client: { readonly api: ApiClient; readonly of: Connection } | undefined
  #last: Promise<unknown> = Promise.resolve()
  /** The next exchange, while it has not begun. Callers share it. */
  #next: Promise<boolean> | undefined

  constructor(till: Till) {
    this.#till = till
  }

  /**
   * Sends all reports, and gets the news. Resolves with false if the marketplace cannot be reached,
   * or has been silent for `patienceMs`. Rejects only if the disk fails.
   */
  async catchUp(patienceMs = 60_000, onProgress?: (left: number) => void): Promise<boolean> {
    for (;;) {
      const sinceMs = Date.now()
      const silence = sleep(patienceMs, 'silent' as const, { ref: false })
      const outcome = await Promise.race([this.#soon(), silence])
      if (outcome === 'silent') this.#fail(sinceMs, 'No server answers in time')
      if (outcome !== true) return false
      const { pending, facts } = this.#till.books
      if (pending.length === 0 && facts.position > 0) return true
      onProgress?.(pending.length)
    }
  }

  /** Until close(). */
  async keepInTouch(onError: (error: unknown) => void): Promise<void> {
    const { signal } = this.#closing
    while (!signal.aborted) {
      await this.catchUp().catch(onError)
      await sleep(INTERVAL_MS, undefined, { signal }).catch(() => undefined)
    }
  }

  /** Sends new reports now, without anybody waiting for it. keepInTouch() reports errors. */
  hurry(): void {
    if (this.#till.books.facts.outage === null) this.#soon().catch(() => undefined)
  }

  close(): void {
    this.#closing.abort()
    this.#client?.api.close()
  }

  /** One exchange after the other, so that reports arrive in their order. */
  #soon(): Promise<boolean> {
    this.#next ??= this.#last.then(() => {
      this.#next = undefined
      return this.#exchange()
    })
    this.#last = this.#next.catch(() => undefined)
    return this.#next
  }

  async #exchange(): Promise<boolean> {
    const { signal } = this.#closing
    if (signal.aborted) return false
    const { connection, isNetworkOff } = this.#till.books.facts
    if (connection === null || isNetworkOff) return false
    if (this.#client?.of !== connection) {
      this.#client?.api.close()
      this.#client = { api: clientFor(connection, signal), of: connection }
    }
    const [asked, sinceMs] = [this.#till.ask(), Date.now()]
    try {
      const answer = await send(this.#client.api, connection.storeId, asked.request)
      if (signal.aborted) return false
      this.#till.noteDecimals(this.#client.api.currencyDecimals)
      this.#till.takeAnswer(asked, answer)
      this.problem = undefined
      return true
    } catch (error) {
      if (signal.aborted) return false
      if (!(error instanceof ApiProblem)) throw error
      this.#fail(sinceMs, error.detail, error.status === 401)
      return false
    }
  }

  #fail(sinceMs: number, problem: string, isKeyRefused = false): void {
    if (this.#closing.signal.aborted) return
    this.problem = problem
    this.#till.noteFailure(sinceMs, { isKeyRefused })
  }
}
