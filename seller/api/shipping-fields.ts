/** The request that replaces a seller's shipping terms, and the tracking of a shipment. */
import { z } from 'zod'
import { countryProblem } from '../../common/orders/countries.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { areaProblem, repeatedArea, tidyPostcode } from '../../common/orders/postcodes.ts'
import { OTHER_COUNTRIES, repeatedCountry, shippingLimits } from '../../common/orders/shipping.ts'
import * as field from '../../roles/api/fields.ts'
import { country, formText, optionalFormText } from '../../roles/api/order-fields.ts'

export const tracking = {
  carrier: optionalFormText(orderLimits.carrier, 'USPS'),
  trackingNumber: optionalFormText(orderLimits.trackingNumber, '9400 1000 0000 0000 0000 00'),
}

const countries = z
  .array(
    z
      .string({ error: 'must be a string' })
      .overwrite((code) => code.trim().toUpperCase())
      .refine(
        ...field.without((code) => (code === OTHER_COUNTRIES ? undefined : countryProblem(code))),
      )
      .meta({ examples: ['US'] }),
    { error: 'must be a list' },
  )
  .min(1, { error: 'must not be empty' })
  .meta({ description: 'Codes of ISO 3166-1, or `*` for all that no other zone names.' })

const list = <Entry extends z.ZodType>(entry: Entry, max: number) =>
  z
    .array(entry, { error: 'must be a list' })
    .max(max, { error: `must have at most ${max} entries` })

const postcodes = list(formText([1, 40], '803*'), shippingLimits.postcodes)
  .min(1, { error: 'must not be empty' })
  .meta({
    description:
      'Each is a postcode, its beginning (`803*`), or a range of numbers (`80301-80310`). In the ' +
      'United Kingdom, `N1` is a district, and does not include N10.',
  })

const place = z
  .strictObject({
    storeId: field
      .integer(1, Number.MAX_SAFE_INTEGER)
      .optional()
      .meta({ description: 'Of your store, or of a place that you got back.', examples: [3] }),
    where: optionalFormText(shippingLimits.whereLength, '12 Main Street, 9 to 5').meta({
      description: 'The address and the hours of a store.',
    }),
    address: formText([1, shippingLimits.addressLength], '12 Main Street', ', ')
      .optional()
      .meta({ description: 'For a place that is no store.' }),
    hours: formText([0, shippingLimits.whereLength], 'Monday to Saturday, 7 to 12', ', ')
      .optional()
      .meta({ description: 'With `address`, instead of `where`.' }),
    cancelsByRequest: z
      .boolean({ error: 'must be true or false' })
      .optional()
      .meta({
        description:
          'Once an order is ready here, its buyer can only ask you to cancel it. Without it, a ' +
          'place with a `storeId` keeps its setting.',
      }),
    takesPayment: z
      .boolean({ error: 'must be true or false' })
      .optional()
      .meta({
        description:
          'Buyers can pay you here, instead of by card. You then owe the commission. Without it, ' +
          'a place with a `storeId` keeps its setting.',
      }),
    name: z
      .string()
      .optional()
      .meta({ description: 'Ignored, so that you can send back what you got.' }),
  })
  .refine(({ storeId, address }) => (storeId ?? address) !== undefined, {
    path: ['address'],
    error: 'is needed without a storeId',
  })
  .meta({ examples: [{ address: '12 Main Street', hours: 'Monday to Saturday, 7 to 12' }] })

const isEachOnce = (values: readonly unknown[]): boolean => new Set(values).size === values.length

const pickup = list(place, shippingLimits.pickup)
  .refine((all) => isEachOnce(all.flatMap(({ storeId }) => storeId ?? [])), {
    error: 'must name each store once',
  })
  .refine((all) => isEachOnce(all.flatMap(({ address }) => address ?? [])), {
    error: 'must name each address once',
  })
  .default([])
  .meta({ description: 'Where buyers can collect their orders, for free.' })

function ratesIn(currency: string) {
  const amount = field.price(currency, 0)
  return {
    first: amount.meta({ description: 'The shipping for the first unit of an order.' }),
    further: amount.meta({ description: 'For each further unit.' }),
    freeFrom: amount.nullish().meta({ description: 'Goods of this total are shipped for free.' }),
  }
}

function localZonesIn(currency: string) {
  const zone = z
    .strictObject({ country, postcodes, ...ratesIn(currency) })
    .overwrite((zone) => {
      const tidy = zone.postcodes.map((area) => tidyPostcode(area, zone.country))
      return { ...zone, postcodes: tidy }
    })
    .superRefine((zone, context) => {
      for (const [place, area] of zone.postcodes.entries()) {
        const message = areaProblem(area, zone.country)
        if (message) context.addIssue({ code: 'custom', path: ['postcodes', place], message })
      }
    })
  return list(zone, shippingLimits.localZones)
    .refine((zones) => zones.flatMap((one) => one.postcodes).length <= shippingLimits.postcodes, {
      error: `must have at most ${shippingLimits.postcodes} postcodes in all. Use beginnings or ranges`,
    })
    .refine((zones) => !repeatedArea(zones), {
      error: ({ input }) => `name ${repeatedArea(input as z.output<typeof zone>[])} twice`,
    })
    .optional()
    .meta({
      description:
        'Zones that are limited to postcodes. Each wins over the zone of its country. Without ' +
        'this field, they stay as they are.',
    })
}

export function newTerms(currency: string) {
  const zone = z.strictObject({ countries, ...ratesIn(currency) })
  return z
    .strictObject({
      zones: list(zone, shippingLimits.zones).refine((zones) => !repeatedCountry(zones), {
        error: ({ input }) => `name ${repeatedCountry(input as z.output<typeof zone>[])} twice`,
      }),
      localZones: localZonesIn(currency),
      pickup,
    })
    .refine(({ zones, localZones = [], pickup }) => [zones, localZones, pickup].flat().length > 0, {
      path: ['zones'],
      error: 'must not be empty without pickup. To ship anywhere, name the country *',
    })
}
