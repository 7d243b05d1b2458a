/** Judges whether one price can be right for all variants. For different amounts, it cannot. */
import { groupBy } from '../../../../common/group-by.ts'
import type { Variant } from '../listings/product.ts'
import { wordPattern, wordsOf } from '../values/words.ts'

const amountNames = wordPattern(`pack*, set, sets, bundle*, box, lot, quant*, qty, amount, count,
  number of, how many, pieces, weight, volume, capacity, content*, length, width, height, diamet*,
  dimension*, *menge, anzahl, *gewicht, inhalt, *lange, breite, durchmesser, poids, contenance,
  longueur, largeur, cantidad, peso, capacidad, longitud, lunghezza, aantal, inhoud, lengte`)
const amountValues = wordPattern(`single, pair, double, dozen, half, pack, set, bundle, sample,
  refill, digital, framed, unframed, einzeln, paar, paire, lot`)
const measure =
  /\d ?(["”″']|[x×] ?\d|(x|[mk]?g|gr|lbs?|(fl )?oz|[mcd]?l|[cm]?m|in|ft|yd|[gt]b|pcs?|pk|ct|st|stk)\b)|\bx ?\d|\ba[0-6]\b/i
/** `4 candles`, but not `6 months`. */
const countOfThings = /^\d+[ -]?\p{L}{3}/u
const ages = wordPattern('month*, year*, yrs, monat*, jahr*, mois, ans, mes*, an?os, anni, jaar')
const sizes = wordPattern(`mini, small, large, big, klein, gross, petit*, grand*, pequen*, piccol*,
  groot`)
/** Their sizes usually cost the same. */
const worn = wordPattern(`*shirt*, tee*, top, hoodie*, sweat*, jumper*, dress*, skirt*, pants,
  trousers, shorts, leggings, jacket*, coat*, apron*, sock*, hat, cap, glove*, shoe*, slipper*,
  ring, rings, unisex, cloth*, pullover, kleid, robe, camis*, vestido`)

const looks =
  wordPattern(`colo*, *farbe, couleur, kleur, cor, shade, pattern, design, motif, muster,
  scent, fragrance, duft, flavo*`)
const sizeNames = wordPattern('size*, *grosse, taille, pointure, tall*, taglia, maat, tamanho')
/** Candles come in S, M and L, too. */
const isSizeOfClothes = (value: string): boolean =>
  /^\d?x+[sl]$/i.test(value) || ages.test(wordsOf(value))

/** The options that tell the variants apart, each with its values. */
function choicesOf(variants: readonly Variant[]): [name: string, values: string[]][] {
  const options = groupBy(
    variants.flatMap((variant) => variant.options),
    ({ name }) => name,
  )
  return [...options].flatMap(([name, all]) => {
    const values = [...new Set(all.map(({ value }) => value))]
    return values.length < 2 ? [] : [[name, values]]
  })
}

/** Colours and the sizes of clothes usually cost the same. Brass and gold do not. */
export function differOnlyInLook(variants: readonly Variant[], listing: string): boolean {
  return choicesOf(variants).every(([name, values]) => {
    if (looks.test(wordsOf(name))) return true
    const isWorn = worn.test(wordsOf(`${listing} ${name}`))
    return sizeNames.test(wordsOf(name)) && (isWorn || values.some(isSizeOfClothes))
  })
}

export function differInAmount(variants: readonly Variant[], listing: string): boolean {
  return choicesOf(variants).some(([name, values]) => {
    if (isAmountName(name)) return true
    if (worn.test(wordsOf(`${listing} ${name}`))) return values.some(namesAmount)
    const numbers = values.map(Number)
    const areCounts = Math.max(...numbers) >= 3 * Math.min(...numbers)
    return areCounts || values.some((one) => isAmount(one) || sizes.test(wordsOf(one)))
  })
}

export const isAmountName = (name: string): boolean => amountNames.test(wordsOf(name))

const namesAmount = (value: string): boolean => amountValues.test(wordsOf(value))

function isAmount(value: string): boolean {
  if (namesAmount(value) || measure.test(value)) return true
  return countOfThings.test(value) && !ages.test(wordsOf(value))
}
