/** Chooses how the cart is delivered. A delivery belongs to the session, and is not saved. */
import type { CartBody, DeliveryRequest } from '../../../buyer/api.ts'
import type { CartSellerBody } from '../../../buyer/api/delivery-bodies.ts'
import { buyer, changeDelivery, session } from '../buyer.ts'

/** The carts of servers up to 0.2.0 have no sellers, delivery or postage. */
export const takesDelivery = (seen: CartBody): boolean => seen.sellers !== undefined

/** Whether every seller knows where its lines go, and delivers there. */
export const isDeliverable = ({ delivery, problems }: CartBody): boolean =>
  Boolean(delivery) && !problems.some(({ code }) => code === 'UNDELIVERABLE')

/** Undefined unless it is a seller of this marketplace. */
export const ownSellerId = ({ sellerId, soldBy }: CartSellerBody): number | undefined =>
  soldBy ? undefined : (sellerId ?? undefined)

/** During an upgrade, the checkout offers at once to go on without it. */
const setDelivery = (wanted: DeliveryRequest): Promise<CartBody> =>
  buyer.setDelivery(wanted, { waitsForUpgrade: false })

export function deliver(wanted: DeliveryRequest): Promise<CartBody> {
  const isNothing = !wanted.address && !wanted.addressId && !wanted.pickup?.length
  return changeDelivery(() => (isNothing ? buyer.clearDelivery() : setDelivery(wanted)))
}

const lacksDelivery = ({ delivery, lines, purchaseId }: CartBody): boolean =>
  delivery === null && lines.length > 0 && purchaseId === null

/** It asks first, because the buyer may have chosen meanwhile, also in another window. */
function deliverUnlessChosen(wanted: DeliveryRequest): Promise<CartBody> {
  return changeDelivery(async () => {
    const now = await buyer.cart()
    return lacksDelivery(now) ? await setDelivery(wanted) : now
  })
}

/** So a returning buyer sees the postage at once, and only has to pay. */
export async function chooseLastAddress(seen: CartBody): Promise<void> {
  if (!lacksDelivery(seen)) return
  const [last] = await session.call(() => buyer.addresses())
  if (last !== undefined) await deliverUnlessChosen({ addressId: last.id })
}

/** Gives the cart of a new session the delivery that was seen in an earlier one. */
export async function restoreDelivery({ delivery, sellers }: CartBody): Promise<void> {
  if (!delivery) return
  const stores = sellers.flatMap(({ pickup }) => pickup?.storeId ?? [])
  const pickup = delivery.pickup.filter((id) => stores.includes(id))
  await deliverUnlessChosen({ addressId: delivery.addressId ?? undefined, pickup })
}
