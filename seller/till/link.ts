/**
 * Carries the reports of a till to the seller servers, and brings back the updates of its store.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { sharedRounds } from '../../common/shared-rounds.ts'
import { TILL_HEADER, type TillRequest } from '../../common/stores.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { type ApiClient, createApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/tills.ts'
import type { AddressLink } from './address-link.ts'
import type { Connection } from './books.ts'
import type { Till, RequestKind } from './till.ts'

/** How often a running till asks for an update. */
const INTERVAL_MS = 2_000

type Address = Omit<Connection, 'openedAt'>

/** It tries each server once. The till asks again soon anyway. */
export function clientFor({ servers, ca, key }: Address, signal: AbortSignal): ApiClient {
  const options = { servers, ca, token: key, attemptsMax: servers.length, probeIntervalMs: 1_000 }
  return createApiClient({ ...options, signal: () => signal })
}

type Sender = { readonly storeId: number; readonly tillId: string | undefined }

/** Throws ApiProblem. */
export async function send(api: ApiClient, sender: Sender, body: TillRequest) {
  return (await sendTimed(api, sender, body)).answer
}

/** `atMs`: by the clock of the server, or NaN. */
async function sendTimed(api: ApiClient, { storeId, tillId }: Sender, body: TillRequest) {
  const { request } = typedCalls<typeof operations>(api)
  const { body: answer, headers } = await request('POST /v1/stores/{id}/reports', storeId, body, {
    headers: tillId === undefined ? {} : { [TILL_HEADER]: tillId },
  })
  const atMs = Date.parse(headers.date ?? '')
  if (Array.isArray(answer?.taken) && answer.news !== undefined) return { answer, atMs }
  throw new ApiProblem(502, { code: 'UNAVAILABLE', detail: 'This is not a server of Agora' })
}

export class Link {
  /** Why the last exchange has failed. */
  problem: string | undefined
  readonly #till: Till
  readonly #addresses: AddressLink | undefined
  readonly #closing = new AbortController()
  #client: { readonly api: ApiClient; readonly of: Connection } | undefined
  /** One exchange after the other, so that reports arrive in their order. */
  readonly #nextExchange = sharedRounds(() => this.#exchange())
  #wantsAllShelves = false

  constructor(till: Till, addresses?: AddressLink) {
    this.#till = till
    this.#addresses = addresses
  }

  /**
   * Sends all reports, and gets an update. Resolves with false if the marketplace cannot be
   * reached, or has been silent for `patienceMs`. Rejects only if the disk fails.
   */
  async catchUp(patienceMs = 60_000, onProgress?: (left: number) => void): Promise<boolean> {
    for (;;) {
      const sinceMs = Date.now()
      const silence = sleep(patienceMs, 'silent' as const, { ref: false })
      const outcome = await Promise.race([this.#nextExchange(), silence])
      if (outcome === 'silent') this.#fail(sinceMs, 'No server answers in time')
      if (outcome !== true) return false
      const { pending, facts } = this.#till.books
      if (pending.length === 0 && facts.position > 0) break
      onProgress?.(pending.length)
    }
    await this.#addresses?.arrival()
    return true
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
    if (this.#till.books.facts.outage === null) this.#nextExchange().catch(() => undefined)
  }

  /** The next exchange also fetches all shelves, not only those that have changed. */
  wantAllShelves(): void {
    this.#wantsAllShelves = true
  }

  close(): void {
    this.#closing.abort()
    this.#client?.api.close()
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
    const [{ api }, sinceMs] = [this.#client, Date.now()]
    const ask = (kind?: RequestKind): Promise<void> => this.#ask(api, connection.storeId, kind)
    try {
      await ask()
      if (this.#till.books.pending.length === 0)
        for (const kind of this.#extraKinds()) await ask(kind)
      this.#addresses?.fetch(connection.storeId, () => clientFor(connection, signal), signal)
      this.problem = undefined
      return true
    } catch (error) {
      if (signal.aborted) return false
      if (!(error instanceof ApiProblem)) throw error
      this.#fail(sinceMs, error.detail, error.status === 401)
      return false
    }
  }

  async #ask(api: ApiClient, storeId: number, kind: RequestKind | undefined): Promise<void> {
    const sent = this.#till.ask(kind)
    const tillId = this.#till.books.facts.identity?.id
    const { answer, atMs } = await sendTimed(api, { storeId, tillId }, sent.request)
    this.#closing.signal.throwIfAborted()
    this.#till.noteDecimals(api.currencyDecimals)
    this.#till.takeAnswer(sent, answer)
    if (!Number.isNaN(atMs)) this.#till.noteClock(atMs)
  }

  /** What is due besides the usual exchange. */
  *#extraKinds(): Generator<RequestKind> {
    const { facts, floor } = this.#till.books
    if (facts.owed.length > 0) yield 'owed reports'
    // The shelves in a journal of version 1 have no codes.
    const lacksCodes = [...floor.shelves.values()].some(({ sku }) => sku === undefined)
    if (!lacksCodes && !this.#wantsAllShelves) return
    this.#wantsAllShelves = false
    yield 'all shelves'
  }

  #fail(sinceMs: number, problem: string, isKeyRefused = false): void {
    if (this.#closing.signal.aborted) return
    this.problem = problem
    this.#till.noteFailure(sinceMs, { isKeyRefused })
  }
}
