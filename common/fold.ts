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
  if (ascii.test(text)) return text.toLowerCase()
  return (
    foldCase(foldCase(text.replace(marks, ' ')))
      .normalize('NFD')
      .replace(accents, '')
      .normalize('NFC')
      .replace(/[ıøđðħłŧþæœəŋĸƒ×کیىہ]/g, (letter) => plainLetters[letter] ?? letter)
      .replace(/\p{Nd}/gu, plainDigit)
      // Katakana as hiragana, which are the same syllables.
      .replace(/[ァ-ヶ]/g, (kana) => String.fromCharCode(kana.charCodeAt(0) - 0x60))
  )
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
