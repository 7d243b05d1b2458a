/** What a server tells its pages. It is part of their HTML. */
import type { ItemLimits } from '../../common/listings.ts'
import type { Currency } from '../../common/money.ts'
import type { FrontPage } from '../../common/office/settings.ts'
import type { MarketplaceBody } from './marketplace-bodies.ts'

export type SiteSettings = Currency & {
  /** The origins of the other servers of this role, as far as this browser can reach them. */
  readonly otherServers: readonly string[]
  /** What `GET /v1/marketplace` answers. */
  readonly brand: MarketplaceBody
  /** By number. A category may have none. */
  readonly categoryNames: Readonly<Record<number, string>>
  /** Only for buyers: the name by which partners know this marketplace, if it has one. */
  readonly marketplaceName?: string | undefined
  /** Only for buyers: whether there is a mail server, so that they can log in with a code. */
  readonly sendsCodes?: boolean
  /** Only for buyers. */
  readonly front?: FrontPage
  /** Behind a proxy, only if DESK_URLS names it. */
  readonly deskUrl?: string | undefined
  /** Likewise with SHOP_URLS. */
  readonly shopUrl?: string | undefined
  /** While some of several are down, the items of the others can be bought. */
  readonly productGroupCount?: number
  /** Only for sellers. */
  readonly itemLimits?: ItemLimits | undefined
}
