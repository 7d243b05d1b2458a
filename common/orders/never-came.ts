/** Claims for units that have not arrived. The products group and the pages share these rules. */
import { unitsIn } from '../money.ts'
import type { LineUnits } from './orders.ts'

/** A return whose reason begins like this is a claim for units that have not arrived. */
export const NEVER_CAME = 'It never came.'

export const neverCame = ({ reason }: { readonly reason: string }): boolean =>
  reason.startsWith(NEVER_CAME)

type Claim = {
  readonly state: string
  readonly reason: string
  readonly lines: readonly { readonly quantity: number }[]
}

/** Whether these claims say that nothing of an order has come. Then its shipping was for nothing. */
export function isAllMissing(lines: readonly LineUnits[], claims: readonly Claim[]): boolean {
  const missing = claims.filter((one) => neverCame(one) && one.state !== 'declined')
  const expected = lines.map(({ quantity, cancelled }) => ({ quantity: quantity - cancelled }))
  return unitsIn(missing.flatMap((one) => one.lines)) >= unitsIn(expected)
}

/** For the answer to a return. Without a choice, a claim gets the shipping if it asks for that. */
export const postageChoice = (
  withPostage: boolean | undefined,
): { withPostage: boolean; keepsPostage: boolean } => ({
  withPostage: withPostage === true,
  keepsPostage: withPostage === false,
})
