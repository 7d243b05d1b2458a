/**
 * What has been typed into the address form. It outlasts the session and a reload, because a phone
 * may drop the page while its owner looks a street up. It ends with the tab, or with a logout.
 */
import type { Address } from '../../../common/orders/address.ts'
import { session } from '../buyer.ts'

export type Draft = { readonly [Name in keyof Address | 'contact']?: string | undefined }

type Kept = { readonly buyerId: number | undefined; readonly draft: Draft | undefined }

const key = 'agora address'

let kept = read()

function read(): Kept | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

export const keptDraft = (): Draft | undefined =>
  kept?.buyerId === session.holder.peek()?.id ? kept?.draft : undefined

export function keepDraft(draft: Draft | undefined): void {
  kept = { buyerId: session.holder.peek()?.id, draft }
  try {
    sessionStorage.setItem(key, JSON.stringify(kept))
  } catch {
    // Without storage, it lasts until a reload.
  }
}

let wasLoggedIn = false
session.holder.subscribe((holder) => {
  if (wasLoggedIn && holder === undefined && !session.hasExpired.peek()) keepDraft(undefined)
  wasLoggedIn = holder !== undefined
})
