/** The small cluster on which the rules are shown. */
import { type Market, openMarket } from '../checkout/market.ts'
import { terms } from '../money/books.ts'
import { patientWith } from '../patience.ts'

export function openRulesMarket(): Promise<Market> {
  const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']
  return openMarket(flags, {
    ...terms,
    ...patientWith('recovery'),
    ARGON2_ITERATIONS: '2',
    PICTURES_MAX_MIB: '1',
  })
}
