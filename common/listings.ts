/**
 * The limits of items, and the rules of a *listing*: items of one seller that are variants of the
 * same thing, and differ in their options.
 */

/** What the databases take. ITEM_NAME_MAX, KEYWORDS_MAX and KEYWORD_LENGTH_MAX can set less. */
export const itemLimits = { itemNameMax: 200, keywordsMax: 20, keywordLengthMax: 40 } as const
export type ItemLimits = { readonly [Limit in keyof typeof itemLimits]: number }

export const PICTURES_MAX = 8
export const OPTIONS_MAX = 3
/** Of an option's name, and of its value. */
export const OPTION_LENGTH_MAX = 40
/** Items of one listing. An edit of the description rewrites all of them in one command. */
export const VARIANTS_MAX = 100
export const HANDLE_LENGTH_MAX = 255
/** Of what sellers search for among their items. A whole name fits. */
export const SEARCH_LENGTH_MAX = 400

/** Where an imported item goes if its file names no category that the marketplace has. */
export const DEFAULT_CATEGORY = 0

/** `{name: 'Size', value: 'M'}` */
export type Option = { readonly name: string; readonly value: string }

/** `M / Blue` */
export function optionsText(options: readonly Option[]): string {
  return options.map(({ value }) => value).join(' / ')
}

/** `Linen Shirt, M / Blue`. Tills have only the name to tell variants apart. */
export function variantName(listingName: string, options: readonly Option[]): string {
  return options.length === 0 ? listingName : `${listingName}, ${optionsText(options)}`
}

/** Whether both name the same variant of a listing. */
export function haveSameValues(some: readonly Option[], others: readonly Option[]): boolean {
  const valueAmongOthers = (name: string) => others.find((other) => other.name === name)?.value
  return (
    some.length === others.length &&
    some.every(({ name, value }) => valueAmongOthers(name) === value)
  )
}

/** An option, with all values that the variants have for it. */
export type Choice = { readonly name: string; readonly values: readonly string[] }

export function countCombinations(choices: readonly Choice[]): number {
  return choices.reduce((count, { values }) => count * values.length, 1)
}

/** All ways to choose one value of each option. Without choices, there is one with no options. */
export function allCombinations(choices: readonly Choice[]): Option[][] {
  return choices.reduce<Option[][]>(
    (chosen, { name, values }) =>
      chosen.flatMap((options) => values.map((value) => [...options, { name, value }])),
    [[]],
  )
}

/** Of what a seller who is on holiday tells buyers. */
export const HOLIDAY_NOTE_LENGTH_MAX = 300

/** What an import can be unsure about. */
export const doubtFields = ['price', 'quantity'] as const
export type DoubtField = (typeof doubtFields)[number]

/** How many of its imported quantities an item remembers: those of a quarter of weekly lists. */
export const IMPORTED_QUANTITIES_MAX = 13

/** What an item remembers of imports, so that an old count does not bring sold units back. */
export type Imported = {
  /** The fingerprint of the file with the latest count. */
  readonly file?: string | undefined
  /** Those that files have given it, or that it was put up with. The latest is last. */
  readonly quantities: number[]
  /** The item's version in the latest export whose quantity was edited and imported. */
  readonly exportVersion?: number | undefined
  /** The units that open orders needed at the latest count. */
  readonly needed?: number | undefined
  /** The seller's answer about `needed`. Until there is one, these units are subtracted. */
  readonly isSubtracted?: boolean | undefined
  /** The units that the latest count has taken away, while nobody has said that it is a new one. */
  readonly lowered?: number | undefined
  /** Of a draft that an import has made: the values that it waits for. */
  readonly doubts: DoubtField[]
}
