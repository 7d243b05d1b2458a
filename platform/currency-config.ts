/**
 * The currency of all prices, and its decimals. They must be the same for all processes.
 *
 * Where a currency can have other decimals than the standard ones, the data directory remembers
 * them. A variable would not do: in a rolling upgrade, the older supervisor starts the processes.
 */
import { join } from 'node:path'
import { jsonIn } from '../common/json.ts'
import {
  type Currency,
  formatMoney,
  impliedDecimals,
  isCurrency,
  possibleDecimals,
  standardDecimals,
} from '../common/money.ts'
import { escapeHidden } from '../common/unicode.ts'
import { writeFileAtomically } from './atomic-file.ts'
import type { ConfigReader } from './config-reader.ts'
import { readOrEmpty } from './missing-files.ts'

export type CurrencyConfig = Currency & {
  /** The operator has said the decimals. Only then may they settle what older prices mean. */
  readonly areDecimalsChosen: boolean
}

const currencyFileName = 'currency.json'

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

/** What some data says about its prices. That of 0.2.0 says no decimals. */
type Stored = {
  readonly currency?: string | undefined
  readonly currencyDecimals?: number | undefined
}

/** An item of that data, with its price in minor units. */
export type ExamplePrice = { readonly name: string; readonly amount: number }

/** Whether the prices of this data can mean two things, and nobody has said which. */
export function isInDoubt(stored: Stored, config: CurrencyConfig): boolean {
  const known = stored.currencyDecimals ?? impliedDecimals(config.currency)
  return known === undefined && !config.areDecimalsChosen
}

/** Undefined: the configured decimals give the prices of `data` their meaning. */
export function decimalsProblem(
  data: string,
  stored: Stored,
  config: CurrencyConfig,
  example?: ExamplePrice,
): string | undefined {
  if (!isInDoubt(stored, config)) return otherDecimals(data, stored, config)
  const { currency } = config
  const amount = example?.amount ?? 270_000
  const what = example ? JSON.stringify(escapeHidden(example.name)) : `an item stored as ${amount}`
  const choices = possibleDecimals(currency).map((decimals) => {
    const price = formatMoney({ amount, currency }, decimals)
    return `  CURRENCY_DECIMALS=${decimals}  if ${what} costs ${price}`
  })
  return `${data} has prices in ${currency} from an older Agora, which has not stored their decimals.
They depended on the version of Node.js or the browser. Say with CURRENCY_DECIMALS what they are:
${choices.join('\n')}
Set that variable on all machines, and try again. Agora then stores it, and changes no amount.`
}

/** What is unknown does not differ. */
export function otherDecimals(data: string, stored: Stored, now: Stored): string | undefined {
  const [before, here] = [stored.currencyDecimals, now.currencyDecimals]
  const isKnown = before !== undefined && here !== undefined
  if (!isKnown || before === here || stored.currency !== now.currency) return undefined
  return (
    `${data} has prices in ${stored.currency} with ${before} decimals, and ${here} would change ` +
    `them all. Set CURRENCY_DECIMALS=${before} on all machines.`
  )
}
