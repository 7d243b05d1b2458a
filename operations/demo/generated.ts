/**
 * Any number of invented items, always the same. As in a real catalogue, a few words are in very many
 * items and most words in few: `black` is in every fifth, and there are 50,000 brands.
 */
import { pick, type Random, seededRandom } from '../../common/random.ts'
import type { ItemRequest } from '../../seller/api.ts'

const words = (text: string): readonly string[] => text.split(/\s+/)

/** In each list, earlier words are more frequent. */
const looks = words(`black white blue red green grey brown small large pink yellow silver orange
  purple golden round slim long soft light dark mini beige navy`)
const things = words(`shoe shirt lamp book case cable chair table jacket bottle watch bag pillow
  speaker blanket mirror kettle camera guitar helmet wallet candle towel basket charger keyboard
  monitor backpack bicycle curtain hammer ladder notebook printer scarf sandal teapot tent toaster
  umbrella vase battery blender carpet compass drill glove hammock knife lantern mattress necklace
  pencil puzzle racket saddle shelf stool sweater tripod violin whistle wrench`)
const traits = words(`cotton leather steel wooden travel kitchen garden outdoor office sport vintage
  modern classic winter summer wireless folding glass ceramic bamboo wool linen kids gift audio
  camping running organic handmade compact heavy quiet solar rustic velvet copper marble rubber`)
const syllables = [...'bcdfghklmnprstvz'].flatMap((first) =>
  [...'aeiou'].map((last) => first + last),
)
const brands = 50_000

/** From 0 to below `count`, by Zipf's law: the tenth comes a tenth as often as the first, roughly. */
function frequent(count: number, random: Random): number {
  return Math.floor((count + 1) ** random.next()) - 1
}

const drawFrom = (list: readonly string[]) => (random: Random) =>
  list[frequent(list.length, random)] as string

/** Each draws a word as often as items have it. */
export const drawWord = {
  look: drawFrom(looks),
  thing: drawFrom(things),
  trait: drawFrom(traits),
  brand(random: Random): string {
    const own = seededRandom(frequent(brands, random))
    return Array.from({ length: own.integer(3, 4) }, () => pick(syllables, own)).join('')
  },
}

const fillers = words(`the and a with of for is to in it your this from that are on you or has our
  made can each size easy fits use quality design care perfect every comes all keeps`)
const units = words('cm mm g kg ml l W V GB')
const proseWords = 100_000
let vocabulary: readonly string[] | undefined

/** The most frequent first. The words of names are spread among the first thousand. */
function vocabularyOfProse(): string[] {
  const random = seededRandom(0)
  const named = things.flatMap((thing, n) => [thing, looks[n] ?? [], traits[n] ?? []].flat())
  const others = Array.from({ length: proseWords }, (_, rank) => {
    const invented = Array.from({ length: random.integer(2, 4) }, () => pick(syllables, random))
    return (rank % 7 === 0 ? named[rank / 7] : undefined) ?? invented.join('')
  })
  return [...fillers, ...others]
}

/** Sentences of `length` characters in all, from 100,000 words, with brands and measures. */
export function generatedDescription(number: number, length: number): string {
  vocabulary ??= vocabularyOfProse()
  const random = seededRandom(-1 - number)
  const common = drawFrom(vocabulary)
  const word = (): string => {
    const kind = random.next()
    if (kind < 0.02) return `${random.integer(1, 500)} ${pick(units, random)}`
    if (kind < 0.04) return drawWord.brand(random)
    return kind < 0.05 ? `${common(random)}-${common(random)}` : common(random)
  }
  let text = ''
  while (text.length < length) {
    const sentence = Array.from({ length: random.integer(6, 16) }, word).join(' ')
    text += `${sentence.charAt(0).toUpperCase()}${sentence.slice(1)}. `
  }
  return `${text.slice(0, length - 1)}.`
}

export function generatedItem(number: number, currency: string): ItemRequest {
  const random = seededRandom(number)
  const { brand, look, thing, trait } = drawWord
  const model = random.next() < 0.3 ? [String(random.integer(10, 9_999))] : []
  const name = [brand(random), look(random), thing(random), ...model].join(' ')
  return {
    name: name.charAt(0).toUpperCase() + name.slice(1),
    category: random.integer(0, 19),
    keywords: [...new Set([trait(random), trait(random)])],
    condition: random.next() < 0.8 ? 'new' : 'used',
    price: { amount: random.integer(100, 50_000), currency },
    quantity: random.next() < 0.05 ? 0 : random.integer(50, 500),
    sku: String(number),
  }
}
