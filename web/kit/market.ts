/** The marketplace as the shop and the desk know it: its servers, and how to write its values. */
import { signal } from '@preact/signals'
import { formatMoney, type Money, parseAmount } from '../../common/money.ts'
import type { ClientOptions } from '../../shop/http-client.ts'
import type { SiteSettings } from '../../shop/site/settings.ts'
import { readSettings } from './settings.ts'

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

const currency = new Intl.NumberFormat(undefined, {
  style: 'currency',
  currency: settings.currency,
})

/** As it is typed: `19.99`. */
export function amountText(amount: number): string {
  return formatMoney({ amount, currency: settings.currency }).split(' ')[0] ?? ''
}

export function moneyText({ amount }: Pick<Money, 'amount'>): string {
  return currency.format(amountText(amount) as `${number}`)
}

/** Undefined unless it is a price. */
export function moneyFrom(text: string): Money | undefined {
  const amount = parseAmount(text.trim(), settings.currency)
  return amount ? { amount, currency: settings.currency } : undefined
}

export const priceHint = `Write the price like ${amountText(1999)}.`

export const categories = Object.keys(settings.categoryNames).map(Number)

export const categoryName = (category: number): string =>
  settings.categoryNames[category] ?? `Category ${category}`

const dateAndTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })

export const timeText = (iso: string): string => dateAndTime.format(new Date(iso))
