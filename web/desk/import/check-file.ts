/** Reads a catalogue file with the reader of the command line. */
import { itemLimits } from '../../../common/listings.ts'
import {
  type Catalogue,
  MissingColumns,
  type ReadOptions,
} from '../../../seller/import/read/catalogue.ts'
import { settings } from '../../kit/market.ts'
import { loadFormats } from '../later.tsx'

/** What the seller can say about how a file is read. */
type Reading = Pick<ReadOptions, 'map' | 'sheets' | 'decimalMark'>

/** The seller has to say which column is which. */
export type Unread = Pick<MissingColumns, 'missing' | 'columns'>

export type CheckedFile = Catalogue | Unread

/** Rejects if nothing of the file can be read. */
export async function checkFile(file: File, reading: Reading): Promise<CheckedFile> {
  const { currency, currencyDecimals, categoryNames, itemLimits: limits = itemLimits } = settings
  const { readCatalogue } = await loadFormats()
  try {
    return await readCatalogue(file, {
      ...reading,
      currency,
      currencyDecimals,
      categoryNames,
      limits,
    })
  } catch (error) {
    if (!(error instanceof MissingColumns) || error.columns.length === 0) throw error
    return { missing: error.missing, columns: error.columns }
  }
}
