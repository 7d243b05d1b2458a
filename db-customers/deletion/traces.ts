/** Where stored results and the feed have copies of what erase.ts has erased. */
import type { Outcome } from '../../common/errors.ts'
import type { Traces } from '../../replication/state-machine/traces.ts'
import type { AccountView } from '../accounts/outcomes.ts'
import type { AccountRow } from '../accounts/tables.ts'
import type { PurchaseView } from '../purchases/outcomes.ts'
import { erasedNames } from './erase.ts'

type Erased = readonly Pick<AccountRow, 'role' | 'id'>[]

export function tracesOf(erased: Erased): Traces {
  const ids = erased.map(({ id }) => id).join('|')
  return {
    resultsWith: `"(buyer_)?id": (${ids})[,}]|USERNAME_TAKEN`,
    result: (outcome) => inResult(outcome, erased),
    changesOf: { keys: erased.map(({ role, id }) => `${role}-${id}`), owners: [] },
    change({ kind, data }) {
      if (kind !== 'account') return data
      const shown = JSON.parse(data)
      const { username, name } = erasedNames(shown.id)
      return JSON.stringify({ ...shown, username, name })
    },
  }
}

function inResult(outcome: Outcome<unknown>, erased: Erased): Outcome<unknown> {
  if (outcome.ok) return { ...outcome, value: inValue(outcome.value, erased) }
  // Its message has a username, and nothing says whose it is.
  return outcome.code === 'USERNAME_TAKEN' ? { ok: false, code: outcome.code } : outcome
}

/** Finds accounts and purchases at any depth, by their columns. */
function inValue(value: unknown, erased: Erased): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map((one) => inValue(one, erased))
  const isErased = (role: string, id: number): boolean =>
    erased.some((one) => one.role === role && one.id === id)
  if ('username_key' in value) {
    const { standing: _, ...account } = value as AccountView
    return isErased(account.role, account.id) ? { ...account, ...erasedNames(account.id) } : value
  }
  if ('card_last4' in value) {
    const { facts: _, screening, ...purchase } = value as PurchaseView
    if (!isErased('buyer', purchase.buyer_id)) return value
    return { ...purchase, ...(screening && { screening: { ...screening, note: '' } }) }
  }
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, inValue(one, erased)]),
  )
}
