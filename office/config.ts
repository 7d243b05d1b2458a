/** The variables of the office. */
import type { BuyerConfig } from '../buyer/config.ts'
import type { ProvidersConfig } from '../purchases/payments/connect.ts'
import type { HostPort } from '../common/host-port.ts'
import type { HomeConfig } from '../integrations/consortium/http.ts'
import type { StripeConfig } from '../integrations/stripe/config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import type { ShopConfig } from '../roles/config.ts'
import type { SellerConfig } from '../seller/config.ts'

/** It also reads those of the other servers. The configuration of a cluster has them all. */
export type OfficeConfig = ReturnType<typeof officeConfig> &
  ShopConfig &
  HomeConfig &
  StripeConfig &
  ProvidersConfig &
  Pick<BuyerConfig, 'buyerServers'> &
  Pick<SellerConfig, 'sellerServers'>

export function officeConfig(read: ConfigReader): { readonly officeServers: readonly HostPort[] } {
  const variable = 'OFFICE_SERVERS'
  /** None: whoever starts the office chooses an address on loopback. */
  const officeServers = read.optional(variable) === undefined ? [] : read.servers(variable, '')
  return { officeServers }
}
