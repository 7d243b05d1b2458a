/** What sellers ask for shipping, and where buyers can collect. */
import { Truck } from 'lucide-preact'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import { useLoad } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { buyer, cart, session } from '../buyer.ts'
import { termsText } from './terms.ts'

/** By seller. Buying works without them, so those that cannot be had are left out. */
export function useTerms(sellerIds: readonly number[]): ReadonlyMap<number, ShippingTermsBody> {
  const termsOf = (id: number) =>
    session
      .browse(() => buyer.sellerShipping(id))
      .then(
        (terms) => [[id, terms] as const],
        () => [],
      )
  const { value = [] } = useLoad(sellerIds.join(), () => Promise.all(sellerIds.map(termsOf)))
  return new Map(value.flat())
}

export function ShippingLine({ sellerId }: { readonly sellerId: number }) {
  const terms = useTerms([sellerId]).get(sellerId)
  if (terms === undefined) return null
  return (
    <p class="with-icon muted">
      <Truck size={18} />
      <small>{termsText(terms, cart.value?.delivery?.address?.country, moneyText)}</small>
    </p>
  )
}
