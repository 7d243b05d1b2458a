/**
 * Postal addresses. They are taken as people write them: only the country has a form, because no
 * rule for the other fields holds in all countries.
 */
import { countryName, UNKNOWN_COUNTRY } from './countries.ts'

export type Address = {
  readonly name: string
  readonly line1: string
  readonly line2?: string | undefined
  readonly city: string
  readonly region?: string | undefined
  readonly postalCode?: string | undefined
  /** Its two-letter code. */
  readonly country: string
}

/** All that a buyer says about a delivery. It may identify them, so it is erased as a whole. */
export type Recipient = Address & {
  /** A phone number or an e-mail address, for the carrier. */
  readonly contact?: string | undefined
  /** A preference, in the words of a bookstore's page. It does not change the postage. */
  readonly shippingMethod?: string | undefined
}

/** The longest text of each field, in code points. */
export const recipientLimits = {
  name: 100,
  line1: 200,
  line2: 200,
  city: 100,
  region: 100,
  postalCode: 20,
  contact: 200,
  shippingMethod: 100,
} as const

/** Only the fields of an address, and only those that are not empty. */
export function addressIn(fields: Address): Address {
  const { name, line1, line2, city, region, postalCode, country } = fields
  return {
    name,
    line1,
    ...(line2 && { line2 }),
    city,
    ...(region && { region }),
    ...(postalCode && { postalCode }),
    country,
  }
}

/** In these countries, the postal code follows the city and the region. */
const codeComesLast: ReadonlySet<string> = new Set(
  'AU BD CA GB GG HK ID IE IM IN JE JP KR MT NG NZ PH PK PR SG TH TW US VN ZA'.split(' '),
)

/** In their own scripts, these go from the largest place to the name. In Latin letters they do not. */
const largestComesFirst: ReadonlySet<string> = new Set(['CN', 'HK', 'JP', 'KR', 'TW'])
const eastAsianLetter = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u

const spaced = (...words: readonly (string | undefined)[]): string =>
  words.filter(Boolean).join(' ')

function linesAtHome(address: Address): (string | undefined)[] {
  const { name, line1, line2, city, region, postalCode, country } = address
  if (largestComesFirst.has(country) && eastAsianLetter.test(city + line1)) {
    const lines = [spaced(region, city), line1, line2, name]
    return country === 'KR' ? [...lines, postalCode] : [postalCode, ...lines]
  }
  const place = codeComesLast.has(country) ? [city, region, postalCode] : [postalCode, city, region]
  return [name, line1, line2, spaced(...place)]
}

/** As on an envelope. The name is not always the first line. */
export function addressLines(address: Address): string[] {
  const last = address.country === UNKNOWN_COUNTRY ? '' : countryName(address.country)
  return [...linesAtHome(address), last].flatMap((line) => line || [])
}
