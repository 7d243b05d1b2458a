/** What the addresses of a country have besides a street and a city, and what it is called there. */
import type { Address } from '../../../common/orders/address.ts'

export type CountryFacts = {
  /** Has `S` if an address needs a region, and `Z` if it needs a postal code. */
  readonly required?: string
  /** The kind of its regions, such as `state`, or empty. Missing if addresses name none. */
  readonly region?: string
  /** The kind of its postal codes, such as `zip`. */
  readonly code?: string
  /** A regular expression for a whole postal code in capitals. */
  readonly pattern?: string
  readonly example?: string
}

/** By country. web/address-table.ts makes it. */
export type AddressTable = Readonly<Record<string, CountryFacts>>

export type FieldRule = { readonly label: string; readonly isRequired: boolean }

export type AddressRules = {
  readonly region: FieldRule & { readonly isUsual: boolean }
  /** Every country has the field, because countries introduce codes sooner than the data has them. */
  readonly postalCode: FieldRule & { readonly doubt: (typed: string) => string | undefined }
}

const codeLabels: Readonly<Record<string, string>> = {
  zip: 'ZIP code',
  pin: 'PIN code',
  eircode: 'Eircode',
}

/** The data has no kind for this word. */
const sayPostcode: ReadonlySet<string> = new Set(['AU', 'GB', 'GG', 'IM', 'JE', 'NZ'])

function regionLabel(kind: string | undefined, isRequired: boolean): string {
  if (kind === 'do_si') return 'Province or city'
  if (kind) return kind.charAt(0).toUpperCase() + kind.slice(1)
  return isRequired ? 'Province' : 'State or region'
}

/** Case and full-width digits do not matter, nor does a country's prefix as in `CH-8001`. */
function fits(typed: string, pattern: string): boolean {
  const code = typed.normalize('NFKC').trim().toUpperCase()
  const whole = new RegExp(`^(?:${pattern})$`)
  return whole.test(code) || whole.test(code.replace(/^[A-Z]{1,2}-/, ''))
}

/** `country` is empty until one is chosen. */
export function rulesFor(country: string, table: AddressTable): AddressRules {
  const { required = '', region, code = '', pattern, example } = table[country] ?? {}
  const needsRegion = required.includes('S')
  const label = codeLabels[code] ?? (sayPostcode.has(country) ? 'Postcode' : 'Postal code')
  return {
    region: {
      label: regionLabel(region, needsRegion),
      isRequired: needsRegion,
      isUsual: region !== undefined || country === '',
    },
    postalCode: {
      label,
      isRequired: required.includes('Z'),
      doubt: (typed) =>
        pattern && typed.trim() && !fits(typed, pattern)
          ? `Please check this. ${label}s there look like ${example}.`
          : undefined,
    },
  }
}

/** The labels of the fields that its country needs, and that it lacks. */
export function missingIn(address: Address, table: AddressTable): string[] {
  const rules = rulesFor(address.country, table)
  return (['region', 'postalCode'] as const)
    .filter((name) => rules[name].isRequired && !address[name]?.trim())
    .map((name) => rules[name].label)
}
