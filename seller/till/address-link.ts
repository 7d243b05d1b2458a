/**
 * Fetches the addresses and notes of accepted orders. It runs beside the reports, which must not
 * wait while the customers group is down.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/tills.ts'
import type { Journal } from './journal.ts'

/** For so long after it was asked for, commands wait for an address. */
const PATIENCE_MS = 2_000

export class AddressLink {
  readonly #journal: Journal
  #isFetching = false
  #waiting: Promise<unknown> = Promise.resolve()

  constructor(journal: Journal) {
    this.#journal = journal
  }

  /** Begins a request if an address is missing. `newClient`: one that it may close. */
  fetch(storeId: number, newClient: () => ApiClient, signal: AbortSignal): void {
    if (this.#isFetching || this.#journal.addresses.areComplete(this.#journal.read())) return
    this.#isFetching = true
    const api = newClient()
    const fetched = this.#ask(api, storeId, signal).finally(() => {
      this.#isFetching = false
      api.close()
    })
    this.#waiting = Promise.race([fetched, sleep(PATIENCE_MS, undefined, { ref: false })])
    this.#waiting.catch(() => undefined)
  }

  /** Resolves when the latest request has ended, or has taken too long. Rejects if the disk fails. */
  async arrival(): Promise<void> {
    await this.#waiting.finally(() => {
      this.#waiting = Promise.resolve()
    })
  }

  async #ask(api: ApiClient, storeId: number, signal: AbortSignal): Promise<void> {
    try {
      const { call } = typedCalls<typeof operations>(api)
      const fetched = await call('GET /v1/stores/{id}/addresses', storeId)
      signal.throwIfAborted()
      this.#journal.write((books) => {
        this.#journal.addresses.keep(fetched, books)
        return []
      })
    } catch (error) {
      // The next exchange asks again.
      if (!signal.aborted && !(error instanceof ApiProblem)) throw error
    }
  }
}
