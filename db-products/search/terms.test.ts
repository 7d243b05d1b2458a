import * as fc from 'fast-check'
import { describe, expect, it, test } from 'vitest'
import { termsAskedFor, termsOfItem } from './terms.ts'

/** Whether an item with this name has all terms of the typed text. */
const has = (name: string, typed: string): boolean => {
  const asked = termsAskedFor([typed])
  const terms = termsOfItem(name, [])
  return asked.length > 0 && asked.every((term) => terms.includes(term))
}

describe('an item is found as people type it', () => {
  test.each([
    ['Résumé folder', 'resume'],
    ['Resume folder', 'résumé'],
    ['ISPARTA', 'ısparta'],
    ['İstanbul kırmızı', 'istanbul KIRMIZI'],
    ['Straße', 'STRASSE'],
    ['Smørrebrød', 'smorrebrod'],
    ['Łódź', 'lodz'],
    ['Ёлка', 'елка'],
    ['T-shirt', 't shirt'],
    ['T-shirt', 'tshirt'],
    ['Wi-Fi router', 'wifi'],
    ['Wi\u2010Fi router', 'wifi'],
    ['کیف', 'كيف'],
    ['۵ کتاب', '5'],
    ['क़लम', 'कलम'],
    ['Number 7️⃣', '7'],
    ['バラ', 'ばら'],
    ["Men's shoe", 'mens'],
    ['Men’s shoe', "men's"],
    ['Huile d’olive', 'olive'],
    ['ＦＵＬＬ　ｗｉｄｔｈ', 'full width'],
    ['ﬁne wine', 'fine'],
    ['كِتَاب', 'كتاب'],
    ['סֵפֶר', 'ספר'],
    ['华为手机壳', '手机'],
    ['华为手机壳', '壳'],
    ['さくらの抹茶茶碗', '抹茶'],
    ['ﾃｰﾌﾞﾙ', 'テーブル'],
    ['빨간신발', '신발'],
    ['กระเป๋าหนัง', 'หนัง'],
    ['iPhone手机壳', 'iphone'],
    ['Mug 🦊', '🦊'],
    ['Mug ❤️', '❤'],
    ['Flag 🇫🇷', '🇫🇷'],
    ['Programming in C++', 'c++'],
    ['Bottle 500 ml', '500ml'],
    ['Bottle 500ml', '500 ml'],
    ['Water 1.5 l', '1.5l'],
    ['iPhone 15 Pro', 'iphone15'],
    ['iPhone15 case', 'iphone 15'],
    ['Frame 10 x 15 cm', '10×15'],
    ['Rug 120×180', '120 x 180'],
    ['Shampoo 2x500ml', '500ml'],
    ['AC/DC poster', 'acdc'],
    ['Nike™ shoe', 'nike'],
    ['Nike shoe', 'Nike™ Shoe®'],
  ])('%s by %s', (name, typed) => {
    expect(has(name, typed)).toBe(true)
  })
})

it('another word is another word', () => {
  expect(has('か', 'が')).toBe(false)
  expect(has('Flag 🇫🇷', '🇩🇪')).toBe(false)
  expect(has('手表', '手机')).toBe(false)
  expect(has('Cable 3.5mm', '35mm')).toBe(false)
  expect(has('Notebook A5', '5')).toBe(false)
})

it('what many names have in common is not looked for', () => {
  expect(termsAskedFor(["Men's"])).toEqual(['men', 'mens'])
  expect(termsAskedFor(['LEGO®'])).toEqual(['lego'])
  expect(termsAskedFor(['👍🏽'])).toEqual(['👍'])
  expect(termsAskedFor(['A set of pans for the kitchen'])).toEqual(['a', 'set', 'pans', 'kitchen'])
  expect(termsAskedFor(['The The'])).toEqual(['the'])
})

it('any text can be typed, and a text finds itself', async () => {
  const text = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: 'grapheme' }))
  await fc.assert(
    fc.property(text, (name) => {
      const terms = termsOfItem(name, [])
      expect(termsAskedFor([name]).every((term) => terms.includes(term))).toBe(true)
      expect(terms.every((term) => term !== '' && !/\p{Cs}/u.test(term))).toBe(true)
    }),
  )
})

it('the work of a search is bounded', () => {
  const words = Array.from({ length: 1_000 }, (_, index) => `word${index}`)
  expect(termsAskedFor([words.join(' ')])).toHaveLength(24)
  expect(termsAskedFor(['x'.repeat(100_000)])).toEqual(['x'.repeat(64)])
})
