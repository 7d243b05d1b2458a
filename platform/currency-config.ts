/**
 * The currency of all prices, and its decimals. They must be the same for all processes.
 *
 * Where a currency can have other decimals than the standard ones, the data directory remembers
 * them. A variable would not do: in a rolling upgrade, the older supervisor starts the processes.
 */
import { join } from 'node:path'
import { jsonIn } from '../common/json.ts'
import { type Currency, isCurrency, possibleDecimals, standardDecimals } from '../common/money.ts'
import { writeFileAtomically } from './atomic-file.ts'
import type { ConfigReader } from './config-reader.ts'
import { readOrEmpty } from './missing-files.ts'

export type CurrencyConfig = Currency & {
  /** The operator has said the decimals. Only then may they settle what older prices mean. */
  readonly areDecimalsChosen: boolean
}

export const currencyFileName = 'currency.json'

export function currencyConfig(read: ConfigReader): CurrencyConfig {
  const currency = read.optional('CURRENCY') ?? 'USD'
  if (!isCurrency(currency)) read.refuse('CURRENCY', 'a currency code such as USD')
  const standard = standardDecimals(currency)
  const given = read.optional('CURRENCY_DECIMALS')
  if (given === undefined) {
    const remembered = rememberedCurrency(read.optional('DATA_DIR') ?? '.agora', currency)
    return remembered ?? { currency, currencyDecimals: standard, areDecimalsChosen: false }
  }
  const possible = possibleDecimals(currency)
  const chosen = possible.find((decimals) => String(decimals) === given)
  if (chosen === undefined) {
    read.refuse('CURRENCY_DECIMALS', `${possible.join(' or ')} for ${currency}`)
  }
  return { currency, currencyDecimals: chosen ?? standard, areDecimalsChosen: true }
}

/** Undefined: the directory remembers nothing about this currency. */
export function rememberedCurrency(dataDir: string, currency: string): CurrencyConfig | undefined {
  const possible = possibleDecimals(currency)
  if (possible.length === 1) return undefined
  const stored: Partial<CurrencyConfig> = Object(
    jsonIn(readOrEmpty(join(dataDir, currencyFileName))),
  )
  const currencyDecimals = possible.find((decimals) => decimals === stored.currencyDecimals)
  if (stored.currency !== currency || currencyDecimals === undefined) return undefined
  return { currency, currencyDecimals, areDecimalsChosen: stored.areDecimalsChosen === true }
}

export function rememberCurrency(dataDir: string, config: CurrencyConfig): void {
  const { currency, currencyDecimals, areDecimalsChosen } = config
  if (possibleDecimals(currency).length === 1) return
  const text = JSON.stringify({ currency, currencyDecimals, areDecimalsChosen })
  writeFileAtomically(join(dataDir, currencyFileName), `${text}\n`)
}
