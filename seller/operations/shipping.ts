/** The REST operations for a seller's shipping terms, and for what a new seller still lacks. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { Money } from '../../common/money.ts'
import { setupSteps } from '../../common/office/settings.ts'
import { shippingTerms } from '../../roles/api/orders.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { waitsForApproval } from '../../roles/server/add-operations.ts'
import { shippingBody } from '../../roles/server/shipping-body.ts'
import { newTerms } from '../api/shipping-fields.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Orders')

const ofShipping = {
  session: true,
  replies: { 200: { description: 'Your terms', schema: shippingTerms } },
} as const

export const showShipping = define({
  ...ofShipping,
  route: 'GET /v1/shipping',
  summary: 'Show your shipping terms. Until you set any, you ship anywhere for free',
  async run({ request, deadline }, { groups, sessions, config }) {
    const terms = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getShipping({ context: {}, sellerId }, { deadline }),
    )
    return { body: shippingBody(terms, config.currency) }
  },
})

const setup = z
  .object({
    missing: z.array(z.enum(setupSteps)).meta({
      description: 'Any terms that you have saved count, also "anywhere for free".',
    }),
    isRequired: z.boolean().meta({
      description: 'The operator keeps your items off sale while anything is missing.',
    }),
  })
  .meta({ id: 'Setup' })

export type SetupBody = z.infer<typeof setup>

export const showSetup = define({
  route: 'GET /v1/setup',
  summary: 'Show whether you still lack shipping terms or legal details',
  session: true,
  replies: { 200: { description: 'What is missing', schema: setup } },
  async run({ request, deadline }, { groups, sessions }) {
    const { missing, isRequired } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getSetup({ context: {}, sellerId }, { deadline }),
    )
    return { body: { missing: setupSteps.filter((step) => missing.includes(step)), isRequired } }
  },
})

export const setShipping = define.perServer(({ groups, settings, config }) =>
  define({
    ...ofShipping,
    route: 'PUT /v1/shipping',
    summary: 'Replace your shipping terms',
    description:
      'Buyers who have seen a lower shipping cost must accept the new one before they buy. Orders keep ' +
      'the terms of their purchase, but open pickups get a new address or new hours, with an email.',
    step: 'shipping',
    body: newTerms(config.currency),
    problems: ['STORE_NOT_FOUND', 'QUANTITY_LIMIT'],
    restricted: { unless: waitsForApproval },
    async run({ body, deadline, accountId: sellerId, context }) {
      const zones = body.zones.map((zone) => ({ countries: zone.countries, ...inMinorUnits(zone) }))
      const local = body.localZones?.map(({ country, postcodes, ...zone }) => {
        return { country, postcodes, ...inMinorUnits(zone) }
      })
      const pickup = body.pickup.map(
        ({ storeId = 0, where, address, hours, cancelsByRequest, takesPayment }) => ({
          storeId,
          where: hours ?? where,
          ...(address !== undefined && { name: address }),
          ...(cancelsByRequest !== undefined && { cancelsByRequest }),
          ...(takesPayment !== undefined && { takesPayment }),
        }),
      )
      const wanted = { zones, pickup, localZones: local ? { zones: local } : null }
      const { paymentMode } = await settings.current()
      const terms = await groups.products.setShipping(
        { context, sellerId, ...(paymentMode === 'pickup' ? withoutCards(pickup) : wanted) },
        { deadline },
      )
      return { body: shippingBody(terms, config.currency), replayed: terms.replayed }
    },
  }),
)

/** In a marketplace without cards, nothing can be shipped, and every place takes the payment. */
function withoutCards<Place extends object>(
  places: readonly Place[],
): { zones: never[]; localZones: { zones: never[] }; pickup: Place[] } {
  if (places.length === 0) {
    const fields = [{ path: 'pickup', message: 'must have a place' }]
    const message =
      'This marketplace takes no cards, so you need a place where buyers collect and pay.'
    throw new AppError('INVALID_ARGUMENT', { message, fields })
  }
  const pickup = places.map((place) => ({ ...place, takesPayment: true }))
  return { zones: [], localZones: { zones: [] }, pickup }
}

type Rates = { first: Money; further: Money; freeFrom?: Money | null | undefined }

function inMinorUnits({ first, further, freeFrom }: Rates) {
  return {
    first: first.amount,
    further: further.amount,
    ...(freeFrom && { freeFrom: freeFrom.amount }),
  }
}
