/** The customers group as an Application: its schema, and how each command is applied. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../platform/assets.ts'
import {
  type Application,
  applyWith,
  type Handlers,
  type ValueFrom,
} from '../replication/state-machine/application.ts'
import { changePassword, createAccount, setTier } from './apply/accounts.ts'
import { recordFailedLogin } from './apply/attempts.ts'
import { changeCart } from './apply/carts.ts'
import { prefetch } from './apply/prefetch.ts'
import {
  createSession,
  endOtherSessions,
  endSession,
  endSessionById,
  touchSession,
} from './apply/sessions.ts'
import { postpone, sweep } from './apply/sweep.ts'
import type { CustomersCommand } from './commands/command.ts'
import { customersFeed } from './feed.ts'
import { admitPurchases } from './purchases/queue.ts'
import { advancePurchase, claimPurchase, decideReview, openPurchase } from './purchases/records.ts'
import { advanceRefund, openRefund } from './purchases/refunds.ts'
import { migrations, translations } from './upgrade.ts'

const handlers = {
  createAccount,
  setTier,
  changePassword,
  recordFailedLogin,
  createSession,
  touchSession,
  endSession,
  endSessionById,
  endOtherSessions,
  addToCart: changeCart,
  removeFromCart: changeCart,
  clearCart: changeCart,
  saveCart: changeCart,
  acceptCartPrices: changeCart,
  openPurchase,
  advancePurchase,
  claimPurchase,
  admitPurchases,
  decideReview,
  openRefund,
  advanceRefund,
} satisfies Handlers<CustomersCommand>

/** The value that a command returns when it succeeds. */
export type ValueOf<Command extends CustomersCommand> = ValueFrom<
  (typeof handlers)[Command['type']]
>

export const apply = applyWith<CustomersCommand>(handlers)

/** Reads schema.sql. */
export function customersApplication(): Application<CustomersCommand> {
  return {
    schemaSql: readFileSync(assetPath('db-customers/schema.sql'), 'utf8'),
    migrations,
    formerSchemaSql: (version) =>
      readFileSync(assetPath(`db-customers/schemas/${version}.sql`), 'utf8'),
    translations,
    prefetch,
    apply,
    groupTimeMoved: sweep,
    groupTimeCorrected: postpone,
    feed: customersFeed,
  }
}
