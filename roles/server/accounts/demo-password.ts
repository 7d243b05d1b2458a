/** Keeps strangers out of the demo's accounts, whose password is in the manual. */
import { AppError } from '../../../common/errors.ts'
import { isLoopback } from '../../../common/host-port.ts'
import { isOpen } from '../../../platform/http/listen-address.ts'
import type { ShopConfig } from '../../config.ts'

/** Of all demo sellers and buyers. */
export const demoPassword = 'agora-demo-password'

type Exposure = Pick<ShopConfig, 'isPublic' | 'listenAddress' | 'exposesAll'>

/** For a sign-up or a login from the IP address `client`. INVALID_ARGUMENT. */
export function refuseDemoPassword(password: string, client: string, config: Exposure): void {
  if (password !== demoPassword) return
  const refusal = (reason: string): AppError =>
    new AppError('INVALID_ARGUMENT', { message: `Everybody knows the demo's password, ${reason}` })
  if (config.isPublic) throw refusal('so it does not work in a public marketplace')
  if (isOpen(config.listenAddress) && !config.exposesAll && !isLoopback(client)) {
    throw refusal('so it works from other machines only after ./agora up --expose-all')
  }
}
