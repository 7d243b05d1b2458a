/** Reads the views of a group at all its replicas, so that none can hide a wrong row. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../cluster/cluster.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { auditDefinition, pageKeysMax, pageTimeoutMs } from '../../replication/audit/service.ts'
import { isHalt } from '../../replication/halt/halt.ts'
import type { Difference } from './difference.ts'

/** The record of one key as JSON, by the name of the replica that has it. */
export type Copies = ReadonlyMap<string, string>

/** Until a replica has answered once. One that hangs must not cost a whole page's time. */
const firstTimeoutMs = 15_000
/** For a group that has no leader at the moment, or is busy. */
const patienceMs = 10_000
const retryMs = 250
const attemptsMax = 3

type Reachable = { readonly config: Pick<Cluster['config'], 'engines' | 'clusterSecret'> }
type Replica = { readonly name: string; readonly client: RpcClient; hasAnswered: boolean }

export type GroupViews = Pick<AuditedGroup, 'keys' | 'read' | 'nowMs'>

export class AuditedGroup {
  readonly name: ReplicaGroup['name']
  /** Group time at the latest read. */
  nowMs = 0
  readonly #replicas: readonly Replica[]
  /** Why replicas are no longer asked, by their names. */
  readonly #silent = new Map<string, string>()
  /** Those that the group's own consistency check has found to be wrong. */
  readonly #diverged = new Set<string>()
  /** All members have the same PostgreSQL, so any one will do. */
  readonly #isShared: boolean

  /** `pinned`: the identity that its replicas must have. */
  constructor({ config }: Reachable, { kind, name, members }: ReplicaGroup, pinned?: string) {
    this.name = name
    this.#isShared = config.engines[kind] === 'postgres'
    this.#replicas = members.map((member) => ({
      name: `${name}-${member.id}`,
      client: new RpcClient(member, { group: kind, secret: config.clusterSecret }, pinned),
      hasAnswered: false,
    }))
  }

  /** How many copies of the rows it reads. */
  get copies(): number {
    return this.#isShared ? 1 : this.#replicas.length - this.#silent.size
  }

  /** The replicas whose rows it has not seen, each with the reason. */
  get leftOut(): [name: string, reason: string][] {
    return this.#isShared ? [] : [...this.#silent]
  }

  /** The next keys at each replica. Rejects with an AppError. */
  async keys(view: string, after: string): Promise<string[]> {
    const request = { view, after, limit: pageKeysMax }
    const answers = await this.#ask(({ client }, deadline) =>
      client.call(auditDefinition().ListKeys, request, deadline()),
    )
    return [...answers.values()].flatMap(({ keys }) => keys)
  }

  /** In the order of the keys. Rejects with an AppError. */
  async read(view: string, keys: readonly string[]): Promise<Copies[]> {
    const answers = await this.#ask(async ({ client }, deadline) => {
      const records: string[] = []
      while (records.length < keys.length) {
        const request = { view, keys: keys.slice(records.length) }
        const reply = await client.call(auditDefinition().ReadRecords, request, deadline())
        records.push(...reply.json)
        this.nowMs = reply.groupTimeMs
        for (const id of reply.diverged) this.#diverged.add(`${this.name}-${id}`)
      }
      return records
    })
    const all = [...answers]
    return keys.map((_, place) => new Map(all.map(([name, json]) => [name, json[place] as string])))
  }

  /** The rows of these replicas cannot be read any more. Call it after read(). */
  stoppedAsWrong(): Difference[] {
    return this.leftOut.flatMap(([name]) => {
      const sentence = `${name} has stopped because its rows differ from the majority's. See ./agora status.`
      return this.#diverged.has(name)
        ? { kind: 'replicas', subject: name, facts: {}, sentence }
        : []
    })
  }

  close(): void {
    for (const { client } of this.#replicas) client.close()
  }

  /** A replica that fails while others answer is left out from then on. */
  async #ask<Answer>(call: Call<Answer>): Promise<Map<string, Answer>> {
    for (const giveUpAtMs = performance.now() + patienceMs; ; await sleep(retryMs)) {
      const { answers, failures } = await this.#askOnce(call)
      if (answers.size > 0 || failures.length === 0) {
        for (const [name, { message }] of failures) this.#silent.set(name, message)
        return answers
      }
      // Those that were left out may be back.
      this.#silent.clear()
      if (performance.now() < giveUpAtMs) continue
      const telling = failures.find(([, error]) => isHalt(error)) ?? failures[0]
      const [name, { message }] = telling as [string, AppError]
      const about = `No replica of ${this.name} can be read (${name}: ${message}).`
      throw new AppError('UNAVAILABLE', { message: about })
    }
  }

  async #askOnce<Answer>(call: Call<Answer>) {
    const answers = new Map<string, Answer>()
    const failures: [string, AppError][] = []
    const askOne = async (replica: Replica, attempt = 1): Promise<void> => {
      const startedAtMs = performance.now()
      const timeoutMs = replica.hasAnswered ? pageTimeoutMs : firstTimeoutMs
      try {
        const answer = await call(replica, () => ({ atUnixMs: Date.now() + timeoutMs }))
        answers.set(replica.name, answer)
        replica.hasAnswered = true
      } catch (error) {
        if (!(error instanceof AppError && isRetryable(error))) throw error
        const isWorthRepeating =
          attempt < attemptsMax && performance.now() - startedAtMs < patienceMs
        if (isWorthRepeating) await sleep(retryMs).then(() => askOne(replica, attempt + 1))
        else failures.push([replica.name, error])
      }
    }
    const answering = this.#replicas.filter(({ name }) => !this.#silent.has(name))
    if (!this.#isShared) await Promise.all(answering.map((replica) => askOne(replica)))
    else for (const replica of answering) if (answers.size === 0) await askOne(replica)
    return { answers: new Map([...answers].sort(([a], [b]) => (a < b ? -1 : 1))), failures }
  }
}

type Call<Answer> = (replica: Replica, deadline: () => { atUnixMs: number }) => Promise<Answer>
