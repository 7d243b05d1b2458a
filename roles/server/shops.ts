/** Reads shops for all who show them: the servers, the mails and the office. */
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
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

/** A shop as it is while the customers group is too old to have more than a name. */
export const bareShop = ({ id, name }: Pick<Account__Output, 'id' | 'name'>): ShopBody => ({
  sellerId: id,
  name,
})

/** Undefined if no replica knows the call yet. */
export async function unlessTooOld<Reply>(
  deadline: Deadline,
  ask: (options: { readonly deadline: Deadline }) => Promise<Reply>,
): Promise<Reply | undefined> {
  try {
    return await ask({ deadline: unlessUpgrading(deadline) })
  } catch (error) {
    if (error instanceof AppError && error.details.awaitsUpgrade === true) return undefined
    throw error
  }
}

/** In any standing, and with its former names. Undefined: see `bareShop`. */
export async function readWholeShop(
  customers: ShopSource,
  sellerId: number,
  deadline: Deadline,
): Promise<Shop__Output | undefined> {
  const request = { context: {}, sellerIds: [sellerId], whole: true }
  return (await unlessTooOld(deadline, (options) => customers.getShops(request, options)))?.shops[0]
}

export async function readWholeShopBody(
  customers: ShopSource,
  seller: Pick<Account__Output, 'id' | 'name'>,
  deadline: Deadline,
): Promise<WholeShopBody> {
  const shop = await readWholeShop(customers, seller.id, deadline)
  if (shop === undefined) return { ...bareShop(seller), formerNames: [] }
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
