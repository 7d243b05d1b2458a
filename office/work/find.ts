/** Finds whatever one text may name. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { parseItemId, parsePurchaseId } from '../../common/ids.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { found, type FoundBody, type ManagedItemBody } from '../api/bodies.ts'
import type { Connection } from '../cli/connection.ts'
import { findAccounts, findParcels, FOUND_MAX, type Search, withoutRepeats } from './callers.ts'
import { operationsOf } from './define.ts'
import { itemBodies, readItem } from './items.ts'
import { markApplicants } from './look-alikes.ts'
import { subjectOf } from './names.ts'
import { type OfficeCall, Parts, unlessNotFound } from './office.ts'
import { getOrder } from './orders.ts'
import { purchaseBody, readPurchase } from './purchases.ts'

const define = operationsOf('Overview and mail')

const listOf = <One>(one: One | undefined): One[] => (one === undefined ? [] : [one])

/** The products groups have both, so one sentence says that a group has not answered. */
const goods = 'Items and orders'

/** By an id, the words of an item on sale, or what a caller can say (callers.ts). */
export async function findAnything(call: OfficeCall, text: string): Promise<FoundBody> {
  const [, digits] = /^#?([1-9]\d{0,14})$/.exec(text) ?? []
  const number = digits === undefined ? undefined : Number(digits)
  const parts = new Parts(call)
  const search: Search = { text, hasMore: false }
  const [accounts, parcels, items = [], purchase, order] = await Promise.all([
    findAccounts(call, search, number),
    findParcels(call, search, (read) => parts.read(goods, read)),
    parts.read(goods, (part) => findItems(part, text, () => parts.lacks(goods))),
    parsePurchaseId(text) && readPurchase(call, text).catch(unlessNotFound),
    number === undefined
      ? undefined
      : parts.read(goods, (part) => getOrder.perform(part, { id: number }).catch(unlessNotFound)),
  ])
  return {
    accounts: withoutRepeats([...parcels.buyers, ...accounts], subjectOf),
    items,
    purchases: purchase ? [await purchaseBody(call, purchase)] : [],
    orders: withoutRepeats([...listOf(order), ...parcels.orders], ({ id }) => id),
    ...(search.hasMore && { hasMore: true }),
    missing: [...new Set(parts.missing)],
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
  const request = { context: {}, keywords: [text], limit: FOUND_MAX }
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

export const find = define({
  route: 'GET /v1/search',
  summary: 'Find accounts, items, a purchase or orders',
  description:
    'By an id, the start of a name, a username or an email address, a pickup code, a tracking ' +
    'number, or the words of an item that is on sale. It finds no account that was erased.',
  query: z.strictObject({ text: formText([1, 254], 'ada') }),
  answer: found,
  async run(call, { text }) {
    const all = await findAnything(call, text)
    return { ...all, accounts: await markApplicants(call, all.accounts) }
  },
})

/** For the command line, which does not mark look-alikes. */
export function findTyped(connection: Connection, text: string): Promise<FoundBody> {
  return findAnything(connection.call(), find.validate({ text }).text)
}
