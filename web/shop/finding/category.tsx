/** The page of a category, and links to categories. */
import { useLocation } from 'preact-iso/router'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { categories, categoryName } from '../../kit/market.ts'
import { hueOf } from '../../kit/picture.tsx'
import { symbolFor } from '../../kit/symbols.ts'
import { Filters } from './filters.tsx'
import { addressOf, type ChangeParams, queryOf, useParams } from './params.ts'
import { NoResults, Results, useResults } from './results.tsx'

export const categoryPath = (category: number | string): string => `/categories/${category}`

export function CategoryPage({ id }: { readonly id: string }) {
  return /^(0|[1-9]\d?)$/.test(id) ? <Category key={id} category={Number(id)} /> : <NotFound />
}

function Category({ category }: { readonly category: number }) {
  const { route } = useLocation()
  const [{ condition = '', min = '', max = '', sort = '' }, changeHere] = useParams(
    categoryPath(category),
  )
  const params = { condition, min, max, sort }
  const query = queryOf({ ...params, category: String(category) })
  const found = useResults(query)
  const change: ChangeParams = ({ category: other, ...changed }) => {
    if (other === undefined) changeHere(changed)
    else route(addressOf(other === '' ? '/search' : categoryPath(other), params))
  }
  // Items may be in a category that has no name.
  const isUnused = !(condition || min || max) && !found.isBusy && found.value?.items.length === 0
  if (isUnused && !categories.includes(category)) return <NotFound />
  return (
    <>
      <Heading title={categoryName(category)} />
      <Filters params={params} query={query} change={change} />
      <Results from={found} query={query}>
        <NoResults />
      </Results>
    </>
  )
}

export function CategoryLinks({ shown }: { readonly shown: readonly number[] }) {
  return (
    <nav class="categories" aria-label="Categories">
      {shown.map((category) => {
        const Icon = symbolFor([categoryName(category)])
        return (
          <a key={category} href={categoryPath(category)} style={{ '--hue': hueOf(category) }}>
            <Icon size={20} />
            <bdi>{categoryName(category)}</bdi>
          </a>
        )
      })}
    </nav>
  )
}
