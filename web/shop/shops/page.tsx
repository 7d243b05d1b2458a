/**
 * The page of one shop, with who it is, its items and its terms, and the directory of all shops.
 */
import { Mail, PackageOpen, Store } from 'lucide-preact'
import type { SellerRatingBody } from '../../../buyer/api/bodies.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { Empty, Field } from '../../kit/components.tsx'
import { Heading, useTitle } from '../../kit/frame.tsx'
import { keptForBack, Loaded, Paged } from '../../kit/loading.tsx'
import { hasCode } from '../../kit/words.ts'
import { buyer } from '../buyer.ts'
import { browse, useCatalog } from '../catalog.ts'
import { SortBy } from '../finding/filters.tsx'
import { queryOf, useDebounced, useParams } from '../finding/params.ts'
import { nextPage, NoResults, Results, useResults } from '../finding/results.tsx'
import { Holiday, ratingText, useSeller } from '../seller.tsx'
import { Logo, ShopCards } from './card.tsx'
import { Contact, mailLink, Policies } from './facts.tsx'
import { useShop } from './shops.ts'
import { RightOfWithdrawal, Trader } from './trader.tsx'

export function ShopPage({ id }: { readonly id: string }) {
  return /^[1-9]\d{0,14}$/.test(id) ? <Shop key={id} sellerId={Number(id)} /> : <NoSuchShop />
}

function Shop({ sellerId }: { readonly sellerId: number }) {
  const loading = useShop(sellerId)
  const rating = useSeller(sellerId).value
  const { value: shop, error } = loading
  if (hasCode(error, 'ACCOUNT_NOT_FOUND') || hasCode(error, 'INVALID_ARGUMENT'))
    return <NoSuchShop />
  // The items are in another group than the shop, so they are shown even if it fails.
  return (
    <>
      {error !== undefined && <Heading title={rating?.name ?? 'Shop'} />}
      <Loaded from={loading}>{(shop) => shop && <Header shop={shop} rating={rating} />}</Loaded>
      {rating?.holiday && <Holiday note={rating.holiday.note} />}
      <div class="with-side shop-body" hidden={shop === undefined && error === undefined}>
        <Items sellerId={sellerId} isAway={rating?.holiday !== undefined} />
        <div id="about" class="stack">
          {shop && hasAbout(shop) && (
            <section class="card stack" aria-label="About">
              <h2>About</h2>
              {shop.text && (
                <p class="fact" dir="auto">
                  {shop.text}
                </p>
              )}
              <Contact shop={shop} />
            </section>
          )}
          <section class="card stack" aria-label="Shop policies">
            <h2>Shop policies</h2>
            <Policies sellerId={sellerId} shop={shop} />
            <RightOfWithdrawal sellerId={sellerId} />
            <Trader sellerId={sellerId} />
          </section>
        </div>
      </div>
    </>
  )
}

const hasAbout = ({ text, place, hours, email, phone }: ShopBody): boolean =>
  Boolean(text ?? place ?? hours ?? email ?? phone)

type HeaderProps = { readonly shop: ShopBody; readonly rating: SellerRatingBody | null | undefined }

function Header({ shop, rating }: HeaderProps) {
  useTitle(shop.name)
  return (
    <div class="shop-header">
      <Logo shop={shop} />
      <div class="stack tight">
        <h1>
          <bdi>{shop.name}</bdi>
        </h1>
        {shop.place && (
          <small class="muted one-line">
            <bdi>{shop.place}</bdi>
          </small>
        )}
        <small class="one-line">{rating && ratingText(rating)}</small>
      </div>
      <div class="row">
        <a class="button plain to-about" href="#about">
          {hasAbout(shop) ? 'About' : 'Shop policies'}
        </a>
        {shop.email && (
          <a class="button plain" href={mailLink(shop.email)}>
            <Mail size={18} /> Contact shop
          </a>
        )}
      </div>
    </div>
  )
}

function Items({ sellerId, isAway }: { readonly sellerId: number; readonly isAway: boolean }) {
  const path = `/shops/${sellerId}`
  const [{ q = '', sort = '' }, change] = useParams(path)
  const query = queryOf({ q, sort, seller: String(sellerId) })
  const found = useResults(query)
  return (
    <section class="stack wide" aria-label="Items">
      <div class="shop-filters">
        <Field
          label="Search this shop"
          dir="auto"
          maxLength={200}
          value={q}
          onInput={(event) => change({ q: event.currentTarget.value })}
        />
        <SortBy query={query} change={change} />
      </div>
      <Results from={found} query={query} isOfOneShop>
        {query.keywords && !isAway ? (
          <NoResults words={q.trim()} allItems={path} />
        ) : (
          <Empty icon={PackageOpen} title="No items for sale right now">
            <a href="/shops">Browse other shops</a>
          </Empty>
        )}
      </Results>
    </section>
  )
}

function NoSuchShop() {
  return (
    <>
      <Heading title="Shop not found" />
      <Empty icon={Store} title="There is no shop at this address">
        <a class="button primary" href="/shops">
          Browse all shops
        </a>
      </Empty>
    </>
  )
}

/** A page may be empty although another one follows. */
async function withShops(page: PageBody<ShopBody>): Promise<PageBody<ShopBody>> {
  if (page.items.length > 0 || page.next === null) return page
  return await withShops(await nextPage<ShopBody>(page.next))
}

/** All shops by name, and a search among them. */
export function DirectoryPage() {
  const [{ q = '' }, change] = useParams('/shops')
  const keyword = useDebounced(q.trim())
  const found = useCatalog(keyword, () =>
    browse((options) => buyer.shops({ ...(keyword && { keyword }), limit: 48 }, options)).then(
      withShops,
    ),
  )
  return (
    <>
      <Heading title="Shops" />
      <div class="shop-finder">
        <Field
          label="Find a shop by name"
          dir="auto"
          maxLength={200}
          value={q}
          onInput={(event) => change({ q: event.currentTarget.value })}
        />
      </div>
      <Paged
        from={keptForBack(`directory ${keyword}`, found)}
        nextPage={(next) => nextPage<ShopBody>(next).then(withShops)}
      >
        {(shops) =>
          shops.length > 0 ? (
            <ShopCards shops={shops} />
          ) : (
            <Empty icon={Store} title={keyword ? 'No shop has this name' : 'No shops yet'}>
              {keyword && <a href="/shops">Show all shops</a>}
            </Empty>
          )
        }
      </Paged>
    </>
  )
}
