/** Every command of the customers group. Commands are sent and stored as JSON. */
import type { z } from 'zod'
import type * as accounts from './accounts.ts'
import type * as carts from './carts.ts'
import type * as purchases from './purchases.ts'
import type * as sessions from './sessions.ts'

export type CreateAccount = z.output<typeof accounts.createAccount>
export type SetTier = z.output<typeof accounts.setTier>
export type ChangePassword = z.output<typeof accounts.changePassword>
export type RecordFailedLogin = z.output<typeof accounts.recordFailedLogin>
export type CreateSession = z.output<typeof sessions.createSession>
export type TouchSession = z.output<typeof sessions.touchSession>
export type EndSession = z.output<typeof sessions.endSession>
export type AcceptCartPrices = z.output<typeof carts.acceptCartPrices>
export type EndSessionById = z.output<typeof sessions.endSessionById>
export type EndOtherSessions = z.output<typeof sessions.endOtherSessions>
export type CartCommand =
  | z.output<typeof carts.addToCart>
  | z.output<typeof carts.removeFromCart>
  | z.output<typeof carts.clearCart>
  | z.output<typeof carts.saveCart>
  | AcceptCartPrices
export type OpenPurchase = z.output<typeof purchases.openPurchase>
export type AdvancePurchase = z.output<typeof purchases.advancePurchase>
export type ClaimPurchase = z.output<typeof purchases.claimPurchase>
export type AdmitPurchases = z.output<typeof purchases.admitPurchases>
export type DecideReview = z.output<typeof purchases.decideReview>
export type OpenRefund = z.output<typeof purchases.openRefund>
export type AdvanceRefund = z.output<typeof purchases.advanceRefund>

export type CustomersCommand =
  | CreateAccount
  | SetTier
  | ChangePassword
  | RecordFailedLogin
  | CreateSession
  | TouchSession
  | EndSession
  | EndSessionById
  | EndOtherSessions
  | CartCommand
  | OpenPurchase
  | AdvancePurchase
  | ClaimPurchase
  | AdmitPurchases
  | DecideReview
  | OpenRefund
  | AdvanceRefund
