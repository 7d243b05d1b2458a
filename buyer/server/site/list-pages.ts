/** The front page, the lists of items and the legal pages, without a script. */
import { AppError } from '../../../common/errors.ts'
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import { type Markup, markup } from '../../../platform/http/pages/markup.ts'
import type { CurrentSettings } from '../../../roles/server/settings.ts'
import type { FoundItemBody } from '../../api/bodies.ts'
import {
  categoryName,
  link,
  nextLink,
  pagePath,
  paragraphs,
  summaryOf,
  tiles,
  type View,
  type Visit,
} from './layout.ts'
import { isEmpty, type List } from './reading.ts'

/** The default one comes last. */
export function namedCategories({ categoryNames }: CurrentSettings): number[] {
  return Object.keys(categoryNames)
    .map(Number)
    .sort((a, b) => Number(a === DEFAULT_CATEGORY) - Number(b === DEFAULT_CATEGORY))
}

export async function frontPage(visit: Visit): Promise<View> {
  const { catalogue, settings, currencyDecimals, origin } = visit
  const { headline, text, picture } = settings.front
  const items = await catalogue.newArrivals()
  const categories = namedCategories(settings).map((category) =>
    link(`/categories/${category}`, categoryName(settings, category)),
  )
  const head = {
    description: summaryOf(text || headline),
    picture: picture && origin + picture,
    canonical: `${origin}/`,
  }
  const main = markup`
    <div class="stack"><h1 dir="auto">${headline}</h1>${paragraphs(text)}</div>
    <nav class="chips" aria-label="Categories">${categories}</nav>
    <div class="row spread"><h2>New arrivals</h2><a href="/search">See all</a></div>
    ${itemList('/', items, { currencyDecimals })}`
  return { head, main }
}

/** A category exists if it has a name, or an item on sale. */
export async function categoryPage(visit: Visit): Promise<View> {
  const { catalogue, settings, origin, id, cursor } = visit
  if (!/^(0|[1-9]\d?)$/.test(id)) throw new AppError('PAGE_NOT_FOUND')
  const category = Number(id)
  const items = await catalogue.items({ category, grouped: true }, cursor)
  if (isEmpty(items) && !(category in settings.categoryNames)) throw new AppError('PAGE_NOT_FOUND')
  const title = categoryName(settings, category)
  const path = `/categories/${category}`
  const description = `${title} from the shops on ${settings.name}.`
  const canonical = isEmpty(items) ? undefined : origin + pagePath(path, cursor)
  const main = markup`<h1 dir="auto">${title}</h1>${itemList(path, items, visit)}`
  return { head: { title, description, canonical }, main }
}

/**
 * A search without words and filters. It has each variant, and so links to all that is on sale, also
 * without a shop or in a category without a name. Like any search, it is not for an index.
 */
export async function allItemsPage(visit: Visit): Promise<View> {
  const items = await visit.catalogue.items({ grouped: false }, visit.cursor)
  const head = {
    title: 'All items',
    description: `All that is for sale on ${visit.settings.name}.`,
  }
  return { head, main: markup`<h1>All items</h1>${itemList('/search', items, visit)}` }
}

export async function legalPage({ catalogue, origin, id: slug }: Visit): Promise<View> {
  const { title, text } = await catalogue.legalPage(slug)
  const head = { title, description: summaryOf(text), canonical: `${origin}/legal/${slug}` }
  const main = markup`<article class="prose column"><h1>${title}</h1>${paragraphs(text)}</article>`
  return { head, main }
}

export function itemList(
  path: string,
  list: List<FoundItemBody>,
  { currencyDecimals }: Pick<Visit, 'currencyDecimals'>,
): Markup {
  if (isEmpty(list)) return markup`<p>Nothing is for sale here right now.</p>`
  return markup`${tiles(list.entries, currencyDecimals)}${nextLink(path, list.nextCursor)}`
}
