/**
 * The rules of the column `older_offer`, which has the words that partners of data version 9 were
 * told: an item's first ones, or once other ones. No partner gets them any more. They stay because
 * edits write the column, and a hold in the log that has no hash of the words is checked against it.
 */
import { type Option, optionsText } from '../../common/listings.ts'
import { hasNumber, stableLowerCase } from '../../common/unicode.ts'
import type { ItemRow, OlderOffer } from './tables.ts'

export type Words = Pick<ItemRow, 'name' | 'keywords' | 'condition'>

export const olderLimits = { keywordsMax: 5, keywordLengthMax: 8 } as const

function olderKeywords(keywords: readonly string[]): string[] {
  const { keywordsMax, keywordLengthMax } = olderLimits
  return keywords.filter((keyword) => [...keyword].length <= keywordLengthMax).slice(0, keywordsMax)
}

/** For an item whose words change. The first change of its name or condition is passed on. */
export function nextOlderOffer(item: ItemRow, words: Words): OlderOffer {
  const before = item.older_offer ?? { ...fitted(item), isFinal: false }
  const isRenamed = words.name !== before.name || words.condition !== before.condition
  return isRenamed && !before.isFinal ? { ...fitted(words), isFinal: true } : before
}

/**
 * Undefined: it is not for sale there, because buyers would take it for something else. That is so
 * if it has another condition, other options or other numbers than they are told, or has lost more
 * than half of the name's words.
 */
export function olderOfferOf(
  now: Words & { readonly options?: readonly Option[] | undefined },
  offered: Words = fitted(now),
): Words | undefined {
  const [present, known] = [wordsIn(now.name), wordsIn(offered.name)]
  const kept = known.filter((word) => present.includes(word))
  const isSameThing =
    now.condition === offered.condition &&
    (!now.options?.length || offered.name.endsWith(`, ${optionsText(now.options)}`)) &&
    numbersAmong(present) === numbersAmong(known) &&
    2 * kept.length >= known.length
  return isSameThing ? offered : undefined
}

const numbersAmong = (words: readonly string[]): string => words.filter(hasNumber).join()

function fitted({ name, keywords, condition }: Words): Words {
  return { name, keywords: olderKeywords(keywords), condition }
}

const wordsIn = (name: string): string[] => stableLowerCase(name).split(/[ ,]+/)
