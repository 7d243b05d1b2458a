/** The front page: the operator's welcome, the categories, best sellers and new arrivals. */
import { Store } from 'lucide-preact'
import { DEFAULT_CATEGORY } from '../../common/listings.ts'
import { Empty } from '../kit/components.tsx'
import { useTitle } from '../kit/frame.tsx'
import { keptForBack, Loaded } from '../kit/loading.tsx'
import { categories, settings } from '../kit/market.ts'
import { buyer } from './buyer.ts'
import { browse, useCatalog } from './catalog.ts'
import { CategoryLinks } from './finding/category.tsx'
import { asListings, Shelf, Tiles } from './items.tsx'
import { ShopCards } from './shops/card.tsx'
import { shopIdsAmong } from './shops/shops.ts'
import './front.css'

export function FrontPage() {
  useTitle('Shop')
  const shelves = useCatalog('', () =>
    Promise.all([
      // More than are shown, because several may be variants of one listing.
      browse((options) => buyer.bestsellers({ limit: 30 }, options)).then((items) =>
        asListings(items, 6),
      ),
      browse((options) => buyer.newArrivals({ limit: 18 }, options)),
    ]),
  )
  return (
    <>
      <Welcome />
      <Categories />
      <Loaded from={keptForBack('front', shelves)}>
        {([bestsellers, newest]) =>
          newest.length === 0 ? (
            <Empty icon={Store} title="Nothing is for sale yet">
              <p>The first shops are opening soon.</p>
            </Empty>
          ) : (
            <>
              {bestsellers.length > 0 && (
                <Shelf title="Best sellers">
                  <Tiles items={bestsellers} />
                </Shelf>
              )}
              <Shelf title="New arrivals" more="/search">
                <Tiles items={newest} />
              </Shelf>
              <Shops sellerIds={newest.map(({ sellerId }) => sellerId)} />
            </>
          )
        }
      </Loaded>
    </>
  )
}

function Welcome() {
  const { front, deskUrl } = settings
  if (front === undefined) return null
  return (
    <section class="welcome">
      <div class="stack">
        <h1 dir="auto">{front.headline}</h1>
        {front.text && <p dir="auto">{front.text}</p>}
        <div class="row">
          <a class="button primary" href="/shops">
            Browse shops
          </a>
          {front.sellWithUs && deskUrl && (
            <a class="button" href={deskUrl}>
              Sell with us
            </a>
          )}
        </div>
      </div>
      {front.picture && <img src={front.picture} alt="" fetchpriority="high" />}
    </section>
  )
}

/** Those of the new arrivals. The page does without them if they cannot be loaded. */
function Shops({ sellerIds }: { readonly sellerIds: readonly number[] }) {
  const ids = shopIdsAmong(sellerIds)
  const found = useCatalog(ids.join(), async () =>
    ids.length === 0 ? [] : (await browse((options) => buyer.shops({ ids }, options))).items,
  )
  const { value: shops = [] } = keptForBack(`shops ${ids}`, found)
  if (shops.length === 0) return null
  return (
    <Shelf title="Shops to discover" more="/shops">
      <ShopCards shops={shops.slice(0, 6)} />
    </Shelf>
  )
}

function Categories() {
  // Items land there for want of a better one, so it is often empty.
  const found = useCatalog('', () =>
    browse((options) => buyer.search({ category: DEFAULT_CATEGORY, limit: 1 }, options)),
  )
  const { value: others } = keptForBack('other items', found)
  const hasOthers = others !== undefined && others.items.length > 0
  const shown = categories.filter((category) => category !== DEFAULT_CATEGORY || hasOthers)
  return <CategoryLinks shown={shown} />
}
