/** Finds whatever one text may name, and all that belongs to an account. */
import { parseItemId, parsePurchaseId } from '../../common/ids.ts'
import { AppError } from '../../common/errors.ts'
import { readWholeShopBody } from '../../roles/server/shops.ts'
import type { AccountDetailBody, FoundBody, ManagedItemBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { readAccount } from './accounts.ts'
import { findAccounts, findParcels, FOUND_MAX, type Search, withoutRepeats } from './callers.ts'
import { itemBodies, listItems, readItem } from './items.ts'
import { subjectOf } from './names.ts'
import { checked, type OfficeCall, Parts, unlessNotFound } from './office.ts'
import { getOrder, listOrders } from './orders.ts'
import { listPurchases, purchaseBody, readPurchase } from './purchases.ts'
import { listActions } from './audit-log.ts'

/** Of each kind. */
const limit = FOUND_MAX

const listOf = <One>(one: One | undefined): One[] => (one === undefined ? [] : [one])

/** The products groups have both, so one sentence says that a group has not answered. */
const goods = 'Items and orders'

/** By an id, the words of an item on sale, or what a caller can say (callers.ts). */
export async function find(call: OfficeCall, given: string): Promise<FoundBody> {
  const { text } = checked(requests.search, { text: given })
  const [, digits] = /^#?([1-9]\d{0,14})$/.exec(text) ?? []
  const number = digits === undefined ? undefined : Number(digits)
  const parts = new Parts(call)
  const search: Search = { text, hasMore: false, awaitsUpgrade: false }
  const [accounts, parcels, items = [], purchase, order] = await Promise.all([
    findAccounts(call, search, number),
    findParcels(call, search, (read) => parts.read(goods, read)),
    parts.read(goods, (part) => findItems(part, text, () => parts.lacks(goods))),
    parsePurchaseId(text) && readPurchase(call, text).catch(unlessNotFound),
    number === undefined
      ? undefined
      : parts.read(goods, (part) => getOrder(part, number).catch(unlessNotFound)),
  ])
  const waiting = 'Names, pickup codes and tracking numbers are found once the upgrade is done.'
  return {
    accounts: withoutRepeats([...parcels.buyers, ...accounts], subjectOf),
    items,
    purchases: purchase ? [await purchaseBody(call, purchase)] : [],
    orders: withoutRepeats([...listOf(order), ...parcels.orders], ({ id }) => id),
    ...(search.hasMore && { hasMore: true }),
    missing: [...new Set(parts.missing), ...(search.awaitsUpgrade ? [waiting] : [])],
  }
}

async function findItems(
  call: OfficeCall,
  text: string,
  onIncomplete: () => void,
): Promise<ManagedItemBody[]> {
  if (parseItemId(text) !== undefined) {
    return itemBodies(call, listOf(await readItem(call, text).catch(unlessNotFound)))
  }
  const request = { context: {}, keywords: [text], limit }
  const found = await call.office.products
    .search(request, call.withDeadline())
    .catch((error: unknown) => {
      // The text may be an address or an id, which the search need not accept.
      if (error instanceof AppError && error.code === 'INVALID_ARGUMENT') return undefined
      throw error
    })
  if (found?.lacksGroups) onIncomplete()
  return itemBodies(call, found?.items ?? [])
}

/** ACCOUNT_NOT_FOUND */
export async function getAccount(
  call: OfficeCall,
  key: requests.AccountKey,
): Promise<AccountDetailBody> {
  const account = await readAccount(call, key)
  const { role, id } = account
  const isSeller = role === 'seller'
  const own = { ...(isSeller ? { sellerId: id } : { buyerId: id }), limit }
  const none = { items: [], next: null }
  const parts = new Parts(call)
  const [purchases, items = none, orders = none, actions, shop] = await Promise.all([
    isSeller ? none : listPurchases(call, own),
    isSeller ? parts.read('Its items', (part) => listItems(part, own)) : none,
    parts.read('Its orders', (part) => listOrders(part, own)),
    listActions(call, { role, accountId: id, limit }),
    isSeller && readWholeShopBody(call.office.customers, account, call.withDeadline().deadline),
  ])
  return {
    account,
    ...(shop && { shop }),
    purchases,
    items,
    orders,
    actions,
    missing: parts.missing,
  }
}
