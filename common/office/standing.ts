/**
 * What keeps an account from trading: the operator's decision, or its holder's request to delete
 * it.
 */

export type AccountRole = 'seller' | 'buyer'

/** `unapproved`: a new seller, whom the operator has yet to approve. `refused`: who was not. */
export const standings = ['active', 'unapproved', 'suspended', 'refused'] as const
export type StandingState = (typeof standings)[number]

/** An applicant offers nothing, but can work on the shop's page and the shipping terms. */
export const isApplicant = (standing: string | undefined): boolean =>
  standing === 'unapproved' || standing === 'refused'

/**
 * `waiting`: for open purchases and orders. `erasing`: nobody can log in any more, and the last
 * traces are being removed. `done`: only the id and the amounts are left.
 */
export type DeletionState = 'waiting' | 'erasing' | 'done'

/** Of what an operator or a buyer writes about an account or an item. */
export const REASON_LENGTH_MAX = 500

export const DELETED_NAME = 'Deleted account'

type Restricted = { readonly standing: string; readonly deletion: string }

/** Why the account can neither buy nor offer anything. Undefined: it can. */
export function restrictionOf({ standing, deletion }: Restricted): string | undefined {
  if (deletion !== '') return 'This account is being deleted. It can only finish its open orders'
  if (standing === 'suspended') return 'This account is suspended. Your account page says why'
  if (standing === 'unapproved') return 'The marketplace has yet to approve this account'
  if (standing === 'refused') return 'Your application was declined. Your account page says why'
  return undefined
}

/** In place of a password's hash. No password fits, until one is set with a link. */
export const LOCKED_PASSWORD = '!'
