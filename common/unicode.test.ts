/** Which characters people may use in names, and how the others are shown. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  escapeHidden,
  foldCase,
  isPlainText,
  nfc,
  textProblem,
  tidyName,
  usernameProblem,
  withPlainSpaces,
} from './unicode.ts'

const problemOf = (text: string) => textProblem(text, 1, 200)

describe('names that people write', () => {
  it.each([
    ['English', 'Ann’s “Best” Tea – 50 % off!'],
    ['German', 'Größe XL, 2,5 m²'],
    ['Vietnamese', 'Áo dài truyền thống'],
    ['Yoruba', 'ọ̀ṣọ́ ẹ̀wà'],
    ['Greek', 'Καφές'],
    ['Russian', 'Чайник ёлка'],
    ['Hebrew with points', 'סֵפֶר תּוֹרָה'],
    ['Hebrew with accents', 'בְּרֵאשִׁ֖ית'],
    ['Arabic with vowels', 'القَهْوَةُ العَرَبِيَّة'],
    ['Persian with non-joiners', 'کتاب‌های می‌خواهم'],
    ['Persian after a Latin word', 'PDF‌ها و CD‌های ۲۰‌تایی'],
    ['Hindi', 'क्‍ष हिन्दी ज्ञान'],
    ['Bengali with a joiner before the virama', 'র‍্যাব'],
    ['Malayalam with an old chillu at the end', 'അവന്‍ മലയാളം'],
    ['Sinhala', 'ශ්‍රී ලංකා'],
    ['Tamil', 'தமிழ் புத்தகம்'],
    ['Burmese', 'မြန်မာစာ မြွှော့်'],
    ['Khmer with breaks between words', 'ភាសា\u200bខ្មែរ'],
    ['Thai', 'น้ำผึ้ง กำไล'],
    ['Tibetan', 'བོད་སྐད་ ཧཱུྃ'],
    ['Mongolian', 'ᠮᠣᠩᠭᠣᠯ\u180b ᠪᠢᠴᠢᠭ'],
    ['Japanese with Latin letters', 'ソニー Walkman 第2世代'],
    ['Japanese with a variant of a character', '葛\u{e0100}城市'],
    ['Chinese', '红色的鞋子（新）'],
    ['Korean', '빨간 신발'],
    ['Adlam', '𞤆𞤵𞤤𞤢𞤪'],
    ['a family', '👩‍👩‍👧‍👦 set'],
    ['people with skins, hair and work', '👩🏽‍💻👨🏻‍🦰🏃🏿‍♀️‍➡️🙂‍↔️'],
    ['hearts and flags', '❤️ ❤️‍🔥 🏳️‍🌈 🏴‍☠️ 🇩🇪'],
    ['flags of regions', '🏴󠁧󠁢󠁳󠁣󠁴󠁿🏴󠁧󠁢󠁥󠁮󠁧󠁿'],
    ['keycaps and signs', '1️⃣ #️⃣ ™️ © ☎︎'],
  ])('%s', (_, text) => {
    expect(problemOf(text.normalize('NFC'))).toBeUndefined()
    expect(escapeHidden(text)).toBe(text)
  })
})

describe('a letter with thousands of accents', () => {
  it.each([
    ['accents', '\u0315'.repeat(1_000) + '\u0316'.repeat(1_000)],
    ['half-width katakana marks', '\uff9e\u0334'.repeat(1_000)],
  ])('gets separators, because sorting them would take seconds: %s', (_, accents) => {
    for (const text of [nfc(`a${accents}`), foldCase(`a${accents}`)]) {
      expect(text).not.toMatch(/(?:(?!\u034f)[\p{M}\uff9e]){32}/u)
    }
  })
})

describe('characters that nobody sees, or that turn text round', () => {
  it.each([
    ['a zero-width space', 'a\u200bb', 'U+200B'],
    ['a joiner between Latin letters', 'a\u200db', 'U+200D'],
    ['a non-joiner at the beginning', '\u200cسلام', 'U+200C'],
    ['two joiners', 'می\u200c\u200cخ', 'U+200C'],
    ['a joiner after an emoji alone', '👩\u200d', 'U+200D'],
    ['a word joiner', 'a\u2060b', 'U+2060'],
    ['a byte order mark', 'a\ufeffb', 'U+FEFF'],
    ['a soft hyphen', 'a\u00adb', 'U+00AD'],
    ['an override', 'Shoe \u202e00.1', 'U+202E'],
    ['an embedding', '\u202ashoe\u202c', 'U+202A'],
    ['an isolate', '\u2066shoe\u2069', 'U+2066'],
    ['a left-to-right mark', 'a\u200e', 'U+200E'],
    ['an Arabic letter mark', 'a\u061c', 'U+061C'],
    ['a Hangul filler', '\u3164', 'U+3164'],
    ['a narrow Hangul filler', 'a\uffa0', 'U+FFA0'],
    ['a filler for a syllable', '\u115f\u1160', 'U+115F'],
    ['a blank braille pattern', '\u2800', 'U+2800'],
    ['a combining grapheme joiner', 'a\u034fb', 'U+034F'],
    ['a variation selector on a letter', 'a\ufe0f', 'U+FE0F'],
    ['a variation selector on a digit alone', '1\ufe0f', 'U+FE0F'],
    ['two variation selectors', '❤\ufe0f\ufe0f', 'U+FE0F'],
    ['a variation selector for text in bytes', '😀\u{e0150}', 'U+E0150'],
    ['a tag without a flag', 'a\u{e0061}', 'U+E0061'],
    ['more tags than a flag has', `🏴${'\u{e0061}'.repeat(9)}\u{e007f}`, 'U+E0061'],
    ['a line separator', 'a\u2028b', 'U+2028'],
    ['a line break', 'a\nb', 'U+000A'],
    ['an escape', '\u001b[31mred', 'U+001B'],
    ['a control sequence of one character', '\u009b31mred', 'U+009B'],
    ['a private character', '\ue000', 'U+E000'],
    ['half a character', 'a\ud83d', 'U+D83D'],
    ['no character', 'a\uffff', 'U+FFFF'],
    ['a stand-in for an object', 'a\ufffc', 'U+FFFC'],
    ['an annotation', 'a\ufff9b', 'U+FFF9'],
  ])('%s', (_, text, name) => {
    expect(problemOf(text)).toBe(`must not contain the invisible character ${name}`)
    expect(problemOf(escapeHidden(text))).toBeUndefined()
  })

  it.each([
    ['nothing but accents', '\u0301\u0302', 'U+0301'],
    ['an accent after a space', 'a \u0301', 'U+0301'],
    ['a pile of accents', `Z${'\u0336'.repeat(9)}`, 'U+0336'],
  ])('%s', (_, text, name) => {
    expect(problemOf(text)).toMatch(`accents on one (${name})`)
    expect(escapeHidden(text)).toContain('\\u03')
  })

  it('are escaped so that JSON stays the same JSON', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        const json = escapeHidden(JSON.stringify({ text }))
        expect(JSON.parse(json)).toEqual({ text })
        expect(isPlainText(json)).toBe(true)
        expect(escapeHidden(json)).toBe(json)
      }),
      { numRuns: 2_000 },
    )
  })
})

describe('blanks', () => {
  it('of all kinds become single spaces in names', () => {
    expect(tidyName('\ufeff\u3000Red\u00a0shoe\t \u2009size\u202f42 \r\n')).toBe('Red shoe size 42')
    expect(tidyName('e\u0301')).toBe('é')
  })

  it('keep their number in usernames, so that old accounts are found', () => {
    expect(withPlainSpaces(' a\u00a0 b ')).toBe('a  b')
  })
})

describe('a new username', () => {
  it.each(['ada', 'ада', 'Αδα', 'アダada', '에이다ada', 'آدا ada', 'ada_99 👍', 'µ-lab'])(
    'can be %s',
    (username) => expect(usernameProblem(username)).toBeUndefined(),
  )

  it.each([
    ['\u0430da', 'must not mix Latin and Cyrillic letters: they look alike'],
    ['αda', 'must not mix Latin and Greek letters: they look alike'],
    ['𝛼da', 'must not mix Latin and Greek letters: they look alike'],
    ['ann  lee', 'must not have two spaces in a row'],
    ['a\u200bda', 'must not contain the invisible character U+200B'],
    ['x'.repeat(33), 'must be 1 to 32 characters'],
    ['\ua7ceda', 'must not contain U+A7CE, which is too new in Unicode'],
    ['a\u{40000}', 'must not contain U+40000, which is too new in Unicode'],
  ])('cannot be %j', (username, problem) => {
    expect(usernameProblem(username)).toBe(problem)
  })
})
