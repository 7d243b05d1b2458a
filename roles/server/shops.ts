/** Reads shops for all who show them: the servers, the mails and the office. */
import type { Deadline } from '../../common/deadline.ts'
import type { Account__Output, Shop__Output } from '../../db-customers/api.ts'
import type { ShopBody, WholeShopBody } from '../api/shops.ts'
import { GROUP_TIME_STEP_MS } from './claim.ts'
import type { Customers } from './groups.ts'
import { logoPath } from './settings.ts'
import { given, timeOf } from './wire.ts'

type ShopSource = Pick<Customers, 'getShops'>

export function shopBody({ sellerId, name, logoHash, page }: Shop__Output): ShopBody {
  const { text, place, hours, email, phone, dispatchDays, returnPolicy } = page ?? {}
  const logo = logoHash === '' ? undefined : logoPath(logoHash)
  const fields = { logo, text, place, hours, email, phone, dispatchDays, returnPolicy }
  return { sellerId, name, ...given(fields) }
}

/** In any standing, and with its former names. Undefined: there is no such seller. */
export async function readWholeShop(
  customers: ShopSource,
  sellerId: number,
  deadline: Deadline,
): Promise<Shop__Output | undefined> {
  const request = { context: {}, sellerIds: [sellerId], whole: true }
  return (await customers.getShops(request, { deadline })).shops[0]
}

export async function readWholeShopBody(
  customers: ShopSource,
  seller: Pick<Account__Output, 'id' | 'name'>,
  deadline: Deadline,
): Promise<WholeShopBody> {
  const shop = await readWholeShop(customers, seller.id, deadline)
  if (shop === undefined) return { sellerId: seller.id, name: seller.name, formerNames: [] }
  const formerNames = shop.formerNames.map(({ name, untilMs }) => ({
    name,
    until: timeOf(untilMs),
  }))
  return { ...shopBody(shop), formerNames }
}

/**
 * `atMs` is the time of a products group, which may be a step ahead. So a name counts for a step
 * longer, and a rename cannot reach back to what was issued just before it.
 */
export function nameAt({ name, formerNames }: Shop__Output, atMs: number): string {
  return formerNames.find(({ untilMs }) => atMs <= untilMs + GROUP_TIME_STEP_MS)?.name ?? name
}
