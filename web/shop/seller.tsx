/** Who sells an item: a seller with a rating, or a partner marketplace. */
import { Handshake, Store } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import type { SellerRatingBody } from '../../buyer/api/bodies.ts'
import { Notice } from '../kit/components.tsx'
import { Loaded, type Loading } from '../kit/loading.tsx'
import { shareUp } from '../kit/picture.tsx'
import { counted } from '../kit/words.ts'
import { buyer } from './buyer.ts'
import { browse, useCatalog } from './catalog.ts'

/** Null without a seller. */
export function useSeller(id: number | undefined): Loading<SellerRatingBody | null> {
  return useCatalog(String(id), async () =>
    id === undefined ? null : await browse((options) => buyer.sellerRating(id, options)),
  )
}

export const sellerName = ({ name }: SellerRatingBody): string => name ?? 'the marketplace itself'

type Props = {
  readonly seller: Loading<SellerRatingBody | null>
  /** A link. */
  readonly children?: ComponentChildren
}

export function Seller({ seller, children }: Props) {
  return (
    <div class="card seller">
      <Store size={28} strokeWidth={1.5} />
      <Loaded from={seller}>{(rating) => rating && <Rating rating={rating} />}</Loaded>
      {children}
    </div>
  )
}

function Rating({ rating }: { readonly rating: SellerRatingBody }) {
  const { up, down, itemsSold } = rating
  return (
    <div>
      <p>
        Sold by <bdi class="name">{sellerName(rating)}</bdi>
      </p>
      <small class="muted">
        {up + down === 0
          ? 'No votes yet'
          : `${shareUp({ up, down })} positive (${counted(up + down, 'vote')})`}{' '}
        · {counted(itemsSold, 'unit')} sold
      </small>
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
          A partner marketplace. Your cart shows its postage, and you pay here, once for all of it.
        </small>
      </div>
    </div>
  )
}
