/**
 * What every write of a seller or buyer needs: a valid session, and request ids from the
 * idempotency key. A write to the products group declares a `step`, which calls beginWrite(). One to
 * the customers group uses writeInSession().
 */
import type { Request } from 'express'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError, errorTable } from '../../common/errors.ts'
import { type Idempotency, idempotencyOf } from '../../platform/http/idempotency.ts'
import { type WriteContext, writeContext, writeOnce } from './groups.ts'
import type { RoleOptions } from './process.ts'
import { checkedSessions, type Session, type Sessions } from './sessions.ts'

/** The input of any operation will do. */
export type Call = { readonly request: Request; readonly deadline: RequestDeadline }

/** Each account has keys of its own. Call it once for a request, because it counts the key. */
export function keyOf(
  request: Request,
  accountScope: number | string,
  { sessions, config }: RoleOptions,
): Idempotency {
  return idempotencyOf(request, { role: sessions.role, accountScope, secret: config.clusterSecret })
}

/** Checks the session once for a request, however many ask for it. */
export function sessionOf({ request, deadline }: Call, sessions: Sessions): Promise<Session> {
  return checkedSessions.getOrInsertComputed(request, () => sessions.check(request, deadline))
}

export type BegunWrite = {
  readonly accountId: number
  readonly context: WriteContext
  /** For anything else that a repeat must get again, such as a new id. */
  readonly idempotency: Idempotency
}

/**
 * Checks the session first, because the group that gets the write cannot. `step` is part of the
 * request id, so it must never change: a repeat after an upgrade would have a second effect. An
 * operation that declares its `step` need not call this.
 */
export async function beginWrite(
  call: Call,
  options: RoleOptions,
  step: string,
): Promise<BegunWrite> {
  const { account } = await sessionOf(call, options.sessions)
  const idempotency = keyOf(call.request, account.id, options)
  return { accountId: account.id, context: writeContext(idempotency, step), idempotency }
}

export type SessionWrite = { readonly context: WriteContext; readonly tokenHash: Buffer }

/** For a command of the customers group that checks the session itself. `step`: as above. */
export function writeInSession<Reply extends { readonly replayed: boolean }>(
  { request, deadline }: Call,
  options: RoleOptions,
  step: string,
  write: (fields: SessionWrite) => Promise<Reply>,
): Promise<Reply> {
  return options.sessions.command(request, deadline, ({ accountId, tokenHash }) =>
    writeOnce(keyOf(request, accountId, options), step, (context) => write({ context, tokenHash })),
  )
}

/** For what a request does after its write. If that fails, the request has had an effect anyway. */
export async function afterWrite<Result>(rest: () => Promise<Result>): Promise<Result> {
  try {
    return await rest()
  } catch (cause) {
    if (!(cause instanceof AppError) || errorTable[cause.code].http < 500) throw cause
    const { code, message, details } = cause
    throw new AppError(code, { message, details, definite: false, cause })
  }
}
