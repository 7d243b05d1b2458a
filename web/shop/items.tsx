/** Items as the shop shows them in many places: as tiles, and as lines of a cart or a purchase. */
import type { ComponentChildren } from 'preact'
import type { FoundItemBody } from '../../buyer/api/bodies.ts'
import { unitPriceText } from '../../common/content.ts'
import { Badge } from '../kit/components.tsx'
import { moneyText } from '../kit/market.ts'
import { Picture, Votes } from '../kit/picture.tsx'
import { buyer } from './buyer.ts'
import { browse, findItem, rememberItem, useCatalog, useSeenItem } from './catalog.ts'
import { listingPath, offeredAmong, oncePerListing } from './listings.ts'
import { useSellerNames } from './shops/shops.ts'

/** From here down, buyers are told how few are left. */
export const fewUnits = 5

type TilesProps = {
  readonly items: readonly FoundItemBody[]
  /** The page names the shop, so the tiles do not. */
  readonly isOfOneShop?: boolean
}

export function Tiles({ items, isOfOneShop = false }: TilesProps) {
  const sellerOf = useSellerNames(isOfOneShop ? [] : items)
  return (
    <ul class="tiles">
      {oncePerListing(items).map((item) => (
        <Tile key={item.id} item={item} seller={isOfOneShop ? undefined : (sellerOf(item) ?? '')} />
      ))}
    </ul>
  )
}

/** An empty `seller` keeps the line free for a name that has not arrived. */
type TileProps = { readonly item: FoundItemBody; readonly seller: string | undefined }

function Tile({ item, seller }: TileProps) {
  const { id, listing, offered, unreachable, quantity } = item
  const name = listing?.name ?? item.name
  const variants = offered?.variants ?? 1
  const perUnit = unitPriceText(item, moneyText)
  return (
    <li>
      <a href={listing ? listingPath(id) : `/items/${id}`} onClick={() => rememberItem(item)}>
        <Picture item={item} look="tile" />
        <bdi class="name" title={name}>
          {name}
        </bdi>
      </a>
      {seller !== undefined && (
        <small class="muted one-line sold-by">
          <bdi>{seller}</bdi>
        </small>
      )}
      <div class="row">
        <Price price={item.price} offered={offered} />
        {unreachable && <Badge tone="bad">Not available now</Badge>}
        {/* Content, condition, units and votes are those of one variant. */}
        {variants > 1 ? (
          <small class="muted variants">{variants} options</small>
        ) : (
          <>
            {perUnit && <small class="muted">{perUnit}</small>}
            {item.condition === 'used' && <Badge>Used</Badge>}
            {!unreachable && quantity <= fewUnits && <Badge tone="warning">{quantity} left</Badge>}
            <Votes {...item.feedback} />
          </>
        )}
      </div>
    </li>
  )
}

/** That of an item, or the lowest of the variants that are `offered`. */
export function Price({ price, offered }: Pick<FoundItemBody, 'price' | 'offered'>) {
  const differ = offered !== undefined && offered.minPrice.amount < offered.maxPrice.amount
  return (
    <strong class="price figure">
      {differ && <small>from </small>}
      {moneyText(offered?.minPrice ?? price)}
    </strong>
  )
}

/** The first `count` listings among single items, as a grouped search would give them. */
export function asListings(
  items: readonly FoundItemBody[],
  count: number,
): Promise<FoundItemBody[]> {
  const withOffered = async (item: FoundItemBody): Promise<FoundItemBody> => {
    if (item.listing === undefined) return item
    // If that fails, the price of this variant will do.
    const { variants = [] } = await findItem(item.id).catch(() => item)
    return { ...item, offered: offeredAmong(variants) }
  }
  return Promise.all(oncePerListing(items).slice(0, count).map(withOffered))
}

/** A row of tiles under a heading, and a link to more of them. */
export function Shelf({
  title,
  more,
  children,
}: {
  readonly title: string
  readonly more?: string
  readonly children: ComponentChildren
}) {
  return (
    <section class="stack" aria-label={title}>
      <div class="row spread">
        <h2>{title}</h2>
        {more && <a href={more}>See all</a>}
      </div>
      {children}
    </section>
  )
}

/** Shows nothing if there is nothing to show, or the marketplace does not answer. */
export function BoughtTogether({ itemIds }: { readonly itemIds: readonly string[] }) {
  const { value = [] } = useCatalog(itemIds.join(), async () =>
    asListings(await browse((options) => buyer.boughtTogether(itemIds, options)), 3),
  )
  // Until the answer for other items arrives, it still has the one before.
  const others = value.filter(({ id }) => !itemIds.includes(id))
  if (others.length === 0) return null
  return (
    <Shelf title="Frequently bought together">
      <Tiles items={others} />
    </Shelf>
  )
}

type LineProps = {
  readonly itemId: string
  /** Null: a purchase has failed before it knew the name. */
  readonly name: string | null
  readonly quantity: number
  /** Per unit. */
  readonly amount: number
  readonly soldBy?: string | undefined
  readonly children?: ComponentChildren
}

export function Line({ itemId, name, quantity, amount, soldBy, children }: LineProps) {
  const item = useSeenItem(itemId)
  return (
    <li class="line">
      <Picture item={item} />
      <div class="stack tight">
        <a href={`/items/${itemId}`}>
          <bdi>{name ?? item?.name ?? 'An item'}</bdi>
        </a>
        <small class="muted">
          {quantity} ×{' '}
          <span class="unit-price">{moneyText({ amount }).replace('\u00a0', ' ')}</span>
          {soldBy && ` · sold by ${soldBy}`}
        </small>
      </div>
      <strong class="figure">{moneyText({ amount: amount * quantity })}</strong>
      {children}
    </li>
  )
}
