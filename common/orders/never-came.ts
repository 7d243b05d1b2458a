/** Claims for units that have not arrived. The products group and the pages share these rules. */
import { unitsIn } from '../money.ts'
import type { LineUnits } from './orders.ts'

/** A return whose reason begins like this is a claim for units that have not arrived. */
export const NEVER_CAME = 'It never came.'

export const neverCame = ({ reason }: { readonly reason: string }): boolean =>
  reason.startsWith(NEVER_CAME)

type MissingReturn<Item> = {
  readonly state: string
  readonly reason: string
  /** It has got a part, and its units can be claimed again. */
  readonly amount?: unknown
  readonly lines: readonly (Item & { readonly quantity: number })[]
}

/** Whether these claims say that nothing of an order has come. Then its shipping was for nothing. */
export function isAllMissing<Item>(
  lines: readonly (Item & LineUnits)[],
  returns: readonly MissingReturn<Item>[],
  idOf: (item: Item) => unknown,
): boolean {
  const missing = returns
    .filter((one) => neverCame(one) && one.state !== 'declined')
    .filter((one) => one.state === 'requested' || !one.amount)
    .flatMap((one) => one.lines)
  return lines.every(
    (line) =>
      unitsIn(missing.filter((one) => idOf(one) === idOf(line))) >= line.quantity - line.cancelled,
  )
}

/** For the answer to a return. Without a choice, a claim gets the shipping if it asks for that. */
export const postageChoice = (
  withPostage: boolean | undefined,
): { withPostage: boolean; keepsPostage: boolean } => ({
  withPostage: withPostage === true,
  keepsPostage: withPostage === false,
})
