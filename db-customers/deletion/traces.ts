/** Where stored results and the feed have copies of what erase.ts has erased. */
import type { Outcome } from '../../common/errors.ts'
import { mapObjects, type Traces } from '../../replication/state-machine/traces.ts'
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
    changes: {
      keys: erased.map(({ role, id }) => `${role}-${id}`),
      rewrite({ kind, data }) {
        if (kind !== 'account') return data
        const shown = JSON.parse(data)
        const { username, name } = erasedNames(shown.id)
        return JSON.stringify({ ...shown, username, name })
      },
    },
  }
}

async function inResult(outcome: Outcome<unknown>, erased: Erased): Promise<Outcome<unknown>> {
  if (outcome.ok) {
    return { ...outcome, value: await mapObjects(outcome.value, (one) => inView(one, erased)) }
  }
  // Its message has a username, and nothing says whose it is.
  return outcome.code === 'USERNAME_TAKEN' ? { ok: false, code: outcome.code } : outcome
}

/** Knows accounts and purchases by their columns. */
function inView(view: object, erased: Erased): object {
  const isErased = (role: string, id: number): boolean =>
    erased.some((one) => one.role === role && one.id === id)
  if ('username_key' in view) {
    const { standing: _, ...account } = view as AccountView
    return isErased(account.role, account.id) ? { ...account, ...erasedNames(account.id) } : view
  }
  if (!('card_last4' in view)) return view
  const { facts: _, screening, ...purchase } = view as PurchaseView
  if (!isErased('buyer', purchase.buyer_id)) return view
  return { ...purchase, ...(screening && { screening: { ...screening, note: '' } }) }
}
