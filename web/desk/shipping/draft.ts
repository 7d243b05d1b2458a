/** Shipping terms as the form holds them, and as the server takes them. */
import type { Money } from '../../../common/money.ts'
import {
  areasIn,
  pastedAreaProblem,
  repeatedArea,
  tidyPostcode,
} from '../../../common/orders/postcodes.ts'
import { OTHER_COUNTRIES } from '../../../common/orders/shipping.ts'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import type { ShippingRequest } from '../../../seller/api/orders.ts'
import { amountText, exampleAmount, settings } from '../../kit/market.ts'
import { amountFrom } from '../../kit/money-field.tsx'

export type AmountName = 'first' | 'further' | 'freeFrom'

/** The amounts are as typed. */
export type ZoneDraft = Readonly<Record<AmountName, string>> & {
  readonly countries: readonly string[]
  /** As typed. Undefined unless the zone is limited to postcodes. Then it has one country. */
  readonly postcodes?: string | undefined
}

/** With an address it is no store, and `where` has its hours. */
export type PlaceDraft = {
  readonly storeId?: number
  readonly address?: string | undefined
  readonly where: string
  readonly cancelsByRequest?: boolean | undefined
  readonly takesPayment?: boolean | undefined
}

export type Draft = {
  /** The zones stay in the form until it is saved. */
  readonly isPickupOnly: boolean
  readonly zones: readonly ZoneDraft[]
  readonly pickup: readonly PlaceDraft[]
}

export const newZone: ZoneDraft = { countries: [], first: '', further: amountText(0), freeFrom: '' }
export const newPlace: PlaceDraft = { address: '', where: '' }

type Rates = Omit<ShippingTermsBody['zones'][number], 'countries'>

const typedRates = ({ first, further, freeFrom }: Rates) => ({
  first: amountText(first.amount),
  further: amountText(further.amount),
  freeFrom: freeFrom ? amountText(freeFrom.amount) : '',
})

export function draftOf({ zones, localZones = [], pickup }: ShippingTermsBody): Draft {
  return {
    isPickupOnly: zones.length + localZones.length === 0,
    zones: [
      ...zones.map((zone) => ({ countries: zone.countries, ...typedRates(zone) })),
      ...localZones.map(({ country, postcodes, ...rates }) => {
        return { countries: [country], postcodes: postcodes.join(', '), ...typedRates(rates) }
      }),
    ],
    pickup: pickup.map(({ name: _, hours: __, ...place }) => place),
  }
}

/** Unlike a price, it may be 0. */
function postageFrom(text: string): Money | undefined {
  const amount = amountFrom(text)
  return amount === undefined ? undefined : { amount, currency: settings.currency }
}

export function amountProblem(zone: ZoneDraft, name: AmountName): string | undefined {
  const isOptional = name === 'freeFrom'
  if (postageFrom(zone[name]) || (isOptional && zone[name].trim() === '')) return undefined
  return isOptional
    ? `Enter it like ${exampleAmount(5000)}, or leave it empty.`
    : `Enter it like ${exampleAmount(490)}, or 0.`
}

/** Undefined while an amount is wrong or missing. */
export function ratesFrom(zone: ZoneDraft): Rates | undefined {
  const [first, further, freeFrom] = [zone.first, zone.further, zone.freeFrom].map(postageFrom)
  if (!first || !further || amountProblem(zone, 'freeFrom')) return undefined
  return { first, further, freeFrom }
}

export function postcodesProblem({ countries, postcodes }: ZoneDraft): string | undefined {
  const [country] = countries
  if (postcodes === undefined || country === undefined) return undefined
  const areas = areasIn(postcodes)
  if (areas.length === 0) return 'Enter at least one postcode.'
  const [problem] = areas.flatMap((area) => {
    const wrong = pastedAreaProblem(tidyPostcode(area, country), country)
    return wrong ? `“${area}” ${wrong}.` : []
  })
  return problem
}

export function addressProblem(place: PlaceDraft, all: readonly PlaceDraft[]): string | undefined {
  const address = place.address?.trim()
  if (address === undefined) return undefined
  if (address === '') return 'Enter the address at which buyers collect.'
  const isFirst = all.find((one) => one.address?.trim() === address) === place
  return isFirst ? undefined : 'You have this address already.'
}

const savedZones = ({ isPickupOnly, zones }: Draft): Draft['zones'] => (isPickupOnly ? [] : zones)

/** How many zones saving would delete, although the form hides them. Free shipping is the default. */
export function hiddenZoneCount({ isPickupOnly, zones }: Draft): number {
  const isDefault = ({ countries, first, further }: ZoneDraft): boolean =>
    countries.join() === OTHER_COUNTRIES && amountFrom(first) === 0 && amountFrom(further) === 0
  return isPickupOnly && !zones.every(isDefault) ? zones.length : 0
}

export function problemOf(draft: Draft): string | undefined {
  const [zones, { pickup }] = [savedZones(draft), draft]
  if (zones.length + pickup.length === 0) {
    return draft.isPickupOnly ? 'Add a pickup location.' : 'Add a zone, or offer pickup.'
  }
  const place = zones.findIndex(
    (zone) => zone.countries.length === 0 || !ratesFrom(zone) || postcodesProblem(zone),
  )
  if (place >= 0) return `Nothing is saved yet. Check zone ${place + 1}.`
  const repeated = repeatedArea(localZonesOf(zones))
  if (repeated) return `Nothing is saved yet. Two zones have the postcode ${repeated}.`
  const lacksAddress = pickup.some((one) => addressProblem(one, pickup))
  return lacksAddress ? 'Nothing is saved yet. Check the pickup address.' : undefined
}

function localZonesOf(zones: readonly ZoneDraft[]) {
  return zones.flatMap((zone) => {
    const [rates, [country]] = [ratesFrom(zone), zone.countries]
    if (!rates || country === undefined || zone.postcodes === undefined) return []
    const postcodes = areasIn(zone.postcodes).map((area) => tidyPostcode(area, country))
    return { country, postcodes, ...rates }
  })
}

/** For a draft without a problem. */
export function requestFrom(draft: Draft): ShippingRequest {
  const zones = savedZones(draft)
  return {
    zones: zones.flatMap((zone) => {
      const rates = ratesFrom(zone)
      return rates && zone.postcodes === undefined ? { countries: zone.countries, ...rates } : []
    }),
    localZones: localZonesOf(zones),
    pickup: draft.pickup.map(
      ({ where, cancelsByRequest = false, takesPayment = false, ...place }) => {
        const words = place.address === undefined ? { where } : { hours: where }
        return { ...place, ...words, cancelsByRequest, takesPayment }
      },
    ),
  }
}
