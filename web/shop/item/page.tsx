/** The page of one item, or of a listing with its variants. */
import { useRef, useState } from 'preact/hooks'
import { unitPriceText } from '../../../common/content.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { Badge, Notice } from '../../kit/components.tsx'
import { Heading, NotFound, useTitle } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { categoryName, moneyText } from '../../kit/market.ts'
import { Picture, Votes } from '../../kit/picture.tsx'
import { hasCode, labelOf } from '../../kit/words.ts'
import { buyer } from '../buyer.ts'
import { browse, findItem, rememberItem, useCatalog } from '../catalog.ts'
import { categoryPath } from '../finding/category.tsx'
import { BoughtTogether, fewUnits, Price, Shelf, Tiles } from '../items.tsx'
import { listingKey, offeredAmong } from '../listings.ts'
import { Holiday, Partner, Seller, useSeller } from '../seller.tsx'
import { mailLink, Policies } from '../shops/facts.tsx'
import { shopPath, useShop } from '../shops/shops.ts'
import { RightOfWithdrawal, Trader } from '../shops/trader.tsx'
import { AddToCart, ChooseFirst } from './add-to-cart.tsx'
import { chosenVariant, variantsWith } from './choice.ts'
import { Picker, usePicking } from './picker.tsx'
import { Report } from './report.tsx'

export function ItemPage({ id }: { readonly id: string }) {
  const loading = useCatalog(id, () => findItem(id).then(rememberItem))
  if (hasCode(loading.error, 'ITEM_NOT_FOUND') || hasCode(loading.error, 'INVALID_ARGUMENT'))
    return <NotFound />
  // While another variant is loaded, the page stays. For any other item it must not.
  const { value } = loading
  const isAboutIt = value?.id === id || value?.variants?.some((variant) => variant.id === id)
  return (
    <>
      {loading.error !== undefined && <Heading title="Item" />}
      <Loaded from={{ ...loading, value: isAboutIt ? value : undefined }}>
        {(item) => (
          <>
            <Offer key={listingKey(item)} id={id} item={item} reload={loading.reload} />
            <BoughtTogether itemIds={item.variants?.map((variant) => variant.id) ?? [item.id]} />
            <Similar item={item} />
          </>
        )}
      </Loaded>
    </>
  )
}

type Props = { readonly item: ItemBody }

/** `id` is in the address. `item` may still be the variant that was chosen before. */
function Offer({ id, item, reload }: Props & { readonly id: string; reload(): void }) {
  const picking = usePicking(item, id)
  const chosen = picking ? chosenVariant(picking.range, picking.choice) : item
  const isLoaded = chosen?.id === item.id
  const name = item.listing?.name ?? item.name
  useTitle(isLoaded ? item.name : name)
  const shop = useShop(item.sellerId).value
  const perUnit = isLoaded && unitPriceText(item, moneyText)
  const offered =
    picking &&
    (offeredAmong(variantsWith(picking.range, picking.choice)) ??
      offeredAmong(picking.range.variants))
  return (
    <article class="offer">
      <Gallery item={item} name={name} />
      <div class="stack">
        <a href={categoryPath(item.category)}>
          <bdi>{categoryName(item.category)}</bdi>
        </a>
        <h1 class={name.length > 60 ? 'long' : undefined} dir="auto">
          {name}
        </h1>
        {item.sellerId > 0 && (
          <p class="one-line by-shop">
            {shop && (
              <a href={shopPath(shop.sellerId)}>
                <bdi>{shop.name}</bdi>
              </a>
            )}
          </p>
        )}
        <div class="row" aria-live="polite">
          <Price price={item.price} offered={offered} />
          {isLoaded && <Badge>{item.condition === 'new' ? 'New' : 'Used'}</Badge>}
          {chosen && !item.onHoliday && (chosen.quantity === 0 || !item.unreachable) && (
            <Stock {...chosen} />
          )}
          {isLoaded && <Votes {...item.feedback} />}
        </div>
        <small class="muted">
          {perUnit && `${item.content} · ${perUnit} · `}The price includes any tax.
        </small>
        {picking && !item.onHoliday && <Picker picking={picking} />}
        {item.onHoliday ? (
          <AwaySeller id={item.sellerId} />
        ) : item.unreachable ? (
          <Notice tone="warning">
            {item.soldBy} cannot be reached right now. You can buy this when it is back.
          </Notice>
        ) : chosen ? (
          <AddToCart
            key={chosen.id}
            item={chosen}
            title={name}
            values={picking?.choice.join(' / ')}
            isLoading={!isLoaded}
            reload={reload}
          />
        ) : (
          picking && <ChooseFirst picking={picking} />
        )}
        {!item.soldBy && (
          <div class="stack policies">
            <Policies sellerId={item.sellerId} shop={shop} />
            <RightOfWithdrawal sellerId={item.sellerId} item={item} />
            <Trader sellerId={item.sellerId} />
          </div>
        )}
        <Details item={item} />
        {item.soldBy ? <Partner name={item.soldBy} /> : <SoldBy item={item} shop={shop} />}
        <p class="row keywords">
          {item.keywords.map((word) => (
            <a key={word} class="keyword" href={`/search?${new URLSearchParams({ q: word })}`}>
              <bdi>{word}</bdi>
            </a>
          ))}
        </p>
        <Report key={item.id} itemId={item.id} />
      </div>
    </article>
  )
}

function AwaySeller({ id }: { readonly id: number }) {
  return <Holiday note={useSeller(id).value?.holiday?.note} />
}

function Stock({ quantity }: Pick<ItemBody, 'quantity'>) {
  if (quantity === 0) return <Badge tone="bad">Sold out</Badge>
  if (quantity <= fewUnits) return <Badge tone="warning">Only {quantity} left</Badge>
  return <Badge tone="good">{quantity.toLocaleString()} in stock</Badge>
}

function Details({ item }: Props) {
  return (['description', 'warnings', 'manufacturer'] as const).map((name) => {
    const text = item[name]
    if (text === undefined) return null
    return (
      <section key={name} class="prose">
        <h2>{labelOf(name)}</h2>
        {text.split('\n\n').map((paragraph, place) => (
          <p key={place} dir="auto">
            {paragraph}
          </p>
        ))}
      </section>
    )
  })
}

function SoldBy({
  item: { sellerId },
  shop,
}: Props & { readonly shop: ShopBody | null | undefined }) {
  return (
    <Seller seller={useSeller(sellerId)} shop={shop}>
      <p class="row">
        <a class="button plain" href={shopPath(sellerId)}>
          Visit shop
        </a>
        {shop?.email && (
          <a class="button plain" href={mailLink(shop.email)}>
            Contact shop
          </a>
        )}
      </p>
    </Seller>
  )
}

function Similar({ item }: Props) {
  const { category, keywords, name, listing } = item
  const words = [listing?.name ?? name, ...keywords.slice(0, 5)]
  const query = { keywords: words, category, variants: 'grouped', limit: 7 } as const
  const found = useCatalog(listingKey(item), () =>
    browse((options) => buyer.search(query, options)),
  ).value
  const others = found?.items.filter((other) => listingKey(other) !== listingKey(item)) ?? []
  if (others.length === 0) return null
  return (
    <Shelf title="More like this">
      <Tiles items={others.slice(0, 6)} />
    </Shelf>
  )
}

/** The pictures of an item: one large, which a finger can swipe, and all of them small below it. */
function Gallery({ item, name }: { readonly item: ItemBody; readonly name: string }) {
  const { pictures = [] } = item
  const slides = useRef<HTMLDivElement>(null)
  const [shown, setShown] = useState(0)
  if (pictures.length < 2) {
    return (
      <div class="gallery">
        <Picture item={item} look="large" alt={name} isEager />
      </div>
    )
  }
  const show = (place: number): void =>
    slides.current?.scrollTo({ left: place * slides.current.clientWidth })
  return (
    <div class="gallery">
      <div
        ref={slides}
        class="slides"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it
        tabIndex={0}
        onScroll={({ currentTarget: { scrollLeft, clientWidth } }) =>
          setShown(Math.round(scrollLeft / clientWidth))
        }
      >
        {pictures.map((picture, place) => (
          <Picture
            key={picture}
            item={{ ...item, picture }}
            look="large"
            alt={`${name} (${place + 1})`}
            isEager
          />
        ))}
      </div>
      <div class="thumbnails">
        {pictures.map((picture, place) => (
          <button
            key={picture}
            type="button"
            aria-label={`Show picture ${place + 1} of ${pictures.length}`}
            aria-pressed={place === shown}
            onClick={() => show(place)}
          >
            <Picture item={{ ...item, picture }} />
          </button>
        ))}
      </div>
    </div>
  )
}
