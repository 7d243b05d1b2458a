/** The REST operations for a seller's shipping terms. */
import { z } from 'zod'
import { countryProblem } from '../../common/orders/countries.ts'
import { OTHER_COUNTRIES, repeatedCountry, shippingLimits } from '../../common/orders/shipping.ts'
import type { Api } from '../../platform/http/api.ts'
import * as field from '../../roles/api/fields.ts'
import { typedIfAny } from '../../roles/api/order-fields.ts'
import { shippingTerms } from '../../roles/api/orders.ts'
import { shippingBody } from '../../roles/server/order-bodies.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import type { SellerOptions } from './options.ts'

const list = <Entry extends z.ZodType>(entry: Entry, max: number) =>
  z
    .array(entry, { error: 'must be a list' })
    .max(max, { error: `must have at most ${max} entries` })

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

const pickup = z.strictObject({
  storeId: field.integer(1, Number.MAX_SAFE_INTEGER).meta({ examples: [3] }),
  where: typedIfAny(shippingLimits.whereLength, '12 Main Street, 9 to 5'),
  name: z
    .string()
    .optional()
    .meta({ description: 'Ignored, so that you can send back what you got.' }),
})

function newTerms(currency: string) {
  const amount = field.price(currency, 0)
  const zone = z.strictObject({
    countries,
    first: amount.meta({ description: 'The postage for the first unit of an order.' }),
    further: amount.meta({ description: 'For each further unit.' }),
    freeFrom: amount.nullish().meta({ description: 'Goods of this total are shipped for free.' }),
  })
  return z
    .strictObject({
      zones: list(zone, shippingLimits.zones).refine((zones) => !repeatedCountry(zones), {
        error: ({ input }) => `name ${repeatedCountry(input as z.output<typeof zone>[])} twice`,
      }),
      pickup: list(pickup, shippingLimits.pickup)
        .refine((all) => new Set(all.map(({ storeId }) => storeId)).size === all.length, {
          error: 'must name each store once',
        })
        .default([])
        .meta({ description: 'Your stores at which buyers can collect their orders, for free.' }),
    })
    .refine((terms) => terms.zones.length + terms.pickup.length > 0, {
      path: ['zones'],
      error: 'must not be empty without pickup. To ship anywhere, name the country *',
    })
}

export function addShipping(api: Api, options: SellerOptions): void {
  const { groups, sessions, config } = options
  const shared = {
    path: '/v1/shipping',
    tag: 'Orders',
    session: true,
    replies: { 200: { description: 'Your terms', schema: shippingTerms } },
  } as const
  api.operation(
    {
      ...shared,
      method: 'get',
      id: 'showShipping',
      summary: 'Show your shipping terms. Until you set any, you ship anywhere for free',
    },
    async ({ request, deadline }) => {
      const terms = await sessions.checkAndRead(request, deadline, (sellerId) =>
        groups.products.getShipping({ context: {}, sellerId }, { deadline }),
      )
      return { body: shippingBody(terms, config.currency) }
    },
  )
  api.operation(
    {
      ...shared,
      method: 'put',
      id: 'setShipping',
      summary: 'Replace your shipping terms',
      description: 'Buyers who have seen a lower postage must accept the new one before they buy.',
      idempotent: true,
      body: newTerms(config.currency),
      problems: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, body, deadline }) => {
      const { accountId: sellerId, context } = await beginWrite(
        { request, deadline },
        options,
        'shipping',
      )
      const zones = body.zones.map(({ countries, first, further, freeFrom }) => ({
        countries,
        first: first.amount,
        further: further.amount,
        ...(freeFrom && { freeFrom: freeFrom.amount }),
      }))
      const pickup = body.pickup.map(({ storeId, where }) => ({ storeId, where }))
      const terms = await groups.products.setShipping(
        { context, sellerId, zones, pickup },
        { deadline },
      )
      return { body: shippingBody(terms, config.currency), replayed: terms.replayed }
    },
  )
}
