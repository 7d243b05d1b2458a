/**
 * Reads a name as English product names are built, to tell a thing from its accessories. The *main
 * part* ends at "with", "for", "in", "by", a dash, a comma or a bracket, and its last word, the
 * *head*, says what the thing is: `Laptop stand` is a stand. What people type is read the same way.
 */
import { fold } from '../../../common/fold.ts'
import { singularsAndPlurals } from '../../../common/spelling.ts'
import { hashOf } from './postings.ts'
import { smallWords, wordsAndBreaks } from '../terms.ts'

export type Name = {
  /** In their order, without small words. Each is also a term (see terms.ts). */
  readonly words: readonly string[]
  /**
   * First the last word of the main part that is no number or unit. Some names run on without a
   * break, so the word before the first measure is a head, too: `Laptop 16GB RAM`.
   */
  readonly heads: readonly string[]
  /**
   * The words that only say what the thing is for or comes with: `laptop` in `Sleeve for laptop`,
   * and in `Laptop sleeve`.
   */
  readonly asides: readonly string[]
  /** In words. A measure is one, however it is written. */
  readonly length: number
}

/** Bounds the memory of an item. Later words are found, but their order does not count. */
const wordsMax = 32

const beforeAside: ReadonlySet<string> = new Set(['for', 'with', 'without'])
const afterMainPart: ReadonlySet<string> = new Set([...beforeAside, 'in', 'by'])

/**
 * Things that hold, protect or serve the one named before them. Grammar cannot tell `Laptop stand`
 * from `Laptop Lenovo` or `Laptop silver`, and many names do not end with their head.
 */
const accessories: ReadonlySet<string> = new Set(
  `adapter adaptor backpack bag bracket cable case charger cleaner cord cover decal dock holder hook
  mount organiser organizer pouch protector rack riser skin sleeve stand sticker strap tray`
    .split(/\s+/)
    .flatMap((word) => [word, ...singularsAndPlurals(word)]),
)

const unit = '"|in|inch|ft|[cm]?m|[km]?g|oz|lbs?|m?l|gal|qt|[gmt]b|[vw]|volt|watt|pack|piece|pcs?|x'
const isUnit = new RegExp(`^(?:${unit})$`)
const isNumberWithUnit = new RegExp(`^\\d+(?:${unit})$`)

const isLetter = (word: string): boolean => word.length === 1 && word <= 'z'

export function readName(text: string): Name {
  const words: string[] = []
  const asides: string[] = []
  const others = new Set<string>()
  let head: string | undefined
  let beforeMeasure: string | undefined
  /** The word that an accessory would belong to, if one came next. */
  let owner: string | undefined
  const owners = new Set<string>()
  let part: 'main' | 'aside' | 'rest' = 'main'
  let isAfterNumber = false
  let length = 0
  // Brackets at the start hold a tag: `[New] Lamp`.
  let tagBrackets = /^[[(【]/.test(text) ? 2 : 0
  for (const word of wordsAndBreaks(fold(text))) {
    const isOwnUnit: boolean = isAfterNumber && isUnit.test(word)
    const hasDigit = /\d/.test(word)
    const goesOn = isAfterNumber && (isOwnUnit || hasDigit)
    isAfterNumber = hasDigit && /^\d+$/.test(word)
    if (isOwnUnit || (hasDigit && isNumberWithUnit.test(word))) beforeMeasure ??= head
    // `w/` stands for "with".
    if (word === '' || word === 'w' || (smallWords.has(word) && !isOwnUnit)) owner = undefined
    if (word === '' || (afterMainPart.has(word) && !isOwnUnit)) {
      if (word === '' && tagBrackets > 0) tagBrackets -= 1
      else if (head !== undefined) part = beforeAside.has(word) ? 'aside' : 'rest'
      continue
    }
    if (word === '"' || smallWords.has(word)) continue
    if (!goesOn) length += 1
    if (part === 'main' && !hasDigit && !isOwnUnit && !isLetter(word)) {
      if (owner !== undefined && accessories.has(word)) owners.add(owner)
      head = word
      owner = accessories.has(word) ? undefined : word
    }
    if (words.length === wordsMax) continue
    words.push(word)
    if (part === 'aside') asides.push(word)
    else others.add(word)
  }
  const served = words.filter((word) => owners.has(word) && word !== head)
  const heads = [head, beforeMeasure].flatMap((word) =>
    word && !served.includes(word) ? word : [],
  )
  const onlyAside = asides.filter((word) => !others.has(word))
  return { words, heads, asides: [...served, ...onlyAside], length }
}

/** A *mark* is indexed like a term, and says where a word stands in the name. */
export const mark = {
  head: (word: string): number => hashOf(`^${word}`),
  aside: (word: string): number => hashOf(`(${word}`),
  neighbours: (first: string, second: string): number => hashOf(`${first} ${second}`),
}

/** Of one name in all its spellings, each once. */
export function marksOf(spellings: readonly Name[]): number[] {
  const marks = new Set<number>()
  for (const { words, heads, asides } of spellings) {
    for (const word of heads) marks.add(mark.head(word))
    for (const word of asides) marks.add(mark.aside(word))
    for (let at = 1; at < words.length; at += 1) {
      marks.add(mark.neighbours(words[at - 1] as string, words[at] as string))
    }
  }
  return [...marks]
}

/** Each word costs one of 20 points. A point is a hundredth of what a search's terms are worth. */
export function brevityOf({ length }: Name): number {
  return Math.max(0, 20 - length)
}
