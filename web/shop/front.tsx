/** The front page: the categories, what sells, and what is new. */
import { Store } from 'lucide-preact'
import { Empty } from '../kit/components.tsx'
import { useTitle } from '../kit/frame.tsx'
import { Loaded, useLoad } from '../kit/loading.tsx'
import { categories, categoryName } from '../kit/market.ts'
import { hueOf } from '../kit/picture.tsx'
import { symbolFor } from '../kit/symbols.ts'
import { buyer, session } from './buyer.ts'
import { Shelf, Tiles } from './items.tsx'

export function FrontPage() {
  useTitle('Shop')
  const shelves = useLoad('', () =>
    session.browse(() =>
      Promise.all([buyer.bestsellers({ limit: 6 }), buyer.search({ limit: 18 })]),
    ),
  )
  return (
    <>
      <div class="welcome stack">
        <h1>Good things, from many sellers.</h1>
        <p class="muted">
          Look around. You need an account only when you put something into your cart.
        </p>
        <Categories />
      </div>
      <Loaded from={shelves}>
        {([bestsellers, { items: newest }]) =>
          newest.length === 0 ? (
            <Empty icon={Store} title="Nothing is for sale yet">
              <p>
                Sellers put their items up at the seller’s desk. If you run this marketplace,{' '}
                <code>./agora seed</code> adds demo items.
              </p>
            </Empty>
          ) : (
            <>
              {bestsellers.length > 0 && (
                <Shelf title="What sells">
                  <Tiles items={bestsellers} />
                </Shelf>
              )}
              <Shelf title="What is new" more="/search">
                <Tiles items={newest} />
              </Shelf>
            </>
          )
        }
      </Loaded>
    </>
  )
}

function Categories() {
  return (
    <nav class="categories" aria-label="Categories">
      {categories.map((category) => {
        const Icon = symbolFor([categoryName(category)])
        return (
          <a
            key={category}
            href={`/search?category=${category}`}
            style={{ '--hue': hueOf(category) }}
          >
            <Icon size={20} />
            <bdi>{categoryName(category)}</bdi>
          </a>
        )
      })}
    </nav>
  )
}
