/** The groups and the audit log name accounts by their ids. Views look up who that is. */
import { HOUSE_SELLER } from '../../common/ids.ts'
import { UNNAMED_BUYER } from '../../common/office/mail.ts'
import type { Account__Output, AccountKey__Output } from '../../db-customers/api.ts'
import type { AccountNameBody } from '../api/bodies.ts'
import type { AccountKey } from '../api/requests.ts'
import { type OfficeCall, unlessNotFound } from './office.ts'

export const wireRoles = { seller: 'SELLER', buyer: 'BUYER' } as const

export const keyMessage = ({ role, id }: AccountKey) => ({ role: wireRoles[role], id })

export function keyIn(message: AccountKey__Output | null): AccountKey | undefined {
  if (message === null) return undefined
  return { role: message.role === 'SELLER' ? 'seller' : 'buyer', id: message.id }
}

type Sold = { readonly sellerId: number; readonly soldBy?: string | undefined }

/** Undefined for the marketplace itself, and for the sellers of partners. */
export function sellerOf({ sellerId: id, soldBy }: Sold): AccountKey | undefined {
  return id === HOUSE_SELLER || soldBy ? undefined : { role: 'seller', id }
}

export function buyerOf({ buyerId: id }: { readonly buyerId?: number }): AccountKey | undefined {
  return id ? { role: 'buyer', id } : undefined
}

/** As the audit log names it. */
export const subjectOf = ({ role, id }: AccountKey): string => `${role} ${id}`

type Named = Pick<Account__Output, 'role' | 'name' | 'username'>
type Emails = { readonly email: string; readonly pendingEmail: string }

const isUnnamed = ({ role, name }: Named): boolean => role === 'BUYER' && name === UNNAMED_BUYER

/** Most buyers have given only an email address, so that tells them apart. Only for operators. */
export function nameInOffice(account: Named, { email, pendingEmail }: Emails): string {
  return isUnnamed(account) ? email || pendingEmail || account.username : account.name
}

/** Null for nobody, and for an account that a restore has lost. */
export type NameOf = (key: AccountKey | undefined) => AccountNameBody | null

/** Asks once for each account, and for all side by side. */
export async function lookUpNames(
  call: OfficeCall,
  keys: readonly (AccountKey | undefined)[],
): Promise<NameOf> {
  const distinct = new Map(keys.flatMap((key) => (key ? [[subjectOf(key), key] as const] : [])))
  const lookUp = async (key: AccountKey): Promise<Account__Output[]> => {
    const reply = await call.office.customers
      .getAccount({ context: {}, ...keyMessage(key) }, call.withDeadline())
      .catch(unlessNotFound)
    return reply?.account ? [reply.account] : []
  }
  const accounts = (await Promise.all([...distinct.values()].map(lookUp))).flat()
  const emails = await emailsOfBuyers(call, accounts.filter(isUnnamed))
  const names = new Map<string, AccountNameBody>()
  for (const account of accounts) {
    const key = keyIn(account) as AccountKey
    const name = nameInOffice(account, emails.get(account.id) ?? { email: '', pendingEmail: '' })
    names.set(subjectOf(key), { ...key, username: account.username, name })
  }
  return (key) => (key && names.get(subjectOf(key))) ?? null
}

/** The most that getContacts takes. */
const CONTACTS_MAX = 500

async function emailsOfBuyers(
  call: OfficeCall,
  buyers: readonly Account__Output[],
): Promise<Map<number | undefined, Emails>> {
  const emails = new Map<number | undefined, Emails>()
  for (let done = 0; done < buyers.length; done += CONTACTS_MAX) {
    const accounts = buyers.slice(done, done + CONTACTS_MAX).map(({ role, id }) => ({ role, id }))
    const request = { context: {}, accounts }
    const { contacts } = await call.office.customers.getContacts(request, call.withDeadline())
    for (const contact of contacts) emails.set(contact.account?.id, contact)
  }
  return emails
}
