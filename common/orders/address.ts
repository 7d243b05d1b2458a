/**
 * Postal addresses. They are taken as people write them: only the country has a form, because no
 * rule for the other fields holds in all countries.
 */
import { layoutOf } from './address-layouts.ts'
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

/** As on an envelope, in the order of its country. The name is not always the first line. */
export function addressLines(address: Address): string[] {
  const { name, line1, line2, city, region, postalCode, country } = address
  const fields: Readonly<Record<string, string | undefined>> = {
    N: name,
    A: line1,
    B: line2,
    C: city,
    S: region,
    Z: postalCode,
  }
  const lines = layoutOf(country, city + line1)
    .replace('A', line2 ? 'A/B' : 'A')
    .split('/')
    .map((letters) => [...letters].flatMap((letter) => fields[letter] || []).join(' '))
  const last = country === UNKNOWN_COUNTRY ? '' : countryName(country)
  return [...lines, last].filter(Boolean)
}
