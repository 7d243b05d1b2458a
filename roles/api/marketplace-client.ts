/** The methods of both roles' clients that show what the marketplace says about itself. */
import type { ApiClient } from './http-client.ts'
import type { LegalPageBody, MarketplaceBody } from './marketplace-bodies.ts'

export type MarketplaceClient = {
  /** Its name, colour and logo, and the titles of its legal pages. It needs no account. */
  marketplace(): Promise<MarketplaceBody>
  /** PAGE_NOT_FOUND */
  legalPage(slug: string): Promise<LegalPageBody>
}

export function marketplaceMethods(api: ApiClient): MarketplaceClient {
  return {
    marketplace: () => api.get('/v1/marketplace'),
    legalPage: async (slug) => api.get(`/v1/marketplace/pages/${encodeURIComponent(slug)}`),
  }
}
