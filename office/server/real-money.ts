/**
 * With real money, a password alone must not move any. An operator who has one-time codes has given
 * one for each of their sessions. The others may only look, and call what is declared `harmless`.
 */
import { AppError } from '../../common/errors.ts'
import { isReal } from '../../common/payment-state.ts'
import { hasLiveKey } from '../../integrations/stripe/config.ts'
import { type Settings, SETTINGS_READ_MS } from '../../roles/server/settings.ts'
import type { OperatorBody } from '../api/marketplace-bodies.ts'
import type { OfficeConfig } from '../config.ts'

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
