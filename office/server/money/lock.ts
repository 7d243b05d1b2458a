/** The routes about the lock that a restore puts on payouts. */
import * as operations from '../../api/operations/lock.ts'
import * as work from '../../work/money/lock.ts'
import type { Routes } from '../routes.ts'

export function addLockRoutes(route: Routes): void {
  route(operations.getPayoutLock, work.getLock)
  route(operations.enterPayout, (call, input) => work.enterPayout(call, input.body))
  route(operations.enterBankFile, (call, input) => work.enterBankFile(call, input.body))
  route(operations.unlockPayouts, work.unlockPayouts)
}
