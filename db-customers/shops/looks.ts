/**
 * Reduces a name to what a hurried reader sees, so that names which look alike become equal. It
 * builds on the skeleton of Unicode's UTS #39, section 4. The result depends on the runtime's
 * version of Unicode, so it is never stored, and no command may use it.
 */
import unhomoglyph from 'unhomoglyph'
import { fold } from '../../common/fold.ts'
import { normalized } from '../../common/unicode.ts'

/** The ways to read a name. Most names have one, and an invisible name has none. */
export type Looks = readonly string[]

/**
 * What the skeleton keeps apart. It has `I` as `l`, so without case `i` is the same, too. It turns
 * the Cyrillic `в`, `м`, `н` and `т` into small capitals, which read as their Latin letters, and
 * `п` into `π`.
 */
const alsoAlike: Readonly<Record<string, string>> = {
  i: 'l',
  w: 'vv',
  ᴀ: 'a',
  ʙ: 'b',
  ᴅ: 'd',
  ᴇ: 'e',
  ꜰ: 'f',
  ɢ: 'g',
  ʜ: 'h',
  ᴊ: 'j',
  ʟ: 'l',
  ʍ: 'rn',
  ɴ: 'n',
  ᴘ: 'p',
  ʀ: 'r',
  ᴛ: 't',
  π: 'n',
}

/**
 * Modifier letters such as `ˑ` look like punctuation. The vowel signs of scripts such as Devanagari
 * are marks, too, but they make another word.
 */
const decoration = /[^\p{L}\p{N}\p{M}]|[\u02b9-\u02df]|\p{Script=Inherited}/gu
const marksOnLatin = /(?<=[a-z])\p{M}+/gu

const REMEMBERED_MAX = 20_000

/** Applies `convert` to each character. It is slow outside ASCII, so its results are kept. */
function byCharacter(convert: (character: string) => string): (text: string) => string {
  const known = new Map<string, string>()
  function converted(character: string): string {
    const result = known.get(character) ?? convert(character)
    if (known.size < REMEMBERED_MAX) known.set(character, result)
    return result
  }
  return (text) => Array.from(text, converted).join('')
}

const skeleton = byCharacter((character) => unhomoglyph(normalized(character, 'NFD')))
const lettersOf = (text: string): string => fold(text).replace(decoration, '')

const prototypes = byCharacter((character) => {
  // Twice, because the skeleton has capitals, such as `O` for `0`.
  const plain = lettersOf(skeleton(lettersOf(skeleton(lettersOf(character)))))
  return Array.from(plain, (letter) => alsoAlike[letter] ?? letter).join('')
})

const lookOf = (text: string): string =>
  prototypes(fold(text).replaceAll('&', 'and')).replace(marksOnLatin, '')

/**
 * Case, accents, spaces, punctuation, symbols and a leading `the` do not count. A name is read with
 * and without its case, because the Greek `Ν` looks like `N`, but its lower case looks like `v`.
 */
export function looksOf(name: string): Looks {
  const readings = /^[\w .,'&-]*$/.test(name) ? [name] : [name, skeleton(name)]
  // Spaces are gone, so `Theatre` loses a `the`, too. `The Theatre` must then lose both.
  const looks = readings.map((one) => lookOf(one).replace(/^(?:the)+(?=.)/, '')).filter(Boolean)
  if (looks.length > 0) return [...new Set(looks)]
  // A name such as `!!!` or `🥖`.
  const symbols = fold(name).replace(/\s/g, '')
  return symbols === '' ? [] : [symbols]
}

export const areAlike = (a: Looks, b: Looks): boolean => a.some((look) => b.includes(look))

/** Next to the marketplace's name, these claim to speak for it, whatever else the name says. */
const officialWords = `official verified support helpdesk helpcenter helpcentre customerservice
  customercare admin staff moderator billing payment refund`
/** These say nothing of their own. `Town Store` passes for Town, and `Town Bakery` does not. */
const fillers = `the of by and help team service services customer care security safety trust
  account accounts seller sellers shop store market marketplace online direct info hq inc ltd llc
  gmbh com net org`

const anyOf = (words: string): string => `(?:${words.split(/\s+/).map(lookOf).join('|')})`

/** Returns a test for the names that pass for the marketplace with this name. */
export function passingFor(marketplaceName: string): (looks: Looks) => boolean {
  const own = looksOf(marketplaceName)
  const [official, filler] = [anyOf(officialWords), `${anyOf(fillers)}{0,3}`]
  const endsOfficially = new RegExp(`${official}${filler}$`)
  const beginsOfficially = new RegExp(`^${filler}${official}`)
  const saysNothing = new RegExp(`^${filler}$`)
  function passes(look: string, ownLook: string): boolean {
    for (let at = look.indexOf(ownLook); at >= 0; at = look.indexOf(ownLook, at + 1)) {
      const [before, after] = [look.slice(0, at), look.slice(at + ownLook.length)]
      if (endsOfficially.test(before) || beginsOfficially.test(after)) return true
      if (saysNothing.test(before) && saysNothing.test(after)) return true
    }
    return false
  }
  return (looks) => looks.some((look) => own.some((ownLook) => passes(look, ownLook)))
}
