/** Stores the promises of this replica, and asks the other members for theirs. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientBase } from 'pg'
import { parseReport } from '../operator/report.ts'
import { groupDefinition } from '../operator/service.ts'
import { inTouchMs, type Promised, promiseSchema } from './halt.ts'
import type { AskOthers } from './others.ts'

export async function storedPromises(connection: Pick<ClientBase, 'query'>): Promise<Promised[]> {
  const { rows } = await connection.query(`SELECT to_regclass('replica.promises') AS found`)
  if (rows[0].found === null) return []
  return (await connection.query('SELECT attempt, index, place, type FROM replica.promises')).rows
}

/** The commits of `connection` must be synchronous. */
export async function storePromise(connection: ClientBase, promise: Promised): Promise<void> {
  await connection.query(`
    CREATE TABLE IF NOT EXISTS replica.promises (
      attempt text PRIMARY KEY,
      index   bigint NOT NULL,
      place   integer NOT NULL,
      type    text NOT NULL
    )`)
  const { attempt, index, place, type } = promise
  await connection.query(
    'INSERT INTO replica.promises VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING',
    [attempt, index, place, type],
  )
}

export type InquiryOptions = {
  /** How long ago the latest barrier of this replica began. */
  readonly barrierAgeMs: () => number
  readonly askOthers: AskOthers
  readonly nowMs: () => number
  /** No majority has answered, and the replica goes on without. */
  readonly onGiveUp: () => void
}

const retryMs = 100
/** A member may reach its leader and nobody else. The verdict stops it if it was wrong to go on. */
const giveUpAfterMs = 10_000

export class Inquiry {
  readonly #options: InquiryOptions
  #isStopped = false
  #askedAtMs = -Infinity

  constructor(options: InquiryOptions) {
    this.#options = options
  }

  /** The promises of a majority. Undefined: this replica is in touch, and need not ask. */
  ask(): Promise<Promised[]> | undefined {
    const { barrierAgeMs, nowMs } = this.#options
    const isInTouch = barrierAgeMs() < inTouchMs || nowMs() - this.#askedAtMs < inTouchMs
    return isInTouch ? undefined : this.#askMajority()
  }

  /** The promises of a majority, asked for just now. Undefined: no majority answers. */
  async askNow(): Promise<Promised[] | undefined> {
    const found: Promised[] = []
    return (await this.#askOnce(found)) ? found : undefined
  }

  /** An inquiry under way then ends soon, and none succeeds any more. */
  stop(): void {
    this.#isStopped = true
  }

  async #askMajority(): Promise<Promised[]> {
    const { nowMs, onGiveUp } = this.#options
    const found: Promised[] = []
    for (const giveUpAtMs = nowMs() + giveUpAfterMs; ; await sleep(retryMs)) {
      if (this.#isStopped) return await sleep(retryMs, found)
      const beganAtMs = nowMs()
      const hasMajority = await this.#askOnce(found)
      if (!hasMajority && nowMs() < giveUpAtMs) continue
      if (!hasMajority) onGiveUp()
      this.#askedAtMs = beganAtMs
      return found
    }
  }

  async #askOnce(found: Promised[]): Promise<boolean> {
    return await this.#options.askOthers(async (client, deadline) => {
      const { json } = await client.call(groupDefinition().GetStatus, {}, deadline)
      found.push(...(parseReport(json)?.promises ?? []).map((one) => promiseSchema.parse(one)))
    })
  }
}
