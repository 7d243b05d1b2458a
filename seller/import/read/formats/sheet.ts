/** What all formats have in common: rows of text. */

export type SheetRow = {
  /** Where it begins in a text file, or its number in a workbook. */
  readonly line: number
  readonly cells: readonly string[]
  /** In a workbook: the cells that hold numbers, spelt so that they have only one reading. */
  readonly numbers?: ReadonlyMap<number, string> | undefined
  /** In a workbook: hidden by hand, by a filter, or in a closed group. */
  readonly isHidden?: boolean | undefined
}

export type Sheet = {
  /** Undefined for a text file. */
  readonly name?: string
  /** Undefined for a workbook. */
  readonly delimiter?: string
  readonly isHidden?: boolean | undefined
  readonly isColumnHidden?: (place: number) => boolean
  /** Some at a time, without the empty ones. */
  readonly rows: AsyncIterable<readonly SheetRow[]> | Iterable<readonly SheetRow[]>
}
