/**
 * Finds somebody by what she can say on the phone: the beginning of a name or an email address, a
 * pickup code or a tracking number. Nothing here leads to an account that was erased.
 */
import { isEmail } from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import { codePointLength, NAME_LENGTH_MAX, usernameKey } from '../../common/unicode.ts'
import type { Order__Output } from '../../db-products/api.ts'
import { tidyEmail } from '../../roles/api/email-address.ts'
import type { FoundBody, ManagedAccountBody, ManagedOrderBody } from '../api/bodies.ts'
import type { AccountKey } from '../api/requests.ts'
import { managedAccountBody, readAccount } from './accounts.ts'
import { buyerOf, subjectOf, wireRoles } from './names.ts'
import { type OfficeCall, unlessNotFound } from './office.ts'
import { orderBodies } from './orders.ts'

/** Of sellers, of buyers, and of orders. */
export const FOUND_MAX = 10

/** The text of one search, and what its parts have had to leave out. */
export type Search = { readonly text: string; hasMore: boolean }

type FoundAccount = FoundBody['accounts'][number]

/** Keeps the first of each. */
export function withoutRepeats<One>(all: readonly One[], keyOf: (one: One) => unknown): One[] {
  return [...Map.groupBy(all, keyOf).values()].flatMap((same) => same.slice(0, 1))
}

function firstOnes<One>(all: readonly One[], search: Search): One[] {
  if (all.length > FOUND_MAX) search.hasMore = true
  return all.slice(0, FOUND_MAX)
}

const isErased = ({ deletion }: ManagedAccountBody): boolean =>
  deletion === 'erasing' || deletion === 'done'

async function readAccounts(call: OfficeCall, keys: AccountKey[]): Promise<ManagedAccountBody[]> {
  const found = await Promise.all(keys.map((key) => readAccount(call, key).catch(unlessNotFound)))
  return found.filter((account) => account !== undefined)
}

/** Sellers come first. `id`: the text, if it is a number. */
export async function findAccounts(
  call: OfficeCall,
  search: Search,
  id: number | undefined,
): Promise<FoundAccount[]> {
  const ofRole = async (role: AccountRole): Promise<FoundAccount[]> => {
    const [numbered, logins, named] = await Promise.all([
      readAccounts(call, id === undefined ? [] : [{ role, id }]),
      byLogin(call, search, role),
      byName(call, search, role),
    ])
    const all = [...numbered.filter((account) => !isErased(account)), ...logins, ...named]
    return firstOnes(withoutRepeats(all, subjectOf), search)
  }
  return (await Promise.all([ofRole('seller'), ofRole('buyer')])).flat()
}

/** By a whole email address, or by the beginning of a username. */
async function byLogin(
  call: OfficeCall,
  search: Search,
  role: AccountRole,
): Promise<FoundAccount[]> {
  const { text } = search
  const start = codePointLength(text) > NAME_LENGTH_MAX ? '' : usernameKey(text)
  const email = tidyEmail(text)
  const filters = [
    ...(isEmail(email) ? [{ email }] : []),
    ...(start === '' ? [] : [{ usernameKey: start }]),
  ]
  const lists = filters.map(async (filter) => {
    const request = { context: {}, role: wireRoles[role], ...filter, limit: FOUND_MAX }
    const page = await call.office.customers.findAccounts(request, call.withDeadline())
    if (page.nextCursor !== '') search.hasMore = true
    return page.accounts.map(managedAccountBody)
  })
  return (await Promise.all(lists)).flat()
}

async function byName(
  call: OfficeCall,
  search: Search,
  role: AccountRole,
): Promise<FoundAccount[]> {
  const { text } = search
  const wanted = { role: wireRoles[role], text, email: tidyEmail(text), limit: FOUND_MAX }
  const { accounts, hasMore } = await call.office.customers.searchAccounts(
    { ...wanted, context: {} },
    call.withDeadline(),
  )
  if (hasMore) search.hasMore = true
  return accounts.flatMap(({ account, foundBy }) => {
    if (account === null) return []
    const body = managedAccountBody(account)
    return foundBy === body.name || foundBy === body.email ? body : { ...body, foundBy }
  })
}

/** Gives undefined if the products group does not answer. */
type ReadPart = <Part>(read: (call: OfficeCall) => Promise<Part>) => Promise<Part | undefined>

const openFirst = (a: Order__Output, b: Order__Output): number =>
  Number(b.state === 'open') - Number(a.state === 'open') || b.placedAtMs - a.placedAtMs

/** The orders with this pickup code or tracking number, and their buyers. */
export async function findParcels(
  call: OfficeCall,
  search: Search,
  readPart: ReadPart,
): Promise<{ readonly orders: ManagedOrderBody[]; readonly buyers: ManagedAccountBody[] }> {
  const request = { context: {}, text: search.text, limit: FOUND_MAX }
  const replies = await Promise.all(
    call.office.productGroups.map((group) =>
      readPart((part) => group.searchManagedOrders(request, part.withDeadline())),
    ),
  )
  if (replies.some((one) => one?.hasMore)) search.hasMore = true
  const orders = firstOnes(replies.flatMap((one) => one?.orders ?? []).sort(openFirst), search)
  const keys = orders.flatMap((order) => buyerOf(order) ?? [])
  const [bodies, buyers] = await Promise.all([
    orderBodies(call, orders),
    readAccounts(call, withoutRepeats(keys, subjectOf)),
  ])
  const erased = new Set<number | undefined>(buyers.filter(isErased).map(({ id }) => id))
  return {
    orders: bodies.filter(({ buyer }) => !erased.has(buyer?.id)),
    buyers: buyers.filter(({ id }) => !erased.has(id)),
  }
}
