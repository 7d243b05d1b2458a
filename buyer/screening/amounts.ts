/**
 * The functions with which a rule names an amount in any currency: `amount("19.99")` as people
 * write a price, and `dollars(10)` for about as much as ten US dollars.
 */
import { type Currency, formatAmount, parseAmount } from '../../common/money.ts'

/**
 * Roughly what a dollar costs, in steps of about three. It tells a small purchase from a large one,
 * and is no exchange rate. All other currencies count like the dollar.
 */
const codesByUnits = {
  0.3: 'BHD KWD OMR',
  3: 'AED AWG BBD BRL BYN BZD FJD GEL ILS LYD MYR PEN PGK PLN QAR RON SAR TMT TND TOP WST XCD XCG',
  10: 'BOB BWP CNY DKK ERN GHS GTQ HKD MAD MDL MOP MVR NOK SBD SCR SEK SVC TJS TTD',
  30: 'CUP CZK EGP HNL LSL MRU MUR MXN NAD NIO SLE SRD SZL THB TRY TWD UAH UYU ZAR ZMW ZWG',
  100: 'AFN ALL BDT BTN CVE DOP DZD ETB GMD HTG INR ISK JMD JPY KES KGS MKD MZN NPR PHP RSD RUB SYP VUV XPF',
  300: 'AMD CRC DJF GYD HUF KMF KZT LKR LRD PKR VED VES YER',
  1000: 'AOA ARS CLP IQD KPW KRW MWK NGN RWF SDG SOS XAF XOF',
  3000: 'BIF CDF COP KHR MGA MMK MNT SSP TZS UGX',
  10000: 'GNF IDR PYG UZS',
  30000: 'LAK VND',
  100000: 'LBP',
  1000000: 'IRR',
}

const unitsPerDollar: ReadonlyMap<string, number> = new Map(
  Object.entries(codesByUnits).flatMap(([units, codes]) =>
    codes.split(' ').map((code) => [code, Number(units)] as const),
  ),
)

/** In minor units. Throws if `count` is negative or absurd. */
export function dollars(count: number, { currency, currencyDecimals }: Currency): bigint {
  if (!(count >= 0 && count <= 1e9)) throw new Error('dollars takes a number from 0 to a billion')
  const units = unitsPerDollar.get(currency) ?? 1
  return BigInt(Math.round(count * units * 10 ** currencyDecimals))
}

/** In minor units. Throws unless `text` is a price in this currency. */
export function amount(text: string, { currency, currencyDecimals }: Currency): bigint {
  const minor = parseAmount(text, currencyDecimals)
  if (minor !== undefined) return BigInt(minor)
  throw new Error(`an amount in ${currency} looks like "${formatAmount(1250, currencyDecimals)}"`)
}
