/** The marketplace as the shop and the desk know it: its servers, and how to write its values. */
import { signal } from '@preact/signals'
import { DEFAULT_CATEGORY } from '../../common/listings.ts'
import { formatAmount, fromHundredths, type Money } from '../../common/money.ts'
import type { ClientOptions } from '../../roles/api/http-client.ts'
import type { SiteSettings } from '../../roles/api/site-settings.ts'
import { readSettings } from './settings.ts'
import { priceText } from './words.ts'

export const settings = readSettings<SiteSettings>()

export const servers = [location.origin, ...settings.otherServers]

export const serverInUse = signal(location.origin)

/** The same client as in the command lines: if a server fails, it repeats the call at another. */
export const clientOptions: ClientOptions = {
  servers,
  beginsWithFirst: true,
  probeIntervalMs: 1_000,
  onServerChange({ to }) {
    serverInUse.value = to
  },
}

/** As it is typed: `19.99`. */
export function amountText(amount: number): string {
  return formatAmount(amount, settings.currencyDecimals)
}

export function moneyText({ amount }: Pick<Money, 'amount'>): string {
  return priceText({ amount, currency: settings.currency }, settings.currencyDecimals)
}

/** A price for an example, which reads like `hundredths` in any currency. */
export const exampleAmount = (hundredths: number): string =>
  amountText(fromHundredths(hundredths, settings.currencyDecimals))

export const priceHint = `Enter the price like ${exampleAmount(1999)}.`

/** Those that have a name. "Other" comes last. */
export const categories = Object.keys(settings.categoryNames)
  .map(Number)
  .sort((a, b) => Number(a === DEFAULT_CATEGORY) - Number(b === DEFAULT_CATEGORY))

export const categoryName = (category: number): string =>
  settings.categoryNames[category] ?? `Category ${category}`

/** For a Select: the categories that have a name, and `own` even if it has none. */
export function categoryOptions(own: number | undefined): (readonly [string, string])[] {
  const numbers = new Set(own === undefined ? categories : [...categories, own])
  return [...numbers].map((number) => [String(number), categoryName(number)])
}
