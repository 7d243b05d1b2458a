/** Finds whatever one text may name, and all that belongs to an account. */
import { parseItemId, parsePurchaseId } from '../../common/ids.ts'
import { AppError } from '../../common/errors.ts'
import { isEmail } from '../../common/office/mail.ts'
import { codePointLength, NAME_LENGTH_MAX, usernameKey } from '../../common/unicode.ts'
import { tidyEmail } from '../../roles/api/email-address.ts'
import { readWholeShopBody } from '../../roles/server/shops.ts'
import type {
  AccountDetailBody,
  FoundBody,
  ManagedAccountBody,
  ManagedItemBody,
} from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { managedAccountBody, readAccount } from './accounts.ts'
import { itemBodies, listItems, readItem } from './items.ts'
import { subjectOf, wireRoles } from './names.ts'
import { checked, type OfficeCall, Parts, unlessNotFound } from './office.ts'
import { getOrder, listOrders } from './orders.ts'
import { listPurchases, purchaseBody, readPurchase } from './purchases.ts'
import { listActions } from './audit-log.ts'

/** Of each kind. */
const limit = 10

const listOf = <One>(one: One | undefined): One[] => (one === undefined ? [] : [one])

/** By the start of a username, an e-mail address, an id, or the words of an item on sale. */
export async function find(call: OfficeCall, given: string): Promise<FoundBody> {
  const { text } = checked(requests.search, { text: given })
  const [, digits] = /^#?([1-9]\d{0,14})$/.exec(text) ?? []
  const number = digits === undefined ? undefined : Number(digits)
  const parts = new Parts(call)
  const [accounts, items, purchase, order] = await Promise.all([
    findAccounts(call, text, number),
    parts.read('Items', (part) => findItems(part, text, () => parts.lacks('Some items'))),
    parsePurchaseId(text) && readPurchase(call, text).catch(unlessNotFound),
    number === undefined
      ? undefined
      : parts.read('An order', (part) => getOrder(part, number).catch(unlessNotFound)),
  ])
  const purchases = purchase ? [await purchaseBody(call, purchase)] : []
  return { accounts, items: items ?? [], purchases, orders: listOf(order), missing: parts.missing }
}

async function findAccounts(
  call: OfficeCall,
  text: string,
  id: number | undefined,
): Promise<ManagedAccountBody[]> {
  const start = codePointLength(text) > NAME_LENGTH_MAX ? '' : usernameKey(text)
  const email = tidyEmail(text)
  const filters = [
    ...(isEmail(email) ? [{ email }] : []),
    ...(start === '' ? [] : [{ usernameKey: start }]),
  ]
  const lists = (['seller', 'buyer'] as const).flatMap((role) => [
    id === undefined ? [] : readAccount(call, { role, id }).catch(unlessNotFound).then(listOf),
    ...filters.map(async (filter) => {
      const request = { context: {}, role: wireRoles[role], ...filter, limit }
      const { accounts } = await call.office.customers.findAccounts(request, call.withDeadline())
      return accounts.map(managedAccountBody)
    }),
  ])
  const found = (await Promise.all(lists)).flat()
  return [...new Map(found.map((account) => [subjectOf(account), account])).values()]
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
