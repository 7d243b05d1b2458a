/** Reads the recording of one member, and puts its events on the clock of this machine. */
import { AppError } from '../../../common/errors.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import type { Recording } from '../../../replication/recording/events.ts'
import { monotonicMs } from '../../../replication/recording/recorder.ts'
import { recordingsDefinition } from '../../../replication/recording/service.ts'
import type { PlannedProcess } from '../plan.ts'
import { type ClusterEvent, slowDelayMs } from './events.ts'

const timeoutMs = 2_000

export class WatchedMember {
  readonly #name: string
  readonly #client: RpcClient
  readonly #calls = recordingsDefinition()
  #before: Recording | undefined
  /** What must be added to the member's times. On the same machine it stays 0. */
  #offsetMs = 0

  constructor(plan: PlannedProcess) {
    this.#name = plan.name
    this.#client = new RpcClient(plan, plan)
  }

  /** What has happened since the last call. Undefined: the member does not answer. */
  async read(): Promise<ClusterEvent[] | undefined> {
    const { id = '', next: from = 0 } = this.#before ?? {}
    const askedAtMs = monotonicMs()
    const reply = await orNothing(this.#client.call(this.#calls.Read, { id, from }, deadline()))
    if (reply === undefined) return undefined
    const recording: Recording = JSON.parse(reply.json)
    const { nowMs, load } = recording
    // The member read its clock between our request and its reply. That bounds the offset.
    const hereMs = Math.min(Math.max(nowMs + this.#offsetMs, askedAtMs), monotonicMs())
    this.#offsetMs = hereMs - nowMs
    const before = recording.id === id ? this.#before?.load : undefined
    const writes = load.writes - (before ?? load).writes
    const writesMs = load.writesMs - (before ?? load).writesMs
    const queues = [load.waitingCalls, load.toApply]
    const hasChanged =
      writes > 0 || queues.join() !== [before?.waitingCalls, before?.toApply].join()
    this.#before = recording
    return [
      ...recording.events,
      ...(hasChanged ? [{ kind: 'load' as const, ...load, writes, writesMs, atMs: nowMs }] : []),
    ].map((event) => ({ ...event, process: this.#name, atMs: event.atMs + this.#offsetMs }))
  }

  /** Lasts for a few seconds. False: the member does not answer. */
  async disturb(how: 'cutOff' | 'slow' | undefined): Promise<boolean> {
    const wanted = { isCutOff: how === 'cutOff', delayMs: how === 'slow' ? slowDelayMs : 0 }
    return (
      (await orNothing(this.#client.call(this.#calls.Disturb, wanted, deadline()))) !== undefined
    )
  }

  close(): void {
    this.#client.close()
  }
}

const deadline = () => ({ atUnixMs: Date.now() + timeoutMs })

function orNothing<Reply>(call: Promise<Reply>): Promise<Reply | undefined> {
  return call.catch((error) => {
    if (error instanceof AppError) return undefined
    throw error
  })
}
