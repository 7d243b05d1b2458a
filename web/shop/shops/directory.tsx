/** All shops by name, and a search among them. */
import { Store } from 'lucide-preact'
import type { PageBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { Empty, Field } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { keptForBack, Paged } from '../../kit/loading.tsx'
import { buyer } from '../buyer.ts'
import { browse, useCatalog } from '../catalog.ts'
import { useParams, useDebounced } from '../finding/params.ts'
import { nextPage } from '../finding/results.tsx'
import { ShopCards } from './card.tsx'

/** A page may be empty although another one follows. */
async function withShops(page: PageBody<ShopBody>): Promise<PageBody<ShopBody>> {
  if (page.items.length > 0 || page.next === null) return page
  return await withShops(await nextPage<ShopBody>(page.next))
}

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
