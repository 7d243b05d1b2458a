/** Folds text for searching: case, accents and the like do not matter. */
import { foldCase, plainDigit } from './unicode.ts'

/**
 * Accents, the points of Hebrew, the vowel signs and the lengthening line of Arabic, the dots below
 * letters of India, and the frame around 7️⃣.
 */
const accents =
  /[\u0300-\u036f\u093c\u09bc\u0a3c\u0abc\u0b3c\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u064b-\u065f\u0670\u0640]|\u20e3/g

/** Marks that say nothing about an item. Folding would make letters of the first: `niketm`. */
const marks = /[™℠®©℗]|\p{Emoji_Modifier}/gu

/** Letters that Unicode does not decompose, as people without them on their keyboard write them. */
const plainLetters: Readonly<Record<string, string>> = {
  ı: 'i',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  ł: 'l',
  ŧ: 't',
  þ: 'th',
  æ: 'ae',
  œ: 'oe',
  ə: 'e',
  ŋ: 'n',
  ĸ: 'k',
  ƒ: 'f',
  '×': 'x',
  // Persian and Arabic keyboards have different letters that look alike.
  ک: 'ك',
  ی: 'ي',
  ى: 'ي',
  ہ: 'ه',
}

const ascii = /^[ -~]*$/

export function fold(text: string): string {
  return ascii.test(text) ? text.toLowerCase() : withoutAccents(withoutCase(text))
}

const withoutCase = (text: string): string => foldCase(foldCase(text.replace(marks, ' ')))

function withoutAccents(text: string): string {
  return (
    text
      .normalize('NFD')
      .replace(accents, '')
      .normalize('NFC')
      .replace(/[ıøđðħłŧþæœəŋĸƒ×کیىہ]/g, (letter) => plainLetters[letter] ?? letter)
      .replace(/\p{Nd}/gu, plainDigit)
      // Katakana as hiragana, which are the same syllables.
      .replace(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt(0) - 0x60))
  )
}

/** These are also written as two letters. */
const digraphs: Readonly<Record<string, string>> = {
  ä: 'ae',
  ö: 'oe',
  ő: 'oe',
  ø: 'oe',
  ü: 'ue',
  ű: 'ue',
  å: 'aa',
  đ: 'dj',
}

/**
 * The folded text, and then its other spellings. Two words are the same if they share one: `Müsli`
 * has `musli` and `muesli`, and so has `Muesli`.
 */
export function spellingsOf(text: string): string[] {
  if (ascii.test(text)) return withContracted([text.toLowerCase()])
  const lower = withoutCase(text)
  const spelledOut = lower.replace(/[äöőøüűåđ]/g, (letter) => digraphs[letter] ?? letter)
  return withContracted([...new Set([lower, spelledOut])].map(withoutAccents))
}

/** The second letter of what may be a digraph. `queen`, `Feuer`, `blue` and `shoes` have none. */
const secondLetter = /(?:(?<=[ao]|(?<![aeq])u)e|(?<=a)a)(?!s?$)/g

/**
 * Only a guess can say that `ue` stands for `ü`. It would often be wrong in a word of four letters,
 * or its plural: a `poet` is no `pot`.
 */
function withContracted(spellings: string[]): string[] {
  const [folded = ''] = spellings
  if (!/[aou]e|aa/.test(folded)) return spellings
  const contracted = folded.replace(/[a-z]{4}(?!s\b)[a-z]+/g, (word) =>
    word.replace(secondLetter, ''),
  )
  return spellings.includes(contracted) ? spellings : [...spellings, contracted]
}

/** Those that write no spaces between words, for a character class. */
export const unspacedScripts = [
  'Han',
  'Hiragana',
  'Katakana',
  'Hangul',
  'Thai',
  'Lao',
  'Khmer',
  'Myanmar',
  'Tibetan',
]
  .map((script) => `\\p{Script=${script}}`)
  .join('')
