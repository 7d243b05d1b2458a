/** Finds currencies in cells and in names of columns, and tells whether one is the marketplace's. */
import { isIsoCurrency } from '../../../../common/money.ts'

/** Files still have them. Their prices must not pass as ours. */
const withdrawn = ['ANG', 'BGN', 'CUC', 'HRK', 'SLL', 'ZWL']
const isKnownCode = (code: string): boolean => isIsoCurrency(code) || withdrawn.includes(code)

/** Signs and words, with what they may stand for. */
const spellings: Readonly<Record<string, readonly string[]>> = {
  '€': ['EUR'],
  euro: ['EUR'],
  euros: ['EUR'],
  '£': ['GBP'],
  '¥': ['JPY', 'CNY'],
  円: ['JPY'],
  yen: ['JPY'],
  元: ['CNY'],
  rmb: ['CNY'],
  '₹': ['INR'],
  rs: ['INR', 'PKR', 'LKR', 'NPR'],
  us$: ['USD'],
  $us: ['USD'],
  c$: ['CAD'],
  ca$: ['CAD'],
  a$: ['AUD'],
  au$: ['AUD'],
  nz$: ['NZD'],
  hk$: ['HKD'],
  s$: ['SGD'],
  mx$: ['MXN'],
  r$: ['BRL'],
  kr: ['SEK', 'NOK', 'DKK', 'ISK'],
  zł: ['PLN'],
  kč: ['CZK'],
  ft: ['HUF'],
  rp: ['IDR'],
  fr: ['CHF'],
  sfr: ['CHF'],
}

const tidy = (mark: string): string => mark.normalize('NFKC').replace(/[\s.]/g, '').toLowerCase()
const meaningsOf = (mark: string): readonly string[] | undefined =>
  Object.hasOwn(spellings, tidy(mark)) ? spellings[tidy(mark)] : undefined

/** Whether this text beside a number is a currency at all. */
export function isCurrencyMark(mark: string): boolean {
  if (isKnownCode(mark.toUpperCase()) || meaningsOf(mark) !== undefined) return true
  return /^([a-z]{0,3}\p{Sc}|\p{Sc}[a-z]{3})$/u.test(tidy(mark))
}

const signs = new Map<string, string>()

/** `$` is ours wherever people write our currency with it. */
function signOf(currency: string): string {
  const ask = () =>
    new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay: 'narrowSymbol' })
      .formatToParts(1)
      .find(({ type }) => type === 'currency')?.value
  const sign = signs.get(currency) ?? tidy(ask() ?? currency)
  signs.set(currency, sign)
  return sign
}

export function isOurs(mark: string, currency: string): boolean {
  if (mark === currency || meaningsOf(mark)?.includes(currency)) return true
  const [code, sign] = [currency.toLowerCase(), signOf(currency)]
  return [code, sign, code + sign, sign + code].includes(tidy(mark))
}

/** For messages: `EUR` for `€`, but `$` for `$`. */
export function currencyName(mark: string): string {
  const meanings = meaningsOf(mark)
  return meanings?.length === 1 ? (meanings[0] ?? mark) : mark.toUpperCase()
}

/** `Price (EUR)`, `price_eur`, `Price in €`. */
export function currencyInHeader(name: string): { currency: string | undefined; rest: string } {
  const words = [...name.matchAll(/(?:\bin )?((?:\b[A-Z]{1,2})?\p{Sc}|\p{L}+)/gu)]
  // The last one: in `Price ALL [USD]`, a region has the name of a currency.
  const found = words.findLast(({ 1: word = '', index }) => {
    if (/\p{Sc}|^euros?$/iu.test(word)) return true
    // In small letters, `all`, `top` and `try` are words.
    const isCode = /^[A-Z]{3}$/.test(word) || /^(?!all|top|try|cup|pen)[a-z]{3}$/i.test(word)
    return index > 0 && isCode && isKnownCode(word.toUpperCase())
  })
  if (found === undefined) return { currency: undefined, rest: name }
  const rest = name.slice(0, found.index) + name.slice(found.index + found[0].length)
  return { currency: found[1], rest }
}

/** `All prices in €`, `Currency: EUR`. */
export function currencyInRemark(text: string): string | undefined {
  const mark = /(?:\bin |[:=(] ?)([A-Z]{3}\b|\p{Sc}(?!\s?\d)|[Ee]uros?\b)/u.exec(text)?.[1]
  return mark !== undefined && isCurrencyMark(mark) ? mark : undefined
}
