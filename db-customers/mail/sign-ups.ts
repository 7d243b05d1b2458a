/** Finds the buyers of 0.5.0 who have signed up with an address and not confirmed it (tables.ts). */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { type EmailRow, type SignUpRow, signUps } from './tables.ts'

const withAddressSql = `
  FROM state.sign_ups JOIN state.accounts ON role = 'buyer' AND id = buyer_id
  WHERE lower(address) = lower($1 COLLATE "C")`

/** Their passwords are salted with the address. So one hash finds the account among any number. */
export const signedUpWithHashSql = `
  SELECT accounts.* ${withAddressSql} AND password_hash = $2 ORDER BY id LIMIT 1`

/** The few that are most likely to be in use. */
export const signedUpSql = `
  SELECT accounts.* ${withAddressSql} ORDER BY has_bought DESC, buyer_id DESC LIMIT 3`

/** For old log entries: the same, without those that have entered another address since. */
export const reachableSignUpsSql = `
  SELECT likely.* FROM (
    SELECT * FROM state.sign_ups WHERE lower(address) = lower($1 COLLATE "C")
    ORDER BY has_bought DESC, buyer_id DESC LIMIT 50
  ) likely JOIN state.emails ON role = 'buyer' AND account_id = buyer_id AND pending = likely.address
  ORDER BY has_bought DESC, buyer_id DESC LIMIT 3`

const unprovenBuyerSql = `
  SELECT buyer_id FROM state.sign_ups
  JOIN state.emails ON role = 'buyer' AND account_id = buyer_id AND pending = sign_ups.address
  WHERE lower(sign_ups.address) = lower($1 COLLATE "C") AND has_bought AND ($2 = '' OR EXISTS (
    SELECT FROM state.purchases WHERE purchases.buyer_id = sign_ups.buyer_id AND card_last4 = $2
  )) ORDER BY buyer_id LIMIT 1`

/** The oldest account with orders that waits for this address, and has paid with this card. */
export async function unprovenBuyerOf(
  { address, cardLast4 = '' }: { readonly address: string; readonly cardLast4?: string },
  tables: TableSession,
): Promise<number | undefined> {
  const { rows } = await tables.select(unprovenBuyerSql, [address, cardLast4])
  return (rows as Pick<SignUpRow, 'buyer_id'>[])[0]?.buyer_id
}

export async function signUpOf(
  email: EmailRow | undefined,
  tables: TableSession,
): Promise<SignUpRow | undefined> {
  if (email?.role !== 'buyer' || email.address !== null || email.pending === null) return undefined
  if (!(await isGroupAt('0.5.0', tables))) return undefined
  return await tables.get(signUps, { buyer_id: email.account_id })
}

/**
 * Where the account's mails go. A buyer who enters another address says that the first was wrong, so
 * it gets no more. Null: nowhere.
 */
export function mailedAddress(
  email: EmailRow | undefined,
  signUp: SignUpRow | undefined,
): string | null {
  return email?.address ?? (signUp && signUp.address === email?.pending ? signUp.address : null)
}
