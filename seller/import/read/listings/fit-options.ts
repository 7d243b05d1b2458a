/** Gives all variants of a listing the same option names, and values that fit and differ. */
import { OPTION_LENGTH_MAX, OPTIONS_MAX, type Option } from '../../../../common/listings.ts'
import type { Tell } from '../report.ts'
import { cleanLine, lengthOf, shorten } from '../values/text.ts'

export type RawVariant = {
  readonly options: readonly Option[]
  /** What tells it from the others if its options do not: its own name, or its SKU. */
  readonly label: string
  readonly tell: Tell
}

/** One option, with a value for each variant. */
type Axis = { readonly name: string; readonly values: readonly string[] }

/** `room`: how long the values of a variant may be together, with their separators. */
export function fitOptions(variants: readonly RawVariant[], room: number): Option[][] {
  const [first] = variants
  if (first === undefined) return []
  const given = axesOf(variants)
  if (given.length === 0 && variants.length === 1) return [[]]
  if (given.length === 0) {
    first.tell('changed', 'option', 'variants without options are told apart by name or SKU')
    given.push({ name: 'Variant', values: variants.map(({ label }, at) => label || `${at + 1}`) })
  }
  // Each value needs a few characters, and three more for the ` / ` before it.
  const axes = merged(
    given,
    Math.max(1, Math.min(OPTIONS_MAX, Math.floor((room + 3) / 8))),
    first.tell,
  )
  const lengthMax = valueLengthMax(axes, variants.length, room)
  const fitted = axes.map(({ values }) => fitAll(values, lengthMax, (at) => variants[at]?.tell))
  const names = fitAll(
    axes.map(({ name }) => name),
    OPTION_LENGTH_MAX,
    () => first.tell,
  )
  const seen = new Set<string>()
  return variants.map(({ tell }, at) => {
    const values = fitted.map((all) => all[at] ?? '')
    const given = values.pop() ?? ''
    const last = unused(given, lengthMax, (one) => seen.has([...values, one].join('\n')))
    if (last !== given)
      tell('changed', 'option', 'same options as another variant, so numbered', last)
    seen.add(values.concat(last).join('\n'))
    return values.concat(last).map((value, place) => ({ name: names[place] ?? '', value }))
  })
}

function axesOf(variants: readonly RawVariant[]): Axis[] {
  const axes = new Map<string, { name: string; values: string[] }>()
  for (const [at, { options, tell }] of variants.entries()) {
    for (const option of options) {
      // Two options of one variant may have the same name.
      const isTaken = (name: string) => axes.get(name.toLowerCase())?.values[at] !== undefined
      const name = unused(cleanLine(option.name, 'option', tell) || 'Option', Infinity, isTaken)
      const key = name.toLowerCase()
      const axis = axes.get(key) ?? { name, values: [] }
      axis.values[at] = cleanLine(option.value, 'option', tell)
      axes.set(key, axis)
    }
  }
  return [...axes.values()].flatMap(({ name, values }) => {
    if (!values.some(Boolean)) {
      variants[0]?.tell('changed', 'option', 'option dropped: no variant has a value for it', name)
      return []
    }
    const orAny = ({ tell }: RawVariant, at: number): string => {
      if (!values[at]) tell('changed', 'option', 'option without a value is called "Any"', name)
      return values[at] || 'Any'
    }
    return [{ name, values: variants.map(orAny) }]
  })
}

/** The last option takes in those that are too many. */
function merged(axes: readonly Axis[], countMax: number, tell: Tell): readonly Axis[] {
  if (axes.length <= countMax) return axes
  const rest = axes.slice(countMax - 1)
  const name = rest.map((axis) => axis.name).join(' / ')
  tell('changed', 'option', `more than ${countMax} options, so the last ones are joined`, name)
  const values = rest[0]?.values.map((_, at) => rest.map((axis) => axis.values[at]).join(' / '))
  return [...axes.slice(0, countMax - 1), { name, values: values ?? [] }]
}

/** The largest limit for a value with which all variants fit into the room. */
function valueLengthMax(axes: readonly Axis[], count: number, room: number): number {
  const lengths = Array.from({ length: count }, (_, at) =>
    axes.map(({ values }) => lengthOf(values[at] ?? '')),
  )
  const fits = (limit: number) =>
    lengths.every((all) => all.reduce((sum, one) => sum + 3 + Math.min(one, limit), -3) <= room)
  let limit = OPTION_LENGTH_MAX
  while (limit > 1 && !fits(limit)) limit -= 1
  return limit
}

/** Shortens texts. Those that were different stay different. */
function fitAll(
  texts: readonly string[],
  lengthMax: number,
  tellAbout: (at: number) => Tell | undefined,
): string[] {
  const taken = new Set(texts.filter((text) => lengthOf(text) <= lengthMax))
  const fitted = new Map([...taken].map((text) => [text, text]))
  return texts.map((text, at) => {
    const short =
      fitted.get(text) ?? unused(shorten(text, lengthMax), lengthMax, (one) => taken.has(one))
    if (short !== text)
      tellAbout(at)?.('changed', 'option', `option shortened to ${lengthMax} characters`, text)
    fitted.set(text, short)
    taken.add(short)
    return short
  })
}

/** `text`, or else `text (2)`, `text (3)` and so on. */
function unused(text: string, lengthMax: number, isTaken: (text: string) => boolean): string {
  let candidate = text
  for (let number = 2; isTaken(candidate); number += 1) {
    const room = lengthMax - ` (${number})`.length
    candidate = room > 0 ? `${shorten(text, room)} (${number})` : String(number)
  }
  return candidate
}
