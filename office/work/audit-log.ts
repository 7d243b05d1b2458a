/** The audit log: who did what. Every action is in it before it begins (decision 0051). */
import { AppError, isRetryable, messageOf } from '../../common/errors.ts'
import type { Action__Output } from '../../db-customers/api.ts'
import { unkeyedContext, writeContext, type WriteContext } from '../../roles/server/groups.ts'
import type { AccountKey } from '../api/requests.ts'
import { keyMessage } from './names.ts'
import type { OfficeCall } from './office.ts'

export type Entry = {
  /** Such as `hide item`. */
  readonly action: string
  /** Such as `item 3-1042`. It stays for ever, so it is never a buyer's or a seller's name. */
  readonly subject: string
  /** The operator's words. */
  readonly note?: string
  /** Whom it concerns. The note is erased with this account. */
  readonly account?: AccountKey | undefined
}

export type Begun = {
  /** For a write. Each has a step of its own, and a repeat of the request gets the same ones. */
  context(step: string): WriteContext
  /** An earlier request with this idempotency key has done the action. */
  readonly isDone: boolean
  /** Of its entry. */
  readonly serial: number
}

/**
 * In the place of an operator's name, for what Agora does by itself every hour. The list of actions
 * leaves these entries out, or they would bury the others. No username has brackets.
 */
export const automaticOperator = '(automatic)'

/** How often a request can be refused and repeated, and still find the entry of its last try. */
const ROUNDS_MAX = 10
const END_TIMEOUT_MS = 2_000

/**
 * Records the entry, does the work, and marks the entry as done. If the work is refused, the entry
 * is removed. So once it has had any effect, it must fail only through `finishing`.
 */
export async function withAuditLog<Result>(
  call: OfficeCall,
  entry: Entry,
  work: (begun: Begun) => Promise<Result>,
): Promise<Result> {
  const context = (step: string): WriteContext => writeContext(call.idempotency, step)
  const open = await beginEntry(call, entry)
  try {
    const result = await work({ context, isDone: open.isDone, serial: open.serial })
    await open.end(true)
    return result
  } catch (error) {
    // Even after a definite outage, an earlier try of the same request may have taken effect.
    if (error instanceof AppError && !isRetryable(error)) await open.end(false)
    throw error
  }
}

type OpenEntry = Pick<Begun, 'isDone' | 'serial'> & {
  /** False removes the entry. It never rejects. */
  end(hadEffect: boolean): Promise<void>
}

/** For work that `withAuditLog` does not fit. An entry that is not ended shows as unsure. */
export async function beginEntry(call: OfficeCall, entry: Entry): Promise<OpenEntry> {
  const stored = await begin(call, entry)
  const { isDone, serial } = stored
  return { isDone, serial, end: (hadEffect) => end(call, stored, hadEffect) }
}

/** Whether an earlier request with this idempotency key has begun the action, and was not refused. */
export async function wasBegun(call: OfficeCall, entry: Entry): Promise<boolean> {
  const { actions } = await call.office.customers.listActions(
    { context: {}, limit: 1 },
    call.withDeadline(),
  )
  const stored = await begin(call, entry)
  const isNew = stored.serial > (actions[0]?.serial ?? 0)
  if (isNew) await end(call, stored, false)
  return !isNew
}

/** For the steps after the first effect of an action. `left` says what remains if they fail. */
export async function finishing<Result>(left: string, steps: () => Promise<Result>) {
  try {
    return await steps()
  } catch (cause) {
    if (!(cause instanceof AppError)) throw cause
    const message = `${left} (${cause.message})`
    throw new AppError('UNAVAILABLE', { message, definite: false, cause })
  }
}

/** A repeat gets the serial of its first try. If that was refused, it needs a new entry. */
async function begin(call: OfficeCall, entry: Entry): Promise<Action__Output> {
  const { customers } = call.office
  const { action, subject, note = '', account } = entry
  const concerns = account ? keyMessage(account) : null
  const fields = { operator: call.operator, action, subject, note, account: concerns }
  for (let round = 1; ; round += 1) {
    const context =
      round > ROUNDS_MAX ? unkeyedContext() : writeContext(call.idempotency, `record ${round}`)
    const options = call.withDeadline()
    const { serial } = await customers.beginAction({ context, action: fields }, options)
    // A page begins below its cursor. So it has this entry, unless a refusal has removed it.
    const upToIt = { context: {}, cursor: String(serial + 1), limit: 1 }
    const [stored] = (await customers.listActions(upToIt, options)).actions
    if (stored?.serial === serial) return stored
  }
}

/** If this fails, the entry stays open. That must not hide the outcome from the operator. */
async function end(call: OfficeCall, stored: Action__Output, isDone: boolean): Promise<void> {
  if (stored.isDone) return
  const { customers, logger } = call.office
  const { serial } = stored
  // The work may have used up the time of the request.
  const { deadline: given } = call.withDeadline()
  const deadline = { ...given, atUnixMs: Math.max(given.atUnixMs, Date.now() + END_TIMEOUT_MS) }
  await customers
    .endAction({ context: unkeyedContext(), serial, isDone }, { deadline })
    .catch((error) => logger.warn({ serial, reason: messageOf(error) }, 'an action stays open'))
}
