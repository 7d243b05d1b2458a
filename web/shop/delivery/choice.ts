/** Chooses how the cart is delivered. A delivery belongs to the session, and is not saved. */
import type { CartBody, DeliveryRequest, RememberedAddressBody } from '../../../buyer/api.ts'
import type { CartSellerBody } from '../../../buyer/api/delivery-bodies.ts'
import type { PickupPlaceBody, ShippingTermsBody } from '../../../roles/api/orders.ts'
import { buyer, changeDelivery, session } from '../buyer.ts'
import { isPickupOnly } from './terms.ts'

/** Whether every seller knows where its lines go, and delivers there. */
export const isDeliverable = ({ delivery, problems }: CartBody): boolean =>
  Boolean(delivery) && !problems.some(({ code }) => code === 'UNDELIVERABLE')

/** Undefined unless it is a seller of this marketplace. */
export const ownSellerId = ({ sellerId, soldBy }: CartSellerBody): number | undefined =>
  soldBy ? undefined : (sellerId ?? undefined)

/** Those that the checkout offers, the latest first. */
export async function currentAddresses(): Promise<RememberedAddressBody[]> {
  return (await session.call(() => buyer.addresses())).filter(({ replaced }) => !replaced)
}

export function deliver(wanted: DeliveryRequest): Promise<CartBody> {
  const isNothing = !wanted.address && !wanted.addressId && !wanted.pickup?.length
  return changeDelivery(() => (isNothing ? buyer.clearDelivery() : buyer.setDelivery(wanted)))
}

const lacksDelivery = ({ delivery, lines, purchaseId }: CartBody): boolean =>
  delivery === null && lines.length > 0 && purchaseId === null

/** It asks first, because the buyer may have chosen meanwhile, also in another window. */
function deliverUnlessChosen(wanted: DeliveryRequest): Promise<CartBody> {
  return changeDelivery(async () => {
    const now = await buyer.cart()
    return lacksDelivery(now) ? await buyer.setDelivery(wanted) : now
  })
}

export type TermsBySeller = ReadonlyMap<number, ShippingTermsBody>

/** The current ones. Buying works without them, so those that cannot be had are left out. */
export async function readTerms(sellerIds: readonly number[]): Promise<TermsBySeller> {
  const termsOf = (id: number) =>
    session
      .browse(() => buyer.sellerShipping(id))
      .then(
        (terms) => [[id, terms] as const],
        () => [],
      )
  return new Map((await Promise.all(sellerIds.map(termsOf))).flat())
}

/** What the sellers of a cart offer for pickup, and what the cart has of it. */
export function pickupIn(
  { delivery, paymentProvider }: CartBody,
  terms: TermsBySeller | undefined,
) {
  const termsOf = (seller: CartSellerBody) => terms?.get(ownSellerId(seller) ?? -1)
  const placesOf = (seller: CartSellerBody): readonly PickupPlaceBody[] =>
    termsOf(seller)?.pickup ?? (seller.pickup ? [seller.pickup] : [])
  // The cart does not name a chosen store that lacks the units.
  const storeOf = (seller: CartSellerBody): number | undefined =>
    (seller.pickup ?? placesOf(seller).find(({ storeId }) => delivery?.pickup.includes(storeId)))
      ?.storeId
  const ships = (seller: CartSellerBody): boolean => {
    const own = termsOf(seller)
    return paymentProvider !== 'pickup' && (own === undefined || !isPickupOnly(own))
  }
  /** Those that are chosen, and the first place of each other seller who does not ship. */
  const storesOf = (sellers: readonly CartSellerBody[]): number[] =>
    sellers.flatMap((one) => storeOf(one) ?? (ships(one) ? [] : (placesOf(one)[0]?.storeId ?? [])))
  const needsAddress = (seller: CartSellerBody): boolean =>
    ships(seller) && storeOf(seller) === undefined
  return { placesOf, storeOf, storesOf, ships, needsAddress }
}

/**
 * Chooses pickup at the sellers who do not ship, and the buyer's last address for the others. So
 * most buyers see the postage at once, and only have to pay.
 */
export async function preselectDelivery(seen: CartBody): Promise<void> {
  const { sellers, delivery, purchaseId } = seen
  if (sellers.length === 0 || purchaseId !== null || isDeliverable(seen)) return
  const [terms, [last]] = await Promise.all([
    readTerms(sellers.flatMap((seller) => ownSellerId(seller) ?? [])),
    currentAddresses(),
  ])
  const { storesOf, needsAddress } = pickupIn(seen, terms)
  const pickup = storesOf(sellers)
  const addressId = delivery?.addressId ?? (sellers.some(needsAddress) ? last?.id : undefined)
  const addsPlace = pickup.some((id) => !delivery?.pickup.includes(id))
  if (!addsPlace && addressId === (delivery?.addressId ?? undefined)) return
  await changeDelivery(async () => {
    // The buyer may have chosen meanwhile, also in another window.
    const now = await buyer.cart()
    const isSame = now.version === seen.version && now.purchaseId === null
    return isSame ? await buyer.setDelivery({ addressId, pickup }) : now
  })
}

/** Gives the cart of a new session the delivery that was seen in an earlier one. */
export async function restoreDelivery({ delivery, sellers }: CartBody): Promise<void> {
  if (!delivery) return
  const stores = sellers.flatMap(({ pickup }) => pickup?.storeId ?? [])
  const pickup = delivery.pickup.filter((id) => stores.includes(id))
  await deliverUnlessChosen({ addressId: delivery.addressId ?? undefined, pickup })
}
