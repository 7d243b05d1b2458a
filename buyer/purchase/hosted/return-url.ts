/** Where the provider sends a buyer afterwards: to the shop's page of the purchase. */
import type { Request } from 'express'
import type { ProcessConfig } from '../../../platform/config.ts'
import { originLists } from '../../../roles/server/site/site.ts'
import type { BuyerConfig } from '../../config.ts'

export type ShopAddresses = Pick<ProcessConfig, 'tls'> &
  Pick<BuyerConfig, 'siteUrls' | 'buyerServers'>

/** The login of a browser belongs to the origin of its page, whichever server it has called. */
export function shopOriginFor(request: Request, config: ShopAddresses): string {
  const { buyer: published } = config.siteUrls
  const known = [...published, ...originLists(config, config.buyerServers).flat()]
  const host = request.host?.toLowerCase()
  const called = `${request.protocol}://${host}`
  return (
    known.find((origin) => origin === request.get('Origin')) ??
    published.find((origin) => new URL(origin).host === host) ??
    published[0] ??
    (URL.canParse(called) ? new URL(called).origin : (known[0] ?? ''))
  )
}
