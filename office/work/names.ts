/** The groups and the audit log name accounts by their ids. Views look up who that is. */
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { AccountKey__Output } from '../../db-customers/api.ts'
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

/** Null for nobody, and for an account that a restore has lost. */
export type NameOf = (key: AccountKey | undefined) => AccountNameBody | null

/** Asks once for each account, and for all side by side. */
export async function lookUpNames(
  call: OfficeCall,
  keys: readonly (AccountKey | undefined)[],
): Promise<NameOf> {
  const distinct = new Map(keys.flatMap((key) => (key ? [[subjectOf(key), key] as const] : [])))
  const names = new Map<string, AccountNameBody>()
  const lookUp = async ([subject, key]: [string, AccountKey]): Promise<void> => {
    const reply = await call.office.customers
      .getAccount({ context: {}, ...keyMessage(key) }, call.withDeadline())
      .catch(unlessNotFound)
    if (!reply?.account) return
    names.set(subject, { ...key, username: reply.account.username, name: reply.account.name })
  }
  await Promise.all([...distinct].map(lookUp))
  return (key) => (key && names.get(subjectOf(key))) ?? null
}
