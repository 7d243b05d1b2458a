/**
 * The paths of each site's pages. A server answers 404 at all others. A script must have a page for
 * exactly these, or it does not compile (`pagesOf` in web/kit/frame.tsx).
 */

const ofBothRoles = ['/account', '/account/confirm', '/account/reset', '/legal/:id'] as const

/** Mails and bookmarks lead to these, so none that a release has had may go. */
export const sitePaths = {
  shop: [
    '/',
    '/search',
    '/categories/:id',
    '/shops',
    '/shops/:id',
    '/items/:id',
    '/cart',
    '/checkout',
    '/addresses',
    '/orders',
    '/orders/:id/receipt',
    '/purchases',
    '/purchases/:id',
    ...ofBothRoles,
  ],
  desk: [
    '/',
    '/orders',
    '/orders/:id',
    '/orders/:id/slip',
    '/orders/:id/receipt',
    '/slips',
    '/items',
    '/items/new',
    '/items/:id',
    '/sales',
    '/sales/order',
    '/balance',
    '/balance/details',
    '/shipping',
    '/shop',
    '/stores',
    '/import',
    ...ofBothRoles,
  ],
  office: [
    '/',
    '/search',
    '/sales',
    '/purchases/:id',
    '/orders/:id',
    '/orders/:id/receipt',
    '/payouts',
    '/payouts/:id',
    '/items',
    '/items/:id',
    '/accounts',
    '/sellers/:id',
    '/buyers/:id',
    '/mail',
    '/partners',
    '/partners/:id',
    '/record',
    '/settings',
  ],
  cluster: ['/', '/docs/raft.md', '/docs/sequencer.md'],
  till: ['/', '/orders', '/stock', '/receipts'],
} as const

/** A folder of web/. */
export type SiteName = keyof typeof sitePaths

export type SitePath<Site extends SiteName = SiteName> = (typeof sitePaths)[Site][number]

/** `id` is what stands in the place of `:id`, decoded. It is empty if the path has no such place. */
export type FoundPage = { readonly path: SitePath; readonly id: string }

/** Like the scripts' router, it ignores slashes that are doubled or stand at the end. */
export function findPage(site: SiteName, urlPath: string): FoundPage | undefined {
  const given = partsOf(urlPath)
  for (const path of sitePaths[site]) {
    const parts = partsOf(path)
    if (parts.length !== given.length) continue
    if (!parts.every((part, place) => part === ':id' || part === given[place])) continue
    try {
      return { path, id: decodeURIComponent(given[parts.indexOf(':id')] ?? '') }
    } catch {
      return undefined
    }
  }
  return undefined
}

const partsOf = (path: string): string[] => path.split('/').filter((part) => part !== '')
