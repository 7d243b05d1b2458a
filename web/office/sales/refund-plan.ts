/** What a refund would give back, from what the operator has chosen. */
import type { ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import type { RefundRequest } from '../../../office/api/requests.ts'

type Line = Pick<ManagedPurchaseBody['lines'][number], 'itemId' | 'price' | 'quantity' | 'refunded'>
type Postage = Pick<ManagedPurchaseBody['postage'][number], 'sender' | 'amount' | 'isRefunded'>

type Paid = { readonly lines: readonly Line[]; readonly postage: readonly Postage[] }

export type Chosen = {
  /** As they were typed, by the item's id. */
  readonly units: Readonly<Record<string, string>>
  readonly postageOf: readonly string[]
}

type Plan = {
  readonly amount: number
  readonly request: Pick<RefundRequest, 'lines' | 'postageOf'>
}

export const unitsLeft = ({ quantity, refunded }: Line): number => quantity - refunded

export const isPostageLeft = ({ amount, isRefunded }: Postage): boolean =>
  !isRefunded && amount.amount > 0

export function allOf({ lines, postage }: Paid): Chosen {
  return {
    units: Object.fromEntries(lines.map((line) => [line.itemId, String(unitsLeft(line))])),
    postageOf: postage.filter(isPostageLeft).map(({ sender }) => sender),
  }
}

/** Undefined unless it is a number of units that are left. An empty field means none. */
export function unitsOf(line: Line, { units }: Chosen): number | undefined {
  const text = (units[line.itemId] ?? '').trim()
  return /^\d*$/.test(text) && Number(text) <= unitsLeft(line) ? Number(text) : undefined
}

/**
 * Undefined while a field is wrong, or nothing is chosen: an empty request would refund everything.
 * The request names all its parts, so it refunds `amount` or is refused.
 */
export function planOf(paid: Paid, chosen: Chosen): Plan | undefined {
  const lines: { itemId: string; quantity: number }[] = []
  let amount = 0
  for (const line of paid.lines) {
    const quantity = unitsOf(line, chosen)
    if (quantity === undefined) return undefined
    if (quantity > 0) lines.push({ itemId: line.itemId, quantity })
    amount += quantity * line.price.amount
  }
  const postage = paid.postage.filter(
    (one) => isPostageLeft(one) && chosen.postageOf.includes(one.sender),
  )
  if (lines.length + postage.length === 0) return undefined
  return {
    amount: postage.reduce((sum, one) => sum + one.amount.amount, amount),
    request: {
      ...(lines.length > 0 && { lines }),
      ...(postage.length > 0 && { postageOf: postage.map(({ sender }) => sender) }),
    },
  }
}
