/**
 * Calls a group through any of its replicas. When one does not answer, sends the same request to
 * another one, until the deadline, or until the group is known to have an outage.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import type { MethodDefinition as TypedMethodDefinition } from '@grpc/proto-loader'
import { assert, unreachable } from '../../common/assert.ts'
import { backoff } from '../../common/backoff.ts'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError, awaitsUpgrade, type ErrorCode, errorTable } from '../../common/errors.ts'
import { type Random, seededRandom } from '../../common/random.ts'
import { startSpan } from '../observability/traces.ts'
import type { CallOutcome } from './call-stream.ts'
import { isServing } from './client.ts'
import { type ConnectionsOptions, ReplicaConnections } from './members/connections.ts'
import { askAvailability } from './outage/ask.ts'
import { OutageWatch } from './outage/outage-watch.ts'
import type { MethodName, RequestOf } from './proto.ts'
import { type Replica, Replicas } from './replicas.ts'
import { shortName } from './unary.ts'

type ReplyOf<Method> =
  Method extends TypedMethodDefinition<infer _Request, infer _Sent, infer _Received, infer Reply>
    ? Reply
    : never

export type CallOptions = {
  readonly deadline: Deadline
  /**
   * True for reads, and for writes with a request id. Otherwise only definite failures are
   * retried.
   */
  readonly idempotent: boolean
}

export type Served = {
  /** How long ago the group has answered a call that needs its majority. */
  sinceServedMs(): number
}

export type ReplicaClient<Definition extends ServiceDefinition> = Served & {
  /**
   * Rejects with the AppError of the service. If no replica could serve the call until the
   * deadline, rejects with the last failure, which is definite only if all failures were. See also
   * `unlessOutage`.
   */
  call<Name extends MethodName<Definition>>(
    method: Name,
    request: RequestOf<Definition[Name]>,
    options: CallOptions,
  ): Promise<ReplyOf<Definition[Name]>>
  /** Open calls fail. */
  close(): void
}

export type ReplicaClientOptions<Definition extends ServiceDefinition> = ConnectionsOptions & {
  readonly serviceDefinition: Definition
  /** How long to wait for one replica. Default: 3 s. */
  readonly attemptTimeoutMs?: number
  readonly checkIntervalMs?: number
  readonly random?: Random
}

type Failure = {
  readonly kind: 'failed'
  readonly error: AppError
  /** How much the error says about what is wrong. The caller is told the error that says most. */
  readonly weight: number
}

type Attempt = { readonly kind: 'reply'; readonly reply: unknown } | Failure

const weights = { noAnswer: 0, noConnection: 1, ownReason: 2 }

const HEALTH_CHECK_TIMEOUT_MS = 1_000
const TURNS_STAY_MS = 10_000
const BACKOFF_MS = { first: 20, max: 400 }
/** With less time left, an answer could not arrive in time. */
const ATTEMPT_MIN_MS = 2

export function createReplicaClient<Definition extends ServiceDefinition>(
  options: ReplicaClientOptions<Definition>,
): ReplicaClient<Definition> {
  const { members, serviceDefinition, group, logger, longPollMs = 0 } = options
  const attemptTimeoutMs = (options.attemptTimeoutMs ?? 3_000) + longPollMs
  assert(members.length > 0, 'a group has members')
  const random = options.random ?? seededRandom(Math.floor(Math.random() * 2 ** 32))
  const replicas = new Replicas({
    checkHealth(index) {
      const { client, identity } = connections.at(index)
      return isServing(client, HEALTH_CHECK_TIMEOUT_MS, identity).catch(() => false)
    },
    checkIntervalMs: options.checkIntervalMs ?? 500,
    nowMs: () => performance.now(),
    random,
    logger,
  })
  const connections = new ReplicaConnections({
    ...options,
    replicas,
    onSilent: () => suspect(),
    onChange: () => outage.replicasChanged(),
  })
  // A process may have several clients of one group, and each finds out for itself.
  const about = { group, service: Object.values(serviceDefinition)[0]?.path.split('/')[1] }
  const outage = new OutageWatch({
    replicas: () => connections.indexes(),
    ask(index) {
      const { client, identity } = connections.at(index)
      return askAvailability(client, identity)
    },
    onBegin({ reason, silent }) {
      logger.warn({ ...about, reason }, 'a group has an outage: requests that need it fail at once')
      for (const index of silent) {
        replicas.failed(replicas.at(index), 'no answer in an outage')
        connections.at(index).stream.closeIfSilent(performance.now())
      }
    },
    onEnd(index) {
      logger.info(about, 'the outage of a group is over')
      replicas.succeeded(replicas.at(index))
    },
    nowMs: () => performance.now(),
  })
  /** By method: where such a call has lately waited for its turn. That replica then seems slow. */
  const turns = new Map<string, { readonly replica: Replica; readonly untilMs: number }>()
  let isClosed = false

  /** Undefined if all that are worth asking have been tried. */
  function choose(tried: ReadonlySet<number>, isLocal: boolean, givesUp: boolean) {
    const survivor = isLocal ? outage.survivors().find((index) => !tried.has(index)) : undefined
    if (survivor !== undefined) return replicas.at(survivor)
    return givesUp ? undefined : replicas.choose(tried)
  }

  /** An account's expensive writes take turns at one replica. At each of five, they would not. */
  function placeOfTurns(method: string): Replica | undefined {
    const known = turns.get(method)
    return known?.replica.isHealthy && performance.now() < known.untilMs ? known.replica : undefined
  }

  function suspect(): void {
    outage.suspect()
    connections.suspect()
  }

  async function attempt(
    replica: Replica,
    method: MethodDefinition<unknown, unknown>,
    request: unknown,
    deadline: Deadline,
  ): Promise<Attempt> {
    const { stream } = connections.at(replica.index)
    const startedAtMs = performance.now()
    const { requestId } = deadline
    const atUnixMs = Math.min(deadline.atUnixMs, Date.now() + attemptTimeoutMs)
    const attributes = { 'server.address': replica.address }
    const start = { name: shortName(method.path), kind: 'client', attributes } as const
    const span = startSpan(start, { ...deadline, atUnixMs })
    const callsBefore = replica.openCalls
    replica.openCalls += 1
    const outcome = await stream.call(method, request, span.deadline).finally(() => {
      replica.openCalls -= 1
      connections.closeRemoved()
    })
    const tookMs = performance.now() - startedAtMs - longPollMs
    replicas.noteDuration(replica, { method: method.path, tookMs, callsBefore })
    span.end({ code: codeOf(outcome) })
    switch (outcome.kind) {
      case 'reply':
        replicas.succeeded(replica, requestId)
        if (!isClosed) connections.prepareFailoverFrom(replica)
        return { kind: 'reply', reply: outcome.reply }
      case 'refused': {
        // A replica that is overloaded, or refuses this one call until an upgrade, is still healthy.
        const error = outcome.error.details.notServed ? awaitsUpgrade(outcome.error) : outcome.error
        const isOfCall = error.details.awaitsUpgrade === true || error.details.isOtherPart === true
        const isDown = error.code === 'UNAVAILABLE' && !isOfCall
        if (isDown) {
          replicas.failed(replica, error.message, requestId)
          suspect()
        } else replicas.succeeded(replica, requestId)
        return { kind: 'failed', error, weight: weights.ownReason }
      }
      case 'failed':
        return { kind: 'failed', error: outcome.error, weight: weights.noConnection }
      case 'disconnected':
        replicas.failed(replica, outcome.error.message, requestId)
        // If all servers connected to all replicas now, that would slow down the failover. Should the
        // next replica be silent or refuse, they do so then.
        if (!replicas.hasHealthy) suspect()
        return { kind: 'failed', error: outcome.error, weight: weights.noConnection }
      case 'timeout': {
        // One that has lately answered other calls is busy. With more such calls it counts as slow.
        const isBusy = replica.answeredAtMs > performance.now() - attemptTimeoutMs / 2
        if (atUnixMs < deadline.atUnixMs && !isBusy) {
          replicas.failed(replica, `no answer within ${attemptTimeoutMs} ms`, requestId)
          stream.closeIfSilent(startedAtMs)
        } else void replicas.doubted(replica.index, requestId)
        const message = `${replica.address} did not answer in time`
        const error = new AppError('DEADLINE_EXCEEDED', { message, definite: false })
        return { kind: 'failed', error, weight: weights.noAnswer }
      }
      default:
        return unreachable(outcome)
    }
  }

  return {
    async call(name, request, { deadline, idempotent }) {
      const method = serviceDefinition[name] as MethodDefinition<unknown, unknown> | undefined
      assert(method !== undefined, `the service has a method ${name}`)
      const isLocal = needsNoMajority(name, request, deadline)
      const tried = new Set<number>()
      let rounds = 0
      let reason: Failure | undefined
      let allDefinite = true
      let waitsAt = placeOfTurns(name)
      while (!isClosed && remainingMs(deadline, Date.now()) >= ATTEMPT_MIN_MS) {
        const backoffMs = backoff(rounds, BACKOFF_MS)
        const hopeless = deadline.waitsInOutage === false ? outage.reason : undefined
        if (waitsAt && !connections.indexes().includes(waitsAt.index)) waitsAt = undefined
        const replica =
          (hopeless === undefined && waitsAt) || choose(tried, isLocal, hopeless !== undefined)
        if (replica === undefined) {
          if (hopeless !== undefined) throw outageError(hopeless, allDefinite)
          if (deadline.waitsForUpgrade === false && reason?.error.details.awaitsUpgrade) break
          // Waiting for the object store would tie up what purchases need.
          if (reason?.error.details.pictureStore === true) break
          // All have failed: wait a little and start again.
          tried.clear()
          await pause(random.integer(backoffMs / 2, backoffMs), deadline)
          rounds += 1
          continue
        }
        tried.add(replica.index)
        const result = await attempt(replica, method, request, deadline)
        if (!isLocal && isSignOfMajority(result)) outage.served(replica.index)
        // biome-ignore lint/suspicious/noExplicitAny: the generated types relate name and reply.
        if (result.kind === 'reply') return result.reply as any
        const { error } = result
        if (errorTable[error.code].retry !== 'elsewhere') throw error
        if (reason === undefined || result.weight >= reason.weight) reason = result
        allDefinite &&= error.definite
        waitsAt = error.details.waitsForTurn === true ? replica : undefined
        if (waitsAt) turns.set(name, { replica, untilMs: performance.now() + TURNS_STAY_MS })
        if (!idempotent && !error.definite) break
        // All replicas have the same object store, and belong to the same marketplace.
        if (error.details.storeTimedOut === true || error.details.isOtherPart === true) break
        const isBusy = error.code === 'OVERLOADED' && error.details.pictureStore !== true
        if (isBusy) await pause(random.integer(5, 2 * backoffMs), deadline)
      }
      throw finalError(reason?.error, allDefinite)
    },
    sinceServedMs: () => outage.sinceServedMs,
    close() {
      isClosed = true
      replicas.close()
      outage.close()
      connections.close()
    },
  }
}

/** `ReadContext` and the request for a status are in shared.proto. */
export function needsNoMajority(name: string, request: unknown, { older }: Deadline): boolean {
  const { context } = request as { readonly context?: { readonly local?: boolean } | null }
  return older !== undefined || context?.local === true || name === 'GetStatus'
}

/** A group that is too busy for a call has no outage. */
function isSignOfMajority(result: Attempt): boolean {
  if (result.kind === 'reply') return true
  const { code } = result.error
  return (
    result.weight === weights.ownReason && code !== 'UNAVAILABLE' && code !== 'DEADLINE_EXCEEDED'
  )
}

function outageError(message: string, definite: boolean): AppError {
  return new AppError('UNAVAILABLE', { message, definite, details: { outage: true } })
}

function codeOf(outcome: CallOutcome): ErrorCode | undefined {
  if (outcome.kind === 'timeout') return 'DEADLINE_EXCEEDED'
  return outcome.kind === 'reply' ? undefined : outcome.error.code
}

function finalError(last: AppError | undefined, definite: boolean): AppError {
  if (last === undefined) return new AppError('DEADLINE_EXCEEDED', { definite: true })
  const { message, fields, details } = last
  const code = last.code === 'REQUEST_TOO_OLD' ? 'UNAVAILABLE' : last.code
  return new AppError(code, { message, definite, fields, details, cause: last })
}

/** Ends at the deadline. */
async function pause(durationMs: number, deadline: Deadline): Promise<void> {
  await sleep(Math.min(durationMs, remainingMs(deadline, Date.now())))
}
