/** What sellers ask for shipping, and where buyers can collect. */
import { MapPin, Truck } from 'lucide-preact'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import { useLoad } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { buyer, cart } from '../buyer.ts'
import { browse, useCatalog } from '../catalog.ts'
import { readTerms, type TermsBySeller } from './choice.ts'
import { isPickupOnly, termsText } from './terms.ts'

/** Undefined until they are first loaded. */
export function useTerms(sellerIds: readonly number[]): TermsBySeller | undefined {
  return useLoad(sellerIds.join(), () => readTerms(sellerIds)).value
}

/** For the page of an item or a shop. They are as old as the item. */
export function usePublicTerms(sellerId: number): ShippingTermsBody | undefined {
  const load = () => browse((options) => buyer.sellerShipping(sellerId, options))
  return useCatalog(String(sellerId), load).value
}

type Props = { readonly sellerId: number }

/** For the cart. */
export function ShippingLine({ sellerId }: Props) {
  return <Terms terms={useTerms([sellerId])?.get(sellerId)} />
}

export function PublicShippingLine({ sellerId }: Props) {
  return <Terms terms={usePublicTerms(sellerId)} />
}

export function Terms({ terms }: { readonly terms: ShippingTermsBody | undefined }) {
  if (terms === undefined) return null
  const Icon = isPickupOnly(terms) ? MapPin : Truck
  return (
    <p class="with-icon muted">
      <Icon size={18} />
      <small>{termsText(terms, cart.value?.delivery?.address, moneyText)}</small>
    </p>
  )
}
