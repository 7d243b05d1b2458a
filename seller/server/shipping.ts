/** Handles the operations for a seller's shipping terms, and says whether they are missing. */
import { AppError } from '../../common/errors.ts'
import type { Money } from '../../common/money.ts'
import { setupSteps } from '../../common/office/settings.ts'
import type { Api } from '../../platform/http/api.ts'
import { shippingBody } from '../../roles/server/shipping-body.ts'
import { beginWrite } from '../../roles/server/writes.ts'
import * as operations from '../operations/orders.ts'
import type { SellerOptions } from './options.ts'

export function addShipping(api: Api, options: SellerOptions): void {
  const { groups, sessions, config } = options
  api.operation(operations.showShipping, async ({ request, deadline }) => {
    const terms = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getShipping({ context: {}, sellerId }, { deadline }),
    )
    return { body: shippingBody(terms, config.currency) }
  })
  api.operation(operations.showSetup, async ({ request, deadline }) => {
    const { missing, isRequired } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getSetup({ context: {}, sellerId }, { deadline }),
    )
    return { body: { missing: setupSteps.filter((step) => missing.includes(step)), isRequired } }
  })
  api.operation(operations.setShipping(config.currency), async ({ request, body, deadline }) => {
    const { accountId: sellerId, context } = await beginWrite(
      { request, deadline },
      options,
      'shipping',
    )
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
    const { paymentMode } = await options.settings.current()
    const terms = await groups.products.setShipping(
      { context, sellerId, ...(paymentMode === 'pickup' ? withoutCards(pickup) : wanted) },
      { deadline },
    )
    return { body: shippingBody(terms, config.currency), replayed: terms.replayed }
  })
}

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
