/**
 * Replaces the pictures with metadata that the customers group stores: the marketplace's logo, the
 * front page's picture, and the logos of shops. pictures.ts does that for items.
 */
import { AppError } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import { logoPath } from '../../roles/server/settings.ts'
import { withAuditLog } from './audit-log.ts'
import { changeFrontPage, setLogo } from './front-page.ts'
import type { OfficeCall } from './office.ts'
import { type Options, type Picture, stripped, type UncleanPicture } from './pictures.ts'

/**
 * Resolves with what it has replaced, or would replace in a dry run. It can be repeated. Each of its
 * three actions takes a `newCall()`, because a second one with the same key would count as a repeat.
 */
export async function cleanPicturesOfPages(
  newCall: () => OfficeCall,
  options: Options,
): Promise<UncleanPicture[]> {
  return [...(await cleanSettings(newCall, options)), ...(await cleanShopLogos(newCall(), options))]
}

async function cleanSettings(
  newCall: () => OfficeCall,
  { isDryRun }: Options,
): Promise<UncleanPicture[]> {
  const call = newCall()
  const { customers } = call.office
  const { logoHash, frontPage } = await customers.getSettings({ context: {} }, call.withDeadline())
  const places = [
    {
      kind: 'logo',
      hash: logoHash,
      set: (base64: string) => setLogo.perform(newCall(), { base64 }),
    },
    {
      kind: 'frontPage',
      hash: frontPage?.pictureHash ?? '',
      set: (picture: string) => changeFrontPage.perform(newCall(), { picture }),
    },
  ] as const
  const unclean: UncleanPicture[] = []
  for (const { kind, hash, set } of places) {
    const clean = await cleanVersionOf(call, hash)
    if (clean === undefined) continue
    if (!isDryRun) await set(clean.bytes.toString('base64'))
    unclean.push({ kind, itemId: null, path: logoPath(hash) })
  }
  return unclean
}

type ShopLogo = { readonly sellerId: number; readonly logoHash: string }

async function cleanShopLogos(call: OfficeCall, { isDryRun }: Options): Promise<UncleanPicture[]> {
  let unclean: ShopLogo[] = []
  for await (const shop of allShops(call)) {
    if (await cleanVersionOf(call, shop.logoHash)) unclean.push(shop)
  }
  if (!isDryRun && unclean.length > 0) unclean = await replaceShopLogos(call, unclean)
  return unclean.map(({ sellerId, logoHash }) => {
    return { kind: 'shop', itemId: null, sellerId, path: logoPath(logoHash) }
  })
}

function replaceShopLogos(call: OfficeCall, found: readonly ShopLogo[]): Promise<ShopLogo[]> {
  const entry = { action: 'clean pictures', subject: 'shops', note: `${found.length} found` }
  return withAuditLog(call, entry, async ({ context }) => {
    const replaced: ShopLogo[] = []
    for (const shop of found) {
      const { sellerId, logoHash } = shop
      const logo = await cleanVersionOf(call, logoHash)
      // The command replaces any logo, and the seller may have chosen another since the search.
      const [present] = await readShops(call, [sellerId])
      if (logo === undefined || present?.logoHash !== logoHash) continue
      const request = { context: context(`logo ${sellerId}`), sellerId, logo }
      await call.office.customers.setShopLogo(request, call.withDeadline())
      replaced.push(shop)
    }
    return replaced
  })
}

/** In any standing, because the logo of a suspended seller is served, too. */
async function* allShops(call: OfficeCall): AsyncGenerator<ShopLogo> {
  const sellers = { context: {}, role: 'SELLER', which: 'ALL_ACCOUNTS', limit: 100 } as const
  const pages = pagesOf((cursor) =>
    call.office.customers.findAccounts({ ...sellers, cursor }, call.withDeadline()),
  )
  for await (const page of pages) {
    const sellerIds = page.accounts.flatMap(({ account }) => account?.id ?? [])
    yield* await readShops(call, sellerIds)
  }
}

async function readShops(call: OfficeCall, sellerIds: number[]): Promise<ShopLogo[]> {
  const request = { context: {}, sellerIds, whole: true }
  return (await call.office.customers.getShops(request, call.withDeadline())).shops
}

/** Undefined if it has no metadata, or if there is no such picture. */
async function cleanVersionOf(call: OfficeCall, hash: string): Promise<Picture | undefined> {
  if (hash === '') return undefined
  try {
    return stripped(await call.office.customers.getLogo({ context: {}, hash }, call.withDeadline()))
  } catch (error) {
    if (error instanceof AppError && error.code === 'PAGE_NOT_FOUND') return undefined
    throw error
  }
}
