/** A seller's shipping terms in one line. */
import type { Money } from '../../../common/money.ts'
import { countryName } from '../../../common/orders/countries.ts'
import { OTHER_COUNTRIES } from '../../../common/orders/shipping.ts'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import { counted, isolated, listed } from '../../kit/words.ts'

type Zone = ShippingTermsBody['zones'][number]
type MoneyText = (money: Money) => string

/** More countries or stores are only counted. */
const namedMax = 3

const isForOthers = ({ countries }: Zone): boolean => countries.includes(OTHER_COUNTRIES)

/** `country`: that of the buyer, if it is known. */
export function termsText(
  { zones, pickup }: ShippingTermsBody,
  country: string | undefined,
  text: MoneyText,
): string {
  const shipping = country ? toCountry(zones, country, text) : toAnywhere(zones, text)
  if (pickup.length === 0) return shipping
  const names = pickup.map(({ name }) => isolated(name))
  const stores = names.length > namedMax ? counted(names.length, 'store') : listed(names)
  return `${shipping} Free pickup at ${stores}.`
}

function toCountry(zones: readonly Zone[], country: string, text: MoneyText): string {
  const zone = zones.find(({ countries }) => countries.includes(country)) ?? zones.find(isForOthers)
  const to = `to ${countryName(country)}`
  return zone ? zoneText(zone, to, text) : `No shipping ${to}.`
}

/** The first zone that a seller names is usually the one at home. */
function toAnywhere(zones: readonly Zone[], text: MoneyText): string {
  const home = zones.find((zone) => !isForOthers(zone)) ?? zones[0]
  if (home === undefined) return 'No shipping.'
  const { countries } = home
  const named =
    countries.length > namedMax
      ? `${countries.length} countries`
      : listed(countries.map(countryName))
  const first = zoneText(home, isForOthers(home) ? 'worldwide' : `to ${named}`, text)
  const [cheapest] = zones
    .filter((zone) => zone !== home)
    .sort((a, b) => a.first.amount - b.first.amount)
  if (cheapest === undefined) return first
  const where = zones.some(isForOthers) ? 'Elsewhere' : 'Some other countries'
  return `${first} ${where} from ${text(cheapest.first)}.`
}

function zoneText({ first, further, freeFrom }: Zone, where: string, text: MoneyText): string {
  if (first.amount + further.amount === 0 || freeFrom?.amount === 0)
    return `Free shipping ${where}.`
  const more = further.amount > 0 ? `, plus ${text(further)} for each additional item` : ''
  return `Shipping ${where}: ${text(first)}${more}${freeFrom ? `; free shipping over ${text(freeFrom)}` : ''}.`
}
