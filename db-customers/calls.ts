/** Every call of the customers group. The capabilities declare them (declare.ts). */
import type { CommandOf } from '../replication/replica/declarations.ts'
import { accountCalls } from './accounts/calls.ts'
import { passwordCalls } from './accounts/passwords.ts'
import { addressCalls } from './addresses/calls.ts'
import { cartCalls } from './carts/calls.ts'
import { advanceCalls } from './purchases/advance.ts'
import { claimCalls } from './purchases/claims.ts'
import { openCalls } from './purchases/open.ts'
import { purchaseQueries } from './purchases/queries.ts'
import { queueCalls } from './queue/calls.ts'
import { refundCalls } from './refunds/calls.ts'
import { screeningCalls } from './screening/calls.ts'
import { sessionCalls } from './sessions/calls.ts'
import { sessionQueries } from './sessions/queries.ts'

export const customersCalls = {
  ...accountCalls,
  ...passwordCalls,
  ...sessionCalls,
  ...sessionQueries,
  ...cartCalls,
  ...addressCalls,
  ...openCalls,
  ...advanceCalls,
  ...claimCalls,
  ...purchaseQueries,
  ...screeningCalls,
  ...queueCalls,
  ...refundCalls,
}

/** What stands in the log, as JSON. */
export type CustomersCommand = CommandOf<(typeof customersCalls)[keyof typeof customersCalls]>
