/** Where the provider sends a buyer afterwards: to the shop's page of the purchase. */
import type { Request } from 'express'
import type { ListenAddress } from '../../platform/http/listen.ts'
import type { ShopConfig } from '../../roles/config.ts'
import { originLists } from '../../roles/server/site/site.ts'

export type ShopAddresses = Pick<ShopConfig, 'tls' | 'siteUrls'> & {
  readonly buyerServers: readonly ListenAddress[]
}

/**
 * The login of a browser belongs to the origin of its page, whichever server it has called. Headers
 * only choose among our own origins. Otherwise anybody could make a payment page in the shop's name
 * that leads on to another site.
 */
export function shopOriginFor(request: Request, config: ShopAddresses): string {
  const { buyer: published } = config.siteUrls
  const ofServers = originLists(config, config.buyerServers).flat()
  const preferred = published.length > 0 ? published : ofServers
  return (
    [...published, ...ofServers].find((origin) => origin === request.get('Origin')) ??
    preferred.find((origin) => new URL(origin).host === request.host?.toLowerCase()) ??
    preferred[0] ??
    ''
  )
}
