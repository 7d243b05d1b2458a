/** The decimals of the prices in a backup. Backups up to version 1 do not say them. */
import { impliedDecimals } from '../../common/money.ts'
import {
  type CurrencyConfig,
  decimalsProblem,
  type ExamplePrice,
  isInDoubt,
} from '../../platform/currency-config.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { Header } from '../backup/file.ts'
import { readBackup } from '../backup/read.ts'

/** The header with its decimals. If they are in doubt, the operator says them. Throws UsageError. */
export async function withDecimals(
  header: Header,
  path: string,
  config: CurrencyConfig,
): Promise<Header> {
  // requireFit() refuses another currency.
  if (header.currency !== config.currency || header.currencyDecimals !== undefined) return header
  if (!isInDoubt(header, config)) {
    return {
      ...header,
      currencyDecimals: impliedDecimals(header.currency) ?? config.currencyDecimals,
    }
  }
  const problem = decimalsProblem(path, header, config, await firstPriceIn(path, header))
  throw new UsageError(
    `${problem} The marketplace into which you restore must have been started with the same.`,
  )
}

async function firstPriceIn(path: string, { tables }: Header): Promise<ExamplePrice | undefined> {
  const columns = tables.products?.find(({ name }) => name === 'items')?.columns ?? []
  const placeOf = (column: string): number => columns.findIndex(({ name }) => name === column)
  for await (const line of readBackup(path)) {
    if (!('rows' in line && line.group === 'products' && line.table === 'items')) continue
    // A copy of a partner's item has the partner's price.
    const row = line.rows.find((one) => !one[placeOf('origin')])
    if (row) return { name: String(row[placeOf('name')]), amount: Number(row[placeOf('price')]) }
  }
  return undefined
}
