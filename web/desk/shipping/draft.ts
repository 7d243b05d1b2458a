/** Shipping terms as the form holds them, and as the server takes them. */
import type { Money } from '../../../common/money.ts'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import type { ShippingRequest } from '../../../seller/api/orders.ts'
import { amountText, exampleAmount, settings } from '../../kit/market.ts'
import { amountFrom } from '../../kit/money-field.tsx'

export type AmountName = 'first' | 'further' | 'freeFrom'

/** The amounts are as typed. */
export type ZoneDraft = Readonly<Record<AmountName, string>> & {
  readonly countries: readonly string[]
}

export type Draft = {
  readonly zones: readonly ZoneDraft[]
  readonly pickup: readonly { readonly storeId: number; readonly where: string }[]
}

export const newZone: ZoneDraft = { countries: [], first: '', further: amountText(0), freeFrom: '' }

export function draftOf({ zones, pickup }: ShippingTermsBody): Draft {
  return {
    zones: zones.map(({ countries, first, further, freeFrom }) => ({
      countries,
      first: amountText(first.amount),
      further: amountText(further.amount),
      freeFrom: freeFrom ? amountText(freeFrom.amount) : '',
    })),
    pickup: pickup.map(({ storeId, where }) => ({ storeId, where })),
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

/** Undefined while something is wrong or missing. */
export function zoneFrom(zone: ZoneDraft): ShippingRequest['zones'][number] | undefined {
  const { countries } = zone
  const [first, further, freeFrom] = [zone.first, zone.further, zone.freeFrom].map(postageFrom)
  if (!first || !further || amountProblem(zone, 'freeFrom') || countries.length === 0) {
    return undefined
  }
  return { countries, first, further, freeFrom }
}
