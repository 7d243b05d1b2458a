/** The methods of both roles' clients that show what the marketplace says about itself. */
import type { ApiClient, ReadOptions } from './http-client.ts'
import type { LegalPageBody, MarketplaceBody } from './marketplace-bodies.ts'
import type * as marketplace from '../operations/marketplace.ts'
import type * as outages from '../operations/outages.ts'
import { typedCalls } from './typed-calls.ts'

export type MarketplaceClient = {
  /** Its name, colour and logo, and the titles of its legal pages. It needs no account. */
  marketplace(options?: ReadOptions): Promise<MarketplaceBody>
  /** PAGE_NOT_FOUND */
  legalPage(slug: string, options?: ReadOptions): Promise<LegalPageBody>
  /** The groups that are known to have no majority. It needs no account. */
  outages(): Promise<readonly string[]>
}

export function marketplaceMethods(api: ApiClient): MarketplaceClient {
  const { call } = typedCalls<typeof marketplace | typeof outages>(api)
  return {
    marketplace: (options) => call('GET /v1/marketplace', undefined, options),
    legalPage: (slug, options) =>
      call('GET /v1/marketplace/pages/{slug}', slug, undefined, options),
    outages: async () => (await call('GET /v1/outages')).groups,
  }
}
