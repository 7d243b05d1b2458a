/** Reads what the variants of a listing share: name, category, keywords, pictures and details. */
import { sharedDetails } from '../../../../common/item-details.ts'
import type { CatalogueItem, Field, ReadOptions } from '../catalogue.ts'
import { isHandMade, tableLayout } from '../layouts/tables.ts'
import type { Report, Tell } from '../report.ts'
import type { Row, Table } from '../table.ts'
import {
  categoryFinder,
  type FindCategory,
  fitKeywords,
  fitPictures,
  splitAtCommas,
  splitKeywords,
  splitPictures,
} from '../values/lists.ts'
import { fitLine } from '../values/text.ts'
import { isPlaceholder } from '../values/words.ts'
import type { Product } from './product.ts'
import { detailsOf } from './offer.ts'

export type Shared = Pick<
  CatalogueItem,
  'category' | 'ownCategory' | 'keywords' | 'pictures' | 'details'
>

const OWN_CATEGORY_LENGTH_MAX = 200

/** Returns a function that reads the shared fields of one of the table's products. */
export function sharedReader(table: Table, options: ReadOptions, report: Report) {
  const hasCategories = table.isGiven('category')
  const findCategory = categoryFinder(options.categoryNames, isHandMade(table.layout))
  return ({ head, rows }: Product): Shared => {
    const tell = report.tellAbout(head.line)
    const cellsOf = (field: Field) => firstCells(table, rows, field, report)
    const found = hasCategories
      ? categoryOf(table, cellsOf('category'), findCategory, tell)
      : undefined
    const keywords = cellsOf('keywords')
    const hasKeywords = keywords.length > 0 || (table.isOwn && table.has('keywords'))
    const words = keywords.flatMap((cell) => keywordsIn(table, cell))
    return {
      category: found?.category,
      ownCategory: found?.ownCategory,
      keywords: hasKeywords ? fitKeywords(words, options.limits, tell) : undefined,
      pictures: picturesOf(table, rows, tell),
      details: detailsOf(table, sharedDetails, cellsOf, tell),
    }
  }
}

/** Those of the first row that has any. Rows that say something else are noted. */
function firstCells(table: Table, rows: readonly Row[], field: Field, report: Report): string[] {
  const [first, ...others] = rows.filter((row) => table.filled(row, field) !== undefined)
  if (first === undefined) return []
  if (table.isOwn && first !== rows[0]) {
    const message = `${field} taken from a later row. To remove it, empty all rows of the listing`
    report.tellAbout(first.line)('changed', field, message, table.cell(first, field))
  }
  for (const row of others) {
    const cell = table.cell(row, field)
    if (cell === table.cell(first, field)) continue
    const message = `${field} of a variant dropped: a listing has that of its first row`
    report.tellAbout(row.line)('changed', field, message, cell)
  }
  return table.cells(first, field)
}

function categoryOf({ layout }: Table, cells: readonly string[], find: FindCategory, tell: Tell) {
  const category = cells.map(find).find((one) => one !== undefined)
  if (category !== undefined) return { category }
  const [cell] = cells.filter((one) => !isPlaceholder(one))
  const own = cell && layout.escapes?.includes('facets') ? categoryFacets(cell) : cell
  const cause = cells.length === 0 ? 'no category' : 'unknown category'
  tell('default', 'category', cause, own ?? cells[0])
  return { ownCategory: own && fitLine(own, OWN_CATEGORY_LENGTH_MAX, 'category', () => undefined) }
}

function keywordsIn(table: Table, cell: string): string[] {
  const { layout, isOwn } = table
  if (isOwn) return splitAtCommas(cell)
  const column = table.slots('keywords')[0]?.name.toLowerCase() ?? ''
  const words = splitKeywords(cell, layout === tableLayout && column === 'keywords')
  if (layout.escapes?.includes('underscores')) return words.map((one) => one.replaceAll('_', ' '))
  if (!layout.escapes?.includes('facets')) return words
  return [...new Set(words.map((facet) => facet.slice(facet.indexOf(':') + 1).trim()))]
}

function picturesOf(table: Table, rows: readonly Row[], tell: Tell): string[] | undefined {
  const { pictureBase } = table.layout
  const all = (['pictures', 'variant pictures'] as const)
    .flatMap((field) => rows.flatMap((row) => table.cells(row, field)))
    .flatMap(table.isOwn ? splitAtCommas : splitPictures)
    .map((one) => (pictureBase && !one.includes('/') ? pictureBase + one : one))
  const isGiven = all.length > 0 || (table.isOwn && table.has('pictures'))
  return isGiven ? fitPictures(all, tell) : undefined
}

/** Of `category:Sports|category:Shoes|brand:Acme`, it gives `Sports > Shoes`. */
function categoryFacets(cell: string): string {
  const names = cell.split('|').flatMap((facet) => /^\s*category:(.+)/i.exec(facet)?.[1] ?? [])
  return names.join(' > ') || cell
}
