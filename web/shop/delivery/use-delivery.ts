/** The state of the checkout's first step: what can be chosen, what is chosen, and how to change it. */
import { useEffect, useState } from 'preact/hooks'
import type { CartBody, DeliveryRequest } from '../../../buyer/api.ts'
import type { CartSellerBody } from '../../../buyer/api/delivery-bodies.ts'
import { useAction, useLoad } from '../../kit/loading.tsx'
import { type Draft, entries, keep } from '../entries.ts'
import { currentAddresses, deliver, isDeliverable, ownSellerId, pickupIn } from './choice.ts'
import { useTerms } from './shipping.tsx'

export type Delivering = ReturnType<typeof useDelivery>

export function useDelivery(seen: CartBody) {
  const { sellers, delivery } = seen
  const loaded = useLoad('', currentAddresses)
  /** It leaves the list at once, while the list is loaded again. */
  const [replacedId, setReplacedId] = useState<string>()
  const value = loaded.value?.filter(({ id }) => !loaded.isBusy || id !== replacedId)
  const addresses = { ...loaded, value }
  const action = useAction()
  const terms = useTerms(sellers.flatMap((seller) => ownSellerId(seller) ?? []))
  const { placesOf, storeOf, storesOf, ships, needsAddress } = pickupIn(seen, terms)
  /** Set while the buyer writes an address instead of taking a remembered one. */
  const [written, setWritten] = useState(entries().draft)
  const addressId = delivery?.addressId ?? undefined
  const isListed = addresses.value?.some(({ id }) => id === addressId)
  // Not after each choice: the list would change its order under the buyer's finger.
  useEffect(
    () => void (addressId && isListed === false && addresses.reload()),
    [addressId, isListed],
  )

  const write = (draft: Draft | undefined): void => {
    keep({ draft: undefined })
    setWritten(draft)
  }
  const isAllCollected = !sellers.some(needsAddress)
  const isWriting = written !== undefined && !isAllCollected
  return {
    addresses,
    addressId,
    written,
    write,
    placesOf,
    storeOf,
    ships,
    isAllCollected,
    /** Until then, nobody knows whether an address is needed. */
    hasTerms: terms !== undefined,
    isBusy: action.isBusy,
    error: action.error,
    /** Only now may the card be asked for. */
    isFinal: isDeliverable(seen) && !isWriting,
    shipTo: (to: DeliveryRequest) =>
      action.run(async () => {
        await deliver({ ...to, pickup: storesOf(sellers) })
        setReplacedId(to.replaces)
        if (to.replaces) addresses.reload()
        write(undefined)
      }),
    /** Without a store, the seller ships. */
    collect(seller: CartSellerBody, storeId?: number) {
      const others = storesOf(sellers.filter((one) => one !== seller))
      const pickup = storeId === undefined ? others : [...others, storeId]
      return action.run(() => deliver({ addressId, pickup }))
    },
  }
}
