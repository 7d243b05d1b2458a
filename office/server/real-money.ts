/**
 * With real money, a password alone must not move any. An operator who has one-time codes has given
 * one for each of their sessions. The others may only look, and do what is listed here.
 */
import { AppError } from '../../common/errors.ts'
import { isReal } from '../../common/payment-state.ts'
import { hasLiveKey } from '../../integrations/stripe/config.ts'
import type { Operation } from '../../platform/http/operation.ts'
import { SETTINGS_READ_MS, type Settings } from '../../roles/server/settings.ts'
import type { OperatorBody } from '../api/marketplace-bodies.ts'
import * as accounts from '../api/operations/accounts.ts'
import * as items from '../api/operations/items.ts'
import * as marketplace from '../api/operations/marketplace.ts'
import * as operators from '../api/operations/operators.ts'
import * as settings from '../api/operations/settings.ts'
import type { OfficeConfig } from '../config.ts'

/** The writes that neither move nor release money. Any other one needs codes, also a new one. */
const harmless: ReadonlySet<Operation> = new Set<Operation>([
  operators.logout,
  operators.changePassword,
  operators.newTotpSecret,
  operators.turnOnTotp,
  operators.turnOffTotp,
  accounts.approveAccount,
  accounts.refuseAccount,
  accounts.suspendAccount,
  accounts.acceptName,
  items.hideItem,
  items.unhideItem,
  items.dismissReports,
  marketplace.resendMail,
  settings.setLogo,
  settings.removeLogo,
  settings.changeFrontPage,
  settings.setLegalPage,
  settings.removeLegalPage,
])

/** The outbox may show the link that resets a seller's password. */
export const needsCodes = (operation: Operation): boolean =>
  operation.method === 'get' ? operation === marketplace.listOutbox : !harmless.has(operation)

export type HasRealMoney = () => Promise<boolean>

/** An office on a machine without Stripe's key takes the word of the buyer servers. */
export function watchRealMoney(config: OfficeConfig, known: Settings): HasRealMoney {
  return async () =>
    hasLiveKey(config) || isReal((await known.current(SETTINGS_READ_MS)).paymentMode)
}

export function lacksCodes({ username }: OperatorBody): AppError {
  const message =
    'This marketplace has real money, so this needs two-step authentication. Turn it on under ' +
    `Settings, Operators, with the setup code from ./agora operators allow-totp ${username}`
  return new AppError('TOTP_NOT_SET_UP', { message })
}
