/** How a platform's export is described. To add one, write a `Layout` and list it in its file. */
import type { Field } from '../catalogue.ts'

/** How the rows of one listing are found. */
export type VariantRows =
  /** They have the same handle. Later rows may leave out what the first one says. */
  | 'same handle'
  /** The same. Without a handle, rows with options belong together if they have the same name. */
  | 'same handle or name'
  /** They have the same name. */
  | 'same name'
  /** A row without a name is a variant of the one above. */
  | 'rows below'
  /** A row that lists all values of the options is followed by one row for each variant. */
  | 'below their parent'
  /** `row type` tells a product from its variants, which take from it what they leave empty. */
  | 'after their product'
  /** A variant's `parent` is the SKU or the `row id` of another row. */
  | 'name their parent'
  /** A row's `variants` lists SKUs of other rows, with their options. */
  | 'named by their parent'
  /** One row lists the values of each option. Every combination is a variant. */
  | 'in one row'

/**
 * Names of columns match without regard to case, blanks, punctuation and a currency. `#` stands for
 * a number, and `*` at the end for any text with a currency in it. Their translations match, too. A
 * pattern is tried on the name in small letters, with `#` for a number and nothing else but letters.
 */
export type ColumnName = string | RegExp

export type Layout = {
  readonly name: string
  /** A header has this layout if it has all columns of one of these lists. */
  readonly signs: readonly (readonly ColumnName[])[]
  /**
   * The best first. Of several columns for one value, the first that is filled counts. A name, SKU,
   * category and the like need no entry if their columns have usual names.
   */
  readonly columns: Readonly<Partial<Record<Field, readonly ColumnName[]>>>
  /** Rows whose cell in such a column matches are not for sale. */
  readonly leftOutIf?: Readonly<Record<string, RegExp>>
  readonly variants: VariantRows
  /** Between several option names, or values, in one cell. */
  readonly optionSeparator?: string
  /** Finds the names and values in a cell of `options`. */
  readonly optionPattern?: RegExp
  /** The options of a product that has no variants. */
  readonly noOption?: RegExp
  /** It has prices and stock for each location, and the seller must choose where they differ. */
  readonly hasLocations?: true
  /** `counted` names who counts the stock, so an empty cell means nobody. */
  readonly namesItsTracker?: true
  /** Where the pictures are that it names without an address. */
  readonly pictureBase?: string
  /** Its prices may be in cents, if none has decimals. */
  readonly mayHaveCents?: true
  /** It has no prices, and counts the variants of another export in each location. */
  readonly isInventory?: true
  /** Conditions that it writes as numbers. */
  readonly conditionCodes?: { readonly new: RegExp; readonly used: RegExp }
  /**
   * What it does to text.
   * - `entities`: `&amp;`, also outside of descriptions
   * - `apostrophe`: one in front of what a spreadsheet would take for a formula or a number
   * - `backslash`: `\n` for a line break, and `\,` for a comma
   * - `underscores`: `_` for a blank in a keyword
   * - `facets`: `brand:` in front of a keyword
   * - `swatches`: `#ffffff:` in front of a colour
   */
  readonly escapes?: readonly Escape[]
}

type Escape = 'entities' | 'apostrophe' | 'backslash' | 'underscores' | 'facets' | 'swatches'

export const yes = /^(1|true|yes|y|x|on|ja|oui|s[iíì]|sim|wahr|vrai|verdadei?ro|vero|waar)$/i
export const no = /^(0|false|no|n|off|nein|non|nee|n[aã]o|falsch|faux|falso|onwaar)$/i
