/** What a buyer can choose among the variants of a listing, and which variant a choice names. */
import { optionsText } from '../../../common/listings.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'

type VariantBody = NonNullable<ItemBody['variants']>[number]

/** `values`: one for each option of the range, in their order. */
export type Variant = Omit<VariantBody, 'options'> & { readonly values: readonly string[] }

/** All that a listing offers. */
export type Range = {
  readonly options: readonly { readonly name: string; readonly values: readonly string[] }[]
  readonly variants: readonly Variant[]
}

/** One value for each option of the range. Undefined: the buyer has not chosen it yet. */
export type Choice = readonly (string | undefined)[]

export type Availability = 'onSale' | 'soldOut' | 'missing'

export function rangeOf(given: readonly VariantBody[]): Range {
  const listed = fitTogether(given) ? given : asOneList(given)
  const names = listed[0]?.options.map(({ name }) => name) ?? []
  const variants = listed.map(({ options, ...variant }) => ({
    ...variant,
    values: names.map((name) => options.find((option) => option.name === name)?.value ?? ''),
  }))
  const valuesAt = (place: number): string[] =>
    inOrder([...new Set(variants.map(({ values }) => values[place] ?? ''))])
  return { options: names.map((name, place) => ({ name, values: valuesAt(place) })), variants }
}

const sizes = ['XXS', 'XS', 'S', 'M', 'L', 'XL', 'XXL', '2XL', 'XXXL', '3XL', '4XL', '5XL']

/** Sizes go from small to large, even if one was added later. Others stay in the seller's order. */
function inOrder(values: string[]): string[] {
  const rank = (value: string): number => sizes.indexOf(value.toUpperCase())
  if (values.every((value) => rank(value) >= 0)) return values.sort((a, b) => rank(a) - rank(b))
  const areNumbers = values.every((value) => /^\d+(\.\d+)?$/.test(value))
  return areNumbers ? values.sort((a, b) => Number(a) - Number(b)) : values
}

/** They do not while a seller adds or renames an option, item by item. */
function fitTogether(variants: readonly VariantBody[]): boolean {
  const namesOf = ({ options }: VariantBody): string =>
    JSON.stringify(options.map(({ name }) => name).sort())
  return new Set(variants.map(namesOf)).size === 1 && variants[0]?.options.length !== 0
}

function asOneList(variants: readonly VariantBody[]): VariantBody[] {
  const textOf = ({ options }: VariantBody): string => optionsText(options) || 'Standard'
  return variants.map((variant) => {
    const text = textOf(variant)
    const isUnique = variants.every((other) => other === variant || textOf(other) !== text)
    const value = isUnique ? text : `${text} (${variant.id})`
    return { ...variant, options: [{ name: 'Variant', value }] }
  })
}

/** Nothing is chosen for the buyer, except where there is only one value. */
export function firstChoice({ options }: Range): Choice {
  return options.map(({ values }) => (values.length === 1 ? values[0] : undefined))
}

/** The variants that the choice leaves. */
export function variantsWith({ variants }: Range, choice: Choice): Variant[] {
  return variants.filter(({ values }) =>
    choice.every((value, place) => value === undefined || value === values[place]),
  )
}

/** Undefined until every option is chosen, and for a combination that the listing lacks. */
export function chosenVariant(range: Range, choice: Choice): Variant | undefined {
  return choice.includes(undefined) ? undefined : variantsWith(range, choice)[0]
}

export function availabilityOf(range: Range, choice: Choice): Availability {
  const left = variantsWith(range, choice)
  if (left.length === 0) return 'missing'
  return left.some(({ quantity }) => quantity > 0) ? 'onSale' : 'soldOut'
}
