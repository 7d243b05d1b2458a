/** The gRPC service of halt.proto: a replica's part in a refusal and in a block. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import { unary } from '../../platform/rpc/unary.ts'
import type { Role } from '../../platform/secrets/cluster-secret.ts'
import { parseRequest } from '../replica/requests.ts'
import type { ReplicatedLog } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { type VerdictBody, verdictCommand } from '../state-machine/group-commands.ts'
import type { Block } from './blocks.ts'
import type { Gate } from './gate.ts'
import type { RefusalsDefinition, RefusalsHandlers } from './gen/index.ts'
import { isSameEntry, nameOf, type Promised, promiseSchema } from './halt.ts'

/** The parts of one replica that a refusal needs. */
export type Refusing = {
  readonly gate: Pick<
    Gate<never>,
    'halt' | 'isRefused' | 'keep' | 'forget' | 'verdictOn' | 'openPromises'
  >
  readonly log: Pick<ReplicatedLog<Command<VerdictBody>, unknown>, 'submit' | 'status'> & {
    batchEnded(): Promise<void>
  }
  /** Resolves when it is durable. */
  readonly store: (promise: Promised) => Promise<void>
}

/** What else a replica is asked. Both reject with an AppError. */
export type Inquiries = {
  departed(index: number): Promise<MemberId[]>
  exchangeBlocks(message: unknown): Promise<{ blocks: Block[]; build: string; types: string[] }>
}

const pollMs = 20

export function refusalsDefinition(): RefusalsDefinition {
  return loadService('replication/halt/halt.proto', 'agora.halt.v1.Refusals')
}

export function refusalsService(
  replica: Refusing & Inquiries,
  group: Role,
  requestLog: RequestLog,
): RpcService {
  const implementation: RefusalsHandlers = {
    Prepare: unary(
      async (message) => ({
        hasApplied: !(await prepare(replica, parseRequest(promiseSchema, message))),
      }),
      { requestLog },
    ),
    Decide: unary(
      async ({ attempt, isRefused }, { deadline }) => {
        const promise = parseRequest(promiseSchema, attempt)
        requestLog.of(deadline.requestId).warn({ ...promise, isRefused }, 'ordering a verdict')
        return { isRefused: await decide(replica, promise, isRefused, deadline) }
      },
      { requestLog },
    ),
    GetDeparted: unary(async ({ index }) => ({ members: await replica.departed(index) }), {
      requestLog,
    }),
    ExchangeBlocks: unary((message) => replica.exchangeBlocks(message), { requestLog }),
  }
  const callersOf = { ExchangeBlocks: [group] }
  return { definition: refusalsDefinition(), implementation, callers: [], callersOf }
}

/** Resolves with false if this replica has applied the entry already. */
export async function prepare({ gate, log, store }: Refusing, promise: Promised): Promise<boolean> {
  gate.keep(promise)
  await log.batchEnded()
  if (log.status().appliedIndex >= promise.index) {
    gate.forget(promise)
    return false
  }
  await store(promise)
  return true
}

/**
 * Resolves with whether the entry is refused. It does not wait for the verdict's result, because the
 * replica may halt again before it has applied the log up to there.
 */
export async function decide(
  { gate, log }: Refusing,
  promise: Promised,
  isRefused: boolean,
  deadline: Deadline,
): Promise<boolean> {
  const { attempt, index, place } = promise
  let failure: unknown
  // Another attempt may be faster.
  const outcome = (): boolean | undefined =>
    gate.isRefused(promise) || gate.verdictOn(attempt)?.isRefused
  if (outcome() === undefined) {
    requireHalt(gate, promise, isRefused)
    log.submit(verdictCommand({ attempt, index, place, isRefused }), deadline).catch((error) => {
      failure = error
    })
  }
  for (; ; await sleep(pollMs)) {
    const known = outcome()
    if (known !== undefined) return known
    if (failure !== undefined) throw failure
    if (remainingMs(deadline, Date.now()) === 0) {
      throw new AppError('DEADLINE_EXCEEDED', { definite: false })
    }
  }
}

/** A verdict on an entry that the replicas apply nevertheless would stop them all. */
function requireHalt(gate: Refusing['gate'], promise: Promised, isRefused: boolean): void {
  const { halt } = gate
  const isWaiting =
    halt?.index === promise.index &&
    gate.openPromises(promise.index).some(({ attempt }) => attempt === promise.attempt)
  const hasFailed = halt?.error !== undefined && halt.isRefusable && isSameEntry(halt, promise)
  if (isWaiting && (hasFailed || !isRefused)) return
  const message = `This replica has not halted at ${nameOf(promise)}, or that cannot be refused`
  throw new AppError('UNAVAILABLE', { message })
}
