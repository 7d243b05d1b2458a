/**
 * Asks the buyer servers whether payments are real. Only they have the provider's settings. A desk
 * or an office on another machine would take its own defaults for the mock.
 */
import { z } from 'zod'
import type { HostPort } from '../../common/host-port.ts'
import { type PaymentMode, paymentModes } from '../../common/payment-state.ts'
import { readCredentials } from '../../platform/config.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import type { ShopConfig } from '../config.ts'
import { originAt } from './site/site.ts'

const TIMEOUT_MS = 1_500

const answer = z.object({ paymentMode: z.enum(paymentModes) })

/** Undefined: none of them has told it. */
export async function askPaymentMode(
  config: Pick<ShopConfig, 'tls'> & { readonly buyerServers?: readonly HostPort[] },
): Promise<PaymentMode | undefined> {
  const { http, close } = createHttpClient({ ca: readCredentials(config.tls)?.ca })
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const ask = async (server: HostPort): Promise<PaymentMode> => {
    const { data } = await http.get(`${originAt(config, server)}/v1/marketplace`, { signal })
    return answer.parse(data).paymentMode
  }
  return await Promise.any((config.buyerServers ?? []).map(ask))
    .catch(() => undefined)
    .finally(close)
}
