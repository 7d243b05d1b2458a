/** What all pages of the shop share: the client, the session, the cart, and items seen before. */
import { signal } from '@preact/signals'
import { type CartBody, createBuyerClient } from '../../buyer/api.ts'
import { LruMap } from '../../common/lru-map.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import { useLoad } from '../kit/loading.tsx'
import { clientOptions } from '../kit/market.ts'
import { Session } from '../kit/session.ts'

export const buyer = createBuyerClient(clientOptions)
export const session = new Session('buyer', buyer)

/** As it was last seen. */
export const cart = signal<CartBody | undefined>(undefined)

export const unitsInCart = (): number =>
  cart.value?.lines.reduce((sum, { quantity }) => sum + quantity, 0) ?? 0

/** Calls about the cart take turns, so that an older answer never replaces a newer one. */
let latest: Promise<unknown> = Promise.resolve()

function inTurn(call: () => Promise<CartBody>): Promise<CartBody> {
  const answer = latest.then(async () => {
    const { token } = buyer
    const now = await call()
    if (token === buyer.token) cart.value = now
    return now
  })
  latest = answer.catch(() => undefined)
  return answer
}

export const loadCart = (): Promise<CartBody> => session.call(() => inTurn(() => buyer.cart()))

/** A cart ends with its session, after a few idle minutes. So each change is saved, too. */
export function changeCart(change: () => Promise<CartBody>): Promise<CartBody> {
  return session.require(async () => {
    try {
      return await inTurn(change)
    } finally {
      // Also after an error: the change may have taken effect, or the cart is not what it seemed.
      inTurn(() => buyer.saveCart().catch(() => buyer.cart())).catch(() => undefined)
    }
  })
}

/** Only for the number in the header. Pages that show the cart report their own problems. */
function refreshCart(): void {
  if (session.holder.peek() !== undefined) loadCart().catch(() => undefined)
}

session.holder.subscribe(() => {
  cart.value = undefined
  refreshCart()
})
// It may have changed in another window.
addEventListener('focus', refreshCart)
document.addEventListener('visibilitychange', () => document.hidden || refreshCart())

const seenItems = new LruMap<string, ItemBody>(500)

export function rememberItem(item: ItemBody): ItemBody {
  seenItems.set(item.id, item)
  return item
}

/** For the picture and the name of a line. Its price and units may be old. */
export function useSeenItem(id: string): ItemBody | undefined {
  const load = async () =>
    seenItems.get(id) ?? rememberItem(await session.browse(() => buyer.getItem(id)))
  return useLoad(id, load).value ?? seenItems.get(id)
}
