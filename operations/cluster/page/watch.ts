/** Collects the events of all processes of a cluster, and does to them what the buttons ask for. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { connectionProblem } from '../../../platform/connection.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import type { Recording } from '../../../replication/recording/events.ts'
import { monotonicMs } from '../../../replication/recording/recorder.ts'
import { recordingsDefinition } from '../../../replication/recording/service.ts'
import type { Cluster } from '../cluster.ts'
import type { ClusterConfig } from '../config.ts'
import { killProcess } from '../control/control.ts'
import { isDatabaseGroup, planCluster, type PlannedProcess } from '../plan.ts'
import {
  isPaused,
  type RecordedProcess,
  recordedProcesses,
  runningProcesses,
  signalProcess,
} from '../processes/running.ts'
import { handSettingsTo } from '../settings/apply.ts'
import {
  type Action,
  type ClusterEvent,
  type Condition,
  eventsSince,
  keptMs,
  type PageUpdate,
  slowDelayMs,
} from './events.ts'

const memberEveryMs = 200
const othersEveryMs = 1_000
/** Some ten seconds of ten members that are as busy as they can record. */
const eventsMax = 50_000

const timeoutMs = 2_000

type Watched = {
  readonly plan: PlannedProcess
  /** Undefined: it is a server. */
  readonly member: WatchedMember | undefined
  /** Undefined: it has not been asked yet. */
  answers?: boolean
  link?: 'cutOff' | 'slow' | undefined
  condition?: Condition
  /** When the condition began. */
  sinceMs?: number
}

/** Watches from its creation until stop(). Links that were cut or slowed down then recover. */
export class ClusterWatch {
  readonly #id = randomUUID()
  readonly #cluster: Cluster
  readonly #config: () => ClusterConfig
  readonly #onError: (error: unknown) => void
  readonly #watched = new Map<string, Watched>()
  #running: readonly RecordedProcess[] = []
  #events: (ClusterEvent & { readonly number: number })[] = []
  #next = 0
  #isStopped = false

  /** `config`: with the present members. */
  constructor(cluster: Cluster, config: () => ClusterConfig, onError: (error: unknown) => void) {
    this.#cluster = cluster
    this.#config = config
    this.#onError = onError
    this.#repeat(
      othersEveryMs,
      () => !this.#isStopped,
      async () => this.#tend(),
    )
  }

  /** The events from `from` on, or all of them if `id` is that of an earlier watch. */
  update(request: { readonly id: string; readonly from: number }): PageUpdate {
    const from = request.id === this.#id ? request.from : 0
    return {
      id: this.#id,
      nowMs: monotonicMs(),
      next: this.#next,
      processes: [...this.#watched.keys()],
      events: this.#events.slice(this.#events.findLastIndex(({ number }) => number < from) + 1),
    }
  }

  /** Throws INVALID_ARGUMENT, UNAVAILABLE. */
  async act(name: string, action: Action): Promise<void> {
    const { directory } = this.#cluster
    const watched = this.#watched.get(name)
    if (watched === undefined) throw refusal(`There is no process ${name}`)
    const running = this.#findRunning().find(({ process }) => process.name === name)
    const signal = (what: NodeJS.Signals) =>
      running && signalProcess(running.part, running.process, what)
    const notRunning = new AppError('UNAVAILABLE', {
      message: `${name} is not running. Bring it back first`,
    })
    if (action === 'kill') {
      watched.link = undefined
      killProcess(directory, name)
    } else if (action === 'pause') {
      if (!signal('SIGSTOP')) throw notRunning
    } else if (action === 'bringBack') {
      const isIt = ({ process }: RecordedProcess): boolean => process.name === name
      const found = directory.isHeldDown(name) ? recordedProcesses(directory).find(isIt) : undefined
      const message = found && (await handSettingsTo(found))
      if (message !== undefined) throw new AppError('UNAVAILABLE', { message })
      directory.release(name)
      signal('SIGCONT')
      if (watched.link !== undefined) await this.#disturb(watched, undefined)
    } else {
      if (watched.member === undefined) throw refusal(`${name} is not a member of a group`)
      if (!(await this.#disturb(watched, action === 'cutOff' ? 'cutOff' : 'slow'))) throw notRunning
    }
    // A signal takes a moment to show.
    this.#noteCondition(watched, action === 'pause' ? { condition: 'paused' } : {})
  }

  stop(): void {
    this.#isStopped = true
    for (const { member } of this.#watched.values()) member?.close()
    this.#watched.clear()
  }

  async #disturb(watched: Watched, how: Watched['link']): Promise<boolean> {
    // Set before the call, so that #tend() does not renew the old disturbance.
    watched.link = how
    const isDone = (await watched.member?.disturb(how)) === true
    if (!isDone && watched.link === how) watched.link = undefined
    return isDone
  }

  #findRunning(): readonly RecordedProcess[] {
    this.#running = runningProcesses(this.#cluster.directory)
    return this.#running
  }

  /** Follows changes of the members, renews what was done to links, and forgets old events. */
  #tend(): void {
    this.#findRunning()
    const config = this.#config()
    const plans = planCluster(config)
      // Nothing that the page says about members is true of a group without a protocol.
      .filter(({ group }) => !isDatabaseGroup(group) || config.engines[group] !== 'postgres')
    for (const [name, { plan, member, link }] of this.#watched) {
      if (link !== undefined) member?.disturb(link).catch(this.#onError)
      if (
        plans.some((one) => one.name === name && one.host === plan.host && one.port === plan.port)
      )
        continue
      member?.close()
      this.#watched.delete(name)
    }
    for (const plan of plans) if (!this.#watched.has(plan.name)) this.#watch(plan)
    const oldestMs = this.#events.at(-eventsMax)?.atMs ?? -Infinity
    this.#events = eventsSince(this.#events, Math.max(oldestMs, monotonicMs() - keptMs))
  }

  #watch(plan: PlannedProcess): void {
    const { name, group } = plan
    const isMember = isDatabaseGroup(group)
    const watched: Watched = { plan, member: isMember ? new WatchedMember(plan) : undefined }
    this.#watched.set(name, watched)
    const isWatched = (): boolean => this.#watched.get(name) === watched
    this.#repeat(isMember ? memberEveryMs : othersEveryMs, isWatched, async () => {
      this.#noteCondition(watched)
      // A paused process would not answer, and connections would pile up at it.
      if (watched.condition === 'paused') return
      const events = await watched.member?.read()
      watched.answers = isMember ? events !== undefined : (await connectionProblem(plan)) === ''
      // A member that is back has been so since its first event, and may have voted meanwhile.
      this.#noteCondition(watched, { sinceMs: events?.[0]?.atMs })
      for (const event of events ?? []) this.#add(event)
    })
  }

  #noteCondition(
    watched: Watched,
    known: { condition?: Condition; sinceMs?: number | undefined } = {},
  ): void {
    const { condition = this.#conditionOf(watched), sinceMs = monotonicMs() } = known
    if (condition === undefined || condition === watched.condition) return
    if (condition === 'killed') watched.answers = false
    watched.condition = condition
    watched.sinceMs = Math.max(watched.sinceMs ?? -Infinity, sinceMs)
    this.#add({ kind: 'condition', condition, process: watched.plan.name, atMs: watched.sinceMs })
  }

  #conditionOf({ plan: { name }, answers, link }: Watched): Condition | undefined {
    if (this.#cluster.directory.isHeldDown(name)) return 'killed'
    const pid = this.#running.find(({ process }) => process.name === name)?.process.pid
    if (pid !== undefined && isPaused(pid)) return 'paused'
    if (answers === undefined) return undefined
    return answers ? (link ?? 'up') : 'silent'
  }

  #add(event: ClusterEvent): void {
    this.#events.push({ ...event, number: this.#next })
    this.#next += 1
  }

  /** This runs in the process that supervises the cluster, so no error may get out. */
  async #repeat(
    everyMs: number,
    isWanted: () => boolean,
    work: () => Promise<void>,
  ): Promise<void> {
    while (isWanted()) {
      await work().catch(this.#onError)
      await sleep(everyMs, undefined, { ref: false })
    }
  }
}

const refusal = (message: string) => new AppError('INVALID_ARGUMENT', { message })

/** Reads the recording of one member, and puts its events on the clock of this machine. */
class WatchedMember {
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
