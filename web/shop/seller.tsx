/** Who sells an item: a seller with a rating, or a partner marketplace. */
import { Handshake } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import type { SellerRatingBody } from '../../buyer/api/bodies.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { brand } from '../kit/brand/brand.tsx'
import { Notice } from '../kit/components.tsx'
import { keptForBack, Loaded, type Loading } from '../kit/loading.tsx'
import { shareUp } from '../kit/picture.tsx'
import { counted } from '../kit/words.ts'
import { buyer } from './buyer.ts'
import { browse, useCatalog } from './catalog.ts'
import { Logo } from './shops/card.tsx'
import { shopPath } from './shops/shops.ts'

/** Null without a seller. */
export function useSeller(id: number | undefined): Loading<SellerRatingBody | null> {
  const loading = useCatalog(String(id), async () =>
    id === undefined ? null : await browse((options) => buyer.sellerRating(id, options)),
  )
  return keptForBack(`seller ${id}`, loading)
}

export const sellerName = ({ name }: SellerRatingBody): string => name ?? 'the marketplace itself'

export function ratingText({ up, down, itemsSold }: SellerRatingBody): string {
  const ratings =
    up + down === 0
      ? 'No ratings yet'
      : `${shareUp({ up, down })} positive (${counted(up + down, 'rating')})`
  return `${ratings} · ${itemsSold.toLocaleString()} sold`
}

type Props = {
  readonly seller: Loading<SellerRatingBody | null>
  /** For its logo. */
  readonly shop?: ShopBody | null | undefined
  /** Links. */
  readonly children?: ComponentChildren
}

export function Seller({ seller, shop, children }: Props) {
  const { sellerId = 0, name = '' } = seller.value ?? {}
  return (
    <div class="card seller">
      <Logo shop={shop ?? { sellerId, name: sellerId === 0 ? brand.value.name : name }} />
      <Loaded from={seller}>
        {(rating) =>
          rating && (
            <div>
              <p>
                Sold by{' '}
                <a class="name" href={shopPath(sellerId)}>
                  <bdi>{sellerName(rating)}</bdi>
                </a>
              </p>
              <small class="muted">{ratingText(rating)}</small>
            </div>
          )
        }
      </Loaded>
      {children}
    </div>
  )
}

export function Holiday({ note }: { readonly note: string | undefined }) {
  return (
    <Notice tone="warning">
      <p>
        <strong>This shop is on holiday.</strong> You can buy from it when it is back.
      </p>
      {note && <p dir="auto">{note}</p>}
    </Notice>
  )
}

export function Partner({ name }: { readonly name: string }) {
  return (
    <div class="card seller">
      <Handshake size={28} strokeWidth={1.5} />
      <div>
        <p>
          Sold by <bdi class="name">{name}</bdi>
        </p>
        <small class="muted">
          A partner marketplace. Your cart shows its shipping cost, and you pay here, once for all
          of it.
        </small>
      </div>
    </div>
  )
}
