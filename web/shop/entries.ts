/**
 * What has been typed into the checkout. It outlasts a visit to the cart, the session and a reload,
 * because a phone may drop the page while its owner looks a street up. It ends with the tab, or
 * with a logout.
 */
import type { Card } from '../../common/card.ts'
import type { Address } from '../../common/orders/address.ts'
import { stored } from '../kit/settings.ts'
import { cart, session } from './buyer.ts'

/** The address form. `replaces`: the id of the address that is being edited. */
export type Draft = {
  readonly [Name in keyof Address | 'contact' | 'replaces']?: string | undefined
}

type Entries = {
  readonly draft?: Draft | undefined
  /** The fields of the payment form, by their names. One that was emptied has an empty text. */
  readonly fields?: Readonly<Record<string, string | undefined>>
  /** Only in memory, never in the browser's storage. */
  readonly card?: Card | undefined
  /** The buyer has pressed the button that pays. */
  readonly isSent?: boolean
}

type Kept = Entries & { readonly buyerId?: number | undefined }

const store = stored<Kept>('address', 'sessionStorage')

let kept = store.read() ?? {}

function write(now: Kept): void {
  kept = now
  store.write({ ...now, card: undefined })
}

export const entries = (): Entries => (kept.buyerId === session.holder.peek()?.id ? kept : {})

export function keep(changes: Entries): void {
  write({ ...entries(), ...changes, buyerId: session.holder.peek()?.id })
}

export function keepField(name: string, text: string): void {
  keep({ fields: { ...entries().fields, [name]: text } })
}

let wasLoggedIn = false
session.holder.subscribe((holder) => {
  if (wasLoggedIn && holder === undefined && !session.hasExpired.peek()) write({})
  wasLoggedIn = holder !== undefined
})

// A purchase can fail long after the button was pressed. It empties the cart only if it succeeds.
// The notes then belong to that order. An email address that was removed stays removed.
cart.subscribe((now) => {
  const { isSent, fields } = entries()
  if (!isSent || now?.lines.length !== 0) return
  keep({ fields: { email: fields?.email }, card: undefined, isSent: false })
})
