/** What `readCatalogue` in read.ts takes and gives. docs/reference/import-formats.md describes the files. */
import { type Details, detailNames } from '../../../common/item-details.ts'
import type { ItemLimits, Option } from '../../../common/listings.ts'
import type { Currency } from '../../../common/money.ts'

export const FILE_BYTES_MAX = 200 * 2 ** 20
/** Of a file, and of the items that come of it. */
export const ROWS_MAX = 500_000

/** A browser's `File` is one. In Node: `{name, size, stream: () => createReadStream(path)}`. */
export type CatalogueFile = {
  readonly name: string
  /** In bytes. Undefined for a pipe. */
  readonly size?: number | undefined
  /** Called once. */
  stream(): ReadableStream<Uint8Array> | AsyncIterable<Uint8Array>
}

/** What a person can map a column to. A column of `option` is named like its option: `Size`. */
export const mappableFields = [
  'name',
  'price',
  'price in cents',
  'quantity',
  'category',
  'keywords',
  'condition',
  'sku',
  ...detailNames,
  'pictures',
  'handle',
  'option',
  'currency',
  'status',
] as const
export type MappableField = (typeof mappableFields)[number]

/** What a column can be taken as. Layouts have more fields than a person can choose. */
export type Field =
  | MappableField
  | 'id'
  | 'exported'
  | 'regular price'
  | 'availability'
  | 'variant pictures'
  | 'option name'
  | 'option value'
  | 'options'
  | 'row id'
  | 'parent'
  | 'variants'
  | 'store view'
  | 'row type'
  | 'variant name'
  | 'surcharge'
  | 'unit'
  | 'counted'
  | 'oversold'
  | 'sold out'
  | 'location'

export type DecimalMark = '.' | ','

export type ReadOptions = Currency & {
  readonly categoryNames: Readonly<Record<number, string>>
  readonly limits: ItemLimits
  /** From a column's name, in any case, to its field. Null: the column is ignored. */
  readonly map?: Readonly<Record<string, MappableField | null>> | undefined
  /** Decides `1.299` and `1,299` where the rest of the column does not. */
  readonly decimalMark?: DecimalMark | undefined
  /** Of a workbook, by name. `all` leaves out those that are hidden or have no items. */
  readonly sheets?: readonly string[] | 'all' | undefined
}

export type Column = {
  /** As the file spells it. A column with values but no name is `column 4`. */
  readonly name: string
  /** Undefined: it is ignored. */
  readonly field: Field | undefined
  /** The start of its first value. Empty if it has none. */
  readonly sample: string
  /** The starts of its first three distinct values. */
  readonly samples: readonly string[]
  /** In a workbook. */
  readonly isHidden?: true
}

/**
 * A value that the file leaves unclear. Nothing may be sold on it. The message says what is unclear
 * and what to do, and is the same for the same cause. It has no full stop at its end.
 */
export type Doubt = {
  readonly field: 'price' | 'quantity'
  readonly message: string
  /** The seller can end the doubt by confirming this question, once for the whole file. */
  readonly confirms?: PriceQuestion
}

/**
 * - `jump`: a price is far from the one that the item has
 * - `one price`: the file has one price for all variants of a listing
 */
export const priceQuestions = ['jump', 'one price'] as const
export type PriceQuestion = (typeof priceQuestions)[number]

/** A `map` from one of `columns` to `field` answers it. Its doubts have the same message. */
export type Question = {
  readonly field: Doubt['field'] | 'option' | 'status'
  readonly message: string
  readonly columns: readonly string[]
  /** To ignore all of these answers it, too. */
  readonly ignorable: readonly string[]
}

/** A field that the file does not give is undefined. In Agora's own layout, '' and [] mean none. */
export type CatalogueItem = {
  readonly line: number
  /** Of the cells of its sheet. Neither the file's format nor an answer changes it. */
  readonly fingerprint: string
  /** Of the listing, without the options. */
  readonly name: string
  readonly options: readonly Option[]
  /** All variants of a listing have the same. It stays the same in the shop's next export. */
  readonly handle?: string | undefined
  readonly sku?: string | undefined
  /** In place of `sku`, if an earlier line has the same. A spreadsheet may have made them equal. */
  readonly repeatedSku?: string | undefined
  /** Agora's item id. Only in Agora's own layout, like `exported`. */
  readonly id?: string | undefined
  /** Opaque text that an export has written. */
  readonly exported?: string | undefined
  /** Only in Agora's own layout. The drafts of other platforms are left out. */
  readonly isDraft?: boolean | undefined
  readonly category?: number | undefined
  /** What the file calls its category, if the marketplace has none of that name. */
  readonly ownCategory?: string | undefined
  readonly keywords?: readonly string[] | undefined
  readonly condition?: 'new' | 'used' | undefined
  /** In minor units of the marketplace's currency. */
  readonly price: number
  readonly quantity?: number | undefined
  /** The file says that it does not count this stock, so a quantity of 0 is no count. */
  readonly isUncounted?: true | undefined
  readonly details: Details
  /** Paths or addresses. */
  readonly pictures?: readonly string[] | undefined
  /** Never empty. A field in doubt holds the best reading. */
  readonly doubts?: readonly Doubt[] | undefined
}

/** A row of a list without names. It has an SKU, a barcode, an id, or a handle with its options. */
export type Update = Pick<
  CatalogueItem,
  'line' | 'fingerprint' | 'sku' | 'id' | 'handle' | 'quantity' | 'doubts'
> & {
  readonly options?: readonly Option[] | undefined
  readonly barcode?: string | undefined
  /** It only helps to find the item. */
  readonly name?: string | undefined
  readonly price?: number | undefined
}

/** A row that is refused. The message follows `line 3: `. */
export type Problem = { readonly line: number; readonly message: string }

/** Notes with the same cause have the same `message`, so a summary can group by it. */
export type Note = {
  /**
   * - `decide`: no value is in doubt, but the seller must look at it, such as a hidden row
   * - `file`: how the file was read, such as its encoding or sheet
   * - `ignored column`: it has values, but no field
   * - `default`: the file gives no usable value for `field`, so a new item gets the default
   * - `changed`: a value was shortened, dropped, rounded or chosen among several
   * - `left out`: the row is no item for sale, such as a draft or a total
   */
  readonly kind: 'decide' | 'file' | 'ignored column' | 'default' | 'changed' | 'left out'
  /** Such as `no quantity`. It has no line, no value of a row, and no full stop. */
  readonly message: string
  readonly field?: Field | undefined
  /** Undefined: it concerns the whole file. */
  readonly line?: number | undefined
  /** The start of the text concerned: the column's name, the keyword, the name of a draft. */
  readonly value?: string | undefined
}

export type Catalogue = {
  /** `Shopify`, `Agora`, or `table` for a file of no known platform. */
  readonly layout: string
  readonly columns: readonly Column[]
  /** The variants of a listing follow each other. */
  readonly items: readonly CatalogueItem[]
  /** Only of a list without names. Then there are no `items`. */
  readonly updates: readonly Update[]
  readonly questions: readonly Question[]
  readonly problems: readonly Problem[]
  readonly notes: readonly Note[]
}

/** Nothing of the file can be read. The message says why, and what to do. */
export class UnreadableFile extends Error {
  override readonly name: string = 'UnreadableFile'
}

/** The seller has to say which sheets of a workbook are meant. */
export class SeveralSheets extends UnreadableFile {
  override readonly name = 'SeveralSheets'
  readonly sheets: readonly string[]

  constructor(message: string, sheets: readonly string[]) {
    super(message)
    this.sheets = sheets
  }
}

/** No row names the needed columns. A `map` may help. */
export class MissingColumns extends UnreadableFile {
  override readonly name = 'MissingColumns'
  /** The fields to ask for. A file with SKUs or barcodes needs no names to update items. */
  readonly missing: readonly MappableField[]
  /** Of the row that looks most like a header. Their names are those of `Catalogue.columns`. */
  readonly columns: readonly Column[]

  constructor(message: string, missing: readonly MappableField[], columns: readonly Column[]) {
    super(message)
    this.missing = missing
    this.columns = columns
  }
}
