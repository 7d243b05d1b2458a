/** Gives all variants of a listing the same option names, and values that fit. */
import { OPTION_LENGTH_MAX, type Option } from '../../../../common/listings.ts'
import type { Tell } from '../report.ts'
import { cleanLine, fitLine, lengthOf } from '../values/text.ts'

type RawVariant = {
  readonly options: readonly Option[]
  /** What tells it from the others if it has no options: its own name, or its SKU. */
  readonly label: string
  readonly tell: Tell
}

/** One option, with a value for each variant. */
type Axis = { readonly name: string; readonly values: readonly string[] }

/** `room`: how long the values of a variant may be together, with their separators. */
export function fitOptions(variants: readonly RawVariant[], room: number): Option[][] {
  const axes = axesOf(variants)
  if (axes.length === 0 && variants.length > 1) {
    variants[0]?.tell('changed', 'option', 'variants without options are told apart by name or SKU')
    const unlabelled = String(variants.findIndex(({ label }) => label === '') + 1)
    axes.push({ name: 'Variant', values: variants.map(({ label }) => label || unlabelled) })
  }
  const lengthMax = valueLengthMax(axes, variants.length, room)
  return variants.map(({ tell }, at) =>
    axes.map(({ name, values }) => ({
      name,
      value: fitLine(values[at] ?? '', lengthMax, 'option', tell),
    })),
  )
}

function axesOf(variants: readonly RawVariant[]): Axis[] {
  const axes = new Map<string, { name: string; values: string[] }>()
  for (const [at, { options, tell }] of variants.entries()) {
    for (const option of options) {
      const given = fitLine(option.name, OPTION_LENGTH_MAX, 'option', tell) || 'Option'
      // Two options of one variant may have the same name.
      const isTaken = axes.get(given.toLowerCase())?.values[at] !== undefined
      const name = isTaken ? `${given.slice(0, OPTION_LENGTH_MAX - 4)} (2)` : given
      const axis = axes.get(name.toLowerCase()) ?? { name, values: [] }
      axis.values[at] = cleanLine(option.value, 'option', tell)
      axes.set(name.toLowerCase(), axis)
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
