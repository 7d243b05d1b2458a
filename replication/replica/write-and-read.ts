/**
 * How a db-* service answers a call.
 *
 *   write   parse the request → submit the command → reply with its result
 *   read    parse the request → wait for the barrier → query the data → reply
 */
import type { Pool } from 'pg'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { isTimeout, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { isFileTrouble, isPassing } from '../../platform/postgres/errors.ts'
import { traceQueries } from '../../platform/postgres/trace-queries.ts'
import { type UnaryCall, type UnaryMethod, unary } from '../../platform/rpc/unary.ts'
import { inSpan } from '../../platform/observability/traces.ts'
import type { AppliedResult } from '../state-machine/application.ts'
import type { Client, CostlyCalls } from './costly-calls.ts'
import { type CostlyWrites, type Estimate, largeWeight } from './costly-writes.ts'
import type { AnyCommand, Submission } from './declarations.ts'
import type { ServiceContext } from './plan.ts'
import {
  contextOfCommand,
  type Parser,
  parseRequest,
  resultOf,
  type WriteContext,
} from './requests.ts'

export type WriteRequest = { readonly context: WriteContext | null }
/** `context` is the `ReadContext` of platform/rpc/shared.proto. */
export type ReadRequest = {
  readonly context?:
    | ({ readonly local: boolean; readonly leaseMs?: number } & Partial<Client>)
    | null
}

/** `shape` turns the request into a command, and `reply` gets the command's value. */
export function writeCall<Body extends { readonly type: string }, Value, Reply>(
  { log, reads, groupTimeMs, databaseWatch, requestLog }: ServiceContext<Body>,
  shape: Parser<Body>,
  reply: (value: Value, replayed: boolean) => Reply,
  { callersWith, costlyFor, weigh, answersAfterMs }: Partial<AnyCommand> = {},
  costlyWrites?: CostlyWrites,
  submitWith = ({ request, body, submit }: Submission<Body>): Promise<AppliedResult> =>
    submit(request, body),
): UnaryMethod<WriteRequest, Reply> {
  return unary(
    async (message, { deadline, caller }) => {
      const body = parseRequest(shape, message)
      const callers = callersWith?.(body as never)
      if (callers && !['operator', ...callers].includes(caller() ?? '')) {
        throw new AppError('FORBIDDEN', { message: `Only the operator may give this ${body.type}` })
      }
      const request = contextOfCommand(message.context, groupTimeMs())
      const account = costlyFor?.(body as never)
      const submit: Submission<Body>['submit'] = (request, body) => {
        const order = () => log.submit({ request, body: body as Body }, deadline)
        if (account === undefined || costlyWrites === undefined) return databaseWatch.answer(order)
        // If the rows cannot be read, the write still gets its turn as a large one.
        const estimate = async (): Promise<Estimate> =>
          (await weigh?.(body as never, reads).catch(() => undefined)) ?? { weight: largeWeight }
        return databaseWatch.answer(() =>
          costlyWrites.run({ account: `${account}`, weigh: estimate }, deadline, order),
        )
      }
      const result = await submitWith({ request, body, deadline, submit })
      const { value, replayed } = resultOf<Value>(result)
      if (answersAfterMs !== undefined) await new Promise((end) => setTimeout(end, answersAfterMs))
      return reply(value, replayed)
    },
    { requestLog },
  )
}

export type Reader = Pick<
  ServiceContext<never>,
  'log' | 'reads' | 'ageMs' | 'databaseWatch' | 'requestLog'
>

/**
 * `shape` turns the request into a query, and `answer` looks it up: in the rows that are in memory,
 * or with SQL. The reply reflects every write that any replica acknowledged before the call. A
 * caller that asks for `local` skips the barrier and gets what this replica has, which may be out
 * of date. One that accepts `older` data skips it if the last barrier is recent enough, and is told
 * its age. With `costlyReads`, clients share the time, because the cost depends on what they ask for.
 */
export function readCall<Request extends ReadRequest, Query, Reply>(
  { log, reads, ageMs, databaseWatch, requestLog }: Reader,
  shape: Parser<Query>,
  answer: (reads: ReadSource, query: Query) => Promise<Reply>,
  costlyReads?: CostlyCalls,
): UnaryMethod<Request, Reply> {
  const read = async (query: Query, deadline: Deadline): Promise<Reply> => {
    requireFreeConnection(reads.pool)
    try {
      return await answer(traced(reads, deadline), query)
    } catch (error) {
      if (isFileTrouble(error)) throw unreadable(error)
      if (error instanceof AppError || !isPassing(error)) throw error
      if (isTimeout(error)) throw slow(error)
      const message = 'This replica cannot reach its database at the moment'
      throw new AppError('UNAVAILABLE', { message, cause: error })
    }
  }
  const isRecentEnough = ({ maxAgeMs, onAge }: NonNullable<UnaryCall['older']>): boolean => {
    const knownMs = ageMs()
    if (knownMs <= maxAgeMs) onAge(knownMs)
    return knownMs <= maxAgeMs
  }
  return unary(
    (message, { deadline, older }) =>
      databaseWatch.answer(async () => {
        const query = parseRequest(shape, message)
        const { local = false, leaseMs = 0, address = '', accountId = 0 } = message.context ?? {}
        const isLeased = leaseMs > 0 && ageMs() < leaseMs
        const isKnown = local || isLeased || (older !== undefined && isRecentEnough(older))
        if (!isKnown) await inSpan({ name: 'barrier' }, deadline, () => log.barrier(deadline))
        const run = (): Promise<Reply> => read(query, deadline)
        if (costlyReads === undefined) return await run()
        return await costlyReads.run({ address, accountId }, deadline, run)
      }),
    { requestLog },
  )
}

function traced(reads: ReadSource, deadline: Deadline): ReadSource {
  if (deadline.traceparent === undefined) return reads
  return { ...reads, pool: traceQueries(reads.pool, () => [deadline]) }
}

/** Each read is short, so even this queue is empty again in well under a second. */
const waitingReadsMax = 1_000

function requireFreeConnection({ waitingCount }: Pool): void {
  if (waitingCount < waitingReadsMax) return
  const message = `${waitingCount} reads already wait for a connection. Try again in a moment`
  throw new AppError('OVERLOADED', { message })
}

/** Reads by key take no time, so only this replica is slow. */
function slow(cause: unknown): AppError {
  const message = 'The database of this replica is busy. Try again in a moment'
  return new AppError('OVERLOADED', { message, cause })
}

/** The caller asks another replica, which has other files. */
function unreadable(cause: unknown): AppError {
  const message = `The database of this replica cannot use its files: ${messageOf(cause)}`
  return new AppError('UNAVAILABLE', { message, cause })
}
