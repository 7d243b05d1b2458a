/** The shops whose names look like that of another shop, or of the marketplace. */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import { acceptedName, acceptNameAction } from '../../common/shops.ts'
import { mixedScripts } from '../../common/unicode.ts'
import type { LookAlikes__Output, NamedShop__Output } from '../../db-customers/api.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../roles/api/fields.ts'
import { timeOf } from '../../roles/server/wire.ts'
import type { LookAlikeBody, ManagedAccountBody, NameAcceptedBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { readAccount } from './accounts.ts'
import { withAuditLog } from './audit-log.ts'
import { checked, type OfficeCall, pageOf } from './office.ts'

export async function readLookAlikes(
  { office, withDeadline }: OfficeCall,
  { cursor, limit }: { readonly cursor: string; readonly limit: number },
): Promise<LookAlikes__Output & { readonly marketplaceName: string }> {
  const { name } = await office.customers.getSettings({ context: {} }, withDeadline())
  const marketplaceName = name || office.config.shopName
  const request = { context: {}, marketplaceName, cursor, limit }
  return { ...(await office.customers.listLookAlikes(request, withDeadline())), marketplaceName }
}

/** The newest sellers first. */
export async function listLookAlikes(
  call: OfficeCall,
  given: requests.CursorQuery = {},
): Promise<PageBody<LookAlikeBody>> {
  const query = checked(requests.page, given)
  const { cursor = '', limit } = query
  const { lookAlikes, marketplaceName, nextCursor } = await readLookAlikes(call, { cursor, limit })
  async function bodyOf(shop: NamedShop__Output | null): Promise<LookAlikeBody['shop']> {
    assert(shop !== null, 'a look-alike has a shop')
    const account = await readAccount(call, { role: 'seller', id: shop.sellerId })
    const isRenamed = shop.nameNumber > 1
    const namedAt = timeOf(shop.namedAtMs)
    return { account, namedAt, isRenamed, mixedScripts: mixedScripts(account.name) }
  }
  const items = lookAlikes.map(async ({ shop, other, isLikeMarketplace, isOtherFirst }) => ({
    shop: await bodyOf(shop),
    marketplace: isLikeMarketplace ? marketplaceName : null,
    other: other && (await bodyOf(other)),
    isOtherFirst,
  }))
  return pageOf(await Promise.all(items), '/v1/look-alikes', query, nextCursor)
}

/** Adds `looksLike` to those who wait for approval, and are on either side of a pair in that list. */
export async function markApplicants(
  call: OfficeCall,
  accounts: readonly ManagedAccountBody[],
): Promise<ManagedAccountBody[]> {
  const waits = ({ standing }: ManagedAccountBody): boolean => standing === 'unapproved'
  if (!accounts.some(waits)) return [...accounts]
  const marks = new Map<number, ManagedAccountBody['looksLike']>()
  const named = ({ sellerId, name }: NamedShop__Output) => ({ sellerId, name })
  const pages = pagesOf((cursor) => readLookAlikes(call, { cursor, limit: PAGE_LIMIT_MAX }))
  for await (const { lookAlikes, marketplaceName } of pages) {
    for (const { shop, other, isLikeMarketplace } of lookAlikes) {
      assert(shop !== null, 'a look-alike has a shop')
      const marketplace = isLikeMarketplace ? marketplaceName : null
      marks.set(shop.sellerId, { marketplace, shop: other && named(other) })
      if (other !== null && !marks.has(other.sellerId)) {
        marks.set(other.sellerId, { marketplace: null, shop: named(shop) })
      }
    }
  }
  return accounts.map((account) => {
    const looksLike = waits(account) ? marks.get(account.id) : undefined
    return looksLike ? { ...account, looksLike } : account
  })
}

/**
 * Takes a shop off the list for as long as it keeps its name. The entry in the audit log is the
 * whole effect, because the list reads that log. ILLEGAL_TRANSITION if it has another name by now.
 */
export async function acceptName(
  call: OfficeCall,
  sellerId: number,
  request: requests.NameAcceptanceRequest,
): Promise<NameAcceptedBody> {
  const account = checked(requests.accountKey, { role: 'seller', id: sellerId })
  const { name, note } = checked(requests.nameAcceptance, request)
  // A page begins below its cursor.
  const [first] = (await readLookAlikes(call, { cursor: String(account.id + 1), limit: 1 }))
    .lookAlikes
  if (first?.shop?.sellerId !== account.id) {
    await readAccount(call, account)
    return { wasListed: false }
  }
  const { shop, isLikeMarketplace } = first
  if (shop.name !== name) {
    const message = `This shop is called ${shop.name} now. Nothing is accepted. Look at it again.`
    throw new AppError('ILLEGAL_TRANSITION', { message })
  }
  const subject = acceptedName(account.id, shop.nameNumber, isLikeMarketplace)
  return await withAuditLog(
    call,
    { action: acceptNameAction, subject, note, account },
    async () => ({
      wasListed: true,
    }),
  )
}
