/** How a platform's export is described. To add one, write a `Layout` and list it in platforms.ts. */
import type { Field } from '../catalogue.ts'

/** How the rows of one listing are found. */
export type VariantRows =
  /** They have the same handle. Later rows may leave out what the first one says. */
  | 'same handle'
  /** The same. Without a handle, rows with options belong together if they have the same name. */
  | 'same handle or name'
  /** A row without a name is a variant of the one above. */
  | 'rows below'
  /** A row that lists all values of the options is followed by one row for each variant. */
  | 'below their parent'
  /** A variant's `parent` is the SKU or the `row id` of another row. */
  | 'name their parent'
  /** A row's `variants` lists SKUs of other rows, with their options. */
  | 'named by their parent'
  /** One row lists the values of each option. Every combination is a variant. */
  | 'in one row'

/**
 * Names of columns match without regard to case, blanks, punctuation and a currency. `#` stands for
 * a number, and `*` at the end for any text with a currency in it.
 */
export type Layout = {
  readonly name: string
  /** A header has this layout if it has all columns of one of these lists. */
  readonly signs: readonly (readonly string[])[]
  /** The best first. Of several columns for one value, the first that is filled counts. */
  readonly columns: Readonly<Partial<Record<Field, readonly string[]>>>
  /** Rows whose cell in such a column matches are not for sale. */
  readonly leftOutIf?: Readonly<Record<string, RegExp>>
  readonly variants: VariantRows
  /** Between several option names, or values, in one cell. */
  readonly optionSeparator?: string
  /** The options of a product that has no variants. */
  readonly noOption?: RegExp
  /** Numbers in its category columns are the platform's own. */
  readonly hasOwnCategoryIds?: true
  /** Noted if no price of the file has decimals. */
  readonly ifPricesAreWhole?: string
  /** Conditions that it writes as numbers. */
  readonly conditionCodes?: { readonly new: RegExp; readonly used: RegExp }
  /**
   * What it does to text.
   * - `entities`: `&amp;`, also outside of descriptions
   * - `apostrophe`: one in front of what a spreadsheet would take for a formula or a number
   * - `backslash`: `\n` for a line break, and `\,` for a comma
   * - `underscores`: `_` for a blank in a keyword
   * - `facets`: `brand:` in front of a keyword
   */
  readonly escapes?: readonly ('entities' | 'apostrophe' | 'backslash' | 'underscores' | 'facets')[]
}

export const yes = /^(1|true|yes|y|x|on|ja|oui|sí|wahr|vrai)$/i
export const no = /^(0|false|no|n|off|nein|non|falsch|faux)$/i
