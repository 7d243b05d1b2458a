/**
 * What has been typed into the checkout. It outlasts a visit to the cart, the session and a reload,
 * because a phone may drop the page while its owner looks a street up. It ends with the tab, or
 * with a logout.
 */
import type { Card } from '../../common/card.ts'
import type { Address } from '../../common/orders/address.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { stored } from '../kit/settings.ts'
import { buyer, cart, session } from './buyer.ts'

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
  /** They were sent with this purchase, which may still fail. */
  readonly purchaseId?: string | undefined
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

/** Notes belong to the order that has got them. An email address that was removed stays removed. */
async function dropIfBought(purchaseId: string): Promise<void> {
  const { state } = await buyer.getPurchase(purchaseId)
  const now = entries()
  if (isOpen(state) || now.purchaseId !== purchaseId) return
  const spent = state === 'completed' && { fields: { email: now.fields?.email }, card: undefined }
  keep({ ...spent, purchaseId: undefined })
}

// The cart is loaded when a purchase ends, and before each checkout.
cart.subscribe((now) => {
  const { purchaseId } = entries()
  if (now && purchaseId) dropIfBought(purchaseId).catch(() => undefined)
})
