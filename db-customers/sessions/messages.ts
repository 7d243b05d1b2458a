/** Sessions as messages of customers.proto. */
import { accountMessage } from '../accounts/messages.ts'
import type { Context } from '../declare.ts'
import type { SessionReply__Output } from '../gen/index.ts'
import { needsTouch } from './idle.ts'
import type { SessionOutcome } from './outcomes.ts'

/** Group time is as this replica knows it, so `needsTouch` is a hint. */
export function sessionReply(
  { session, account }: SessionOutcome,
  replayed: boolean,
  { groupTimeMs }: Context,
): SessionReply__Output {
  return {
    account: accountMessage(account),
    needsTouch: needsTouch(session, groupTimeMs()),
    idleTimeoutSeconds: session.idle_timeout_seconds,
    lastActivityMs: session.last_activity_ms,
    replayed,
  }
}
