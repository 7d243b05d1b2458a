/** Reads cells that hold several values: keywords, pictures and categories. */
import { CATEGORY_MAX } from '../../../../common/ids.ts'
import { type ItemLimits, PICTURES_MAX } from '../../../../common/listings.ts'
import type { ReadOptions } from '../catalogue.ts'
import type { Tell } from '../report.ts'
import { fitLine } from './text.ts'
import { isPlaceholder } from './words.ts'

/** Splits at commas. A backslash makes the next comma or backslash a part of the entry. */
export function splitAtCommas(cell: string): string[] {
  const entries = cell.match(/(?:\\[\\,]|[^,])+/g) ?? []
  return entries.map((entry) => entry.trim().replace(/\\([\\,])/g, '$1')).filter(Boolean)
}

/** `areWords`: blanks separate keywords, unless the cell has commas. */
export function splitKeywords(cell: string, areWords: boolean): string[] {
  if (areWords && !cell.includes(',')) return cell.split(/[\s;]+/)
  return splitAtCommas(cell.replace(/[;|\n]/g, ','))
}

export function fitKeywords(words: readonly string[], limits: ItemLimits, tell: Tell): string[] {
  const keywords = words
    .map((word) => fitLine(word, limits.keywordLengthMax, 'keywords', tell))
    .filter(Boolean)
  const dropped = keywords.splice(limits.keywordsMax)
  if (dropped.length > 0) {
    const message = `keywords after the first ${limits.keywordsMax} dropped`
    tell('changed', 'keywords', message, dropped.join(', '))
  }
  return keywords
}

/** A comma inside an address, as in `/w_300,h_200/a.jpg`, separates nothing. */
export function splitPictures(cell: string): string[] {
  const separator = /[|\n]|[,;]\s|[,;\s](?=https?:\/\/)|(?<=\.(?:jpe?g|png|gif|webp|avif))[,;]/i
  const entries = cell.split(separator).map((entry) => entry.trim())
  // eBay puts the value of an option in front: Red=https://…
  return entries
    .map((entry) => entry.replace(/^[^=/]*=(?=https?:\/\/)/, ''))
    .filter((entry) => entry !== '' && !isPlaceholder(entry))
}

export function fitPictures(all: readonly string[], tell: Tell): string[] {
  const pictures = [...new Set(all)]
  const dropped = pictures.splice(PICTURES_MAX)
  if (dropped.length > 0) {
    tell('changed', 'pictures', `pictures after the first ${PICTURES_MAX} dropped`, dropped[0])
  }
  return pictures
}

/** Gives the number of the category that a cell names, or undefined. */
export type FindCategory = (cell: string) => number | undefined

const folded = (name: string): string =>
  name.normalize('NFKC').toLowerCase().replaceAll('&', ' and ').replace(/\s+/g, ' ').trim()

export function categoryFinder(
  categoryNames: ReadOptions['categoryNames'],
  takesNumbers: boolean,
): FindCategory {
  const entries = Object.entries(categoryNames)
  const numbers = new Map(entries.map(([number, name]) => [folded(name), Number(number)]))
  const exactly = new Map(entries.map(([number, name]) => [name, Number(number)]))
  const byName = (name: string) => numbers.get(folded(name))
  return (cell) => {
    const number = /^(?:category )?(\d+)(?:[.,]0+)?$/i.exec(cell)?.[1]
    const isOurs = takesNumbers && Number(number) <= CATEGORY_MAX
    if (isOurs) return Number(number)
    // The end of a path says most: `Clothing > Vintage`. `brand:Garden` is no category.
    const steps = cell
      .split(/[,;|\n]/)
      .map((path) => path.replace(/^\s*(category|categories|collection|type)\s*:/i, ''))
      .flatMap((path) => path.split(/[>/\\»›]/).reverse())
    // `Home & Garden` is the last resort.
    const halves = steps.flatMap((step) => step.split(/ & | and /i))
    const named = [cell, ...steps, ...halves].map(byName).find((one) => one !== undefined)
    return exactly.get(cell) ?? named
  }
}
