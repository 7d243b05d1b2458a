/** What all pages of the shop share: the client, the session and the cart. */
import { signal } from '@preact/signals'
import { type CartBody, createBuyerClient } from '../../buyer/api.ts'
import { Cancelled } from '../kit/loading.tsx'
import { clientOptions } from '../kit/market.ts'
import { Session } from '../kit/session.ts'
import { hasCode, isUndecided } from '../kit/words.ts'
import { cutOffServer, paused, watchCall, watchForPause } from './pause.ts'

export const buyer = createBuyerClient({ ...clientOptions, onCall: watchCall })
export const session = new Session('buyer', buyer, watchForPause)

/** As it was last seen. */
export const cart = signal<CartBody | undefined>(undefined)

export const unitsInCart = (): number =>
  cart.value?.lines.reduce((sum, { quantity }) => sum + quantity, 0) ?? 0

/** Calls about the cart take turns, so that an older answer never replaces a newer one. */
let latest: Promise<unknown> = Promise.resolve()

/** Shows the cart that a call answers with. Throws Cancelled once another session has begun. */
type Show = (call: () => Promise<CartBody>) => Promise<CartBody>

function inTurn(work: (show: Show) => Promise<CartBody>): Promise<CartBody> {
  const { token } = buyer
  const show: Show = async (call) => {
    if (buyer.token !== undefined && buyer.token !== token) throw new Cancelled()
    const now = await call()
    if (token === buyer.token) cart.value = now
    return now
  }
  const answer = latest.then(() => work(show))
  latest = answer.catch(() => undefined)
  return answer
}

/** The cart, with what other devices have changed. If it cannot be merged, it is shown as it is. */
async function refreshed(show: Show): Promise<CartBody> {
  const now = await buyer.cart()
  const isSettled = now.saved || now.purchaseId !== null
  return await show(async () => (isSettled ? now : buyer.mergeCart().catch(() => now)))
}

export const loadCart = (): Promise<CartBody> => session.call(() => inTurn(refreshed))

/** A cart ends with its session, after a few idle minutes. So each change is saved, too. */
export function changeCart(change: () => Promise<CartBody>): Promise<CartBody> {
  return session.require(() =>
    inTurn(async (show) => {
      // Also if it seems saved: a session from before an upgrade must first learn what is its own.
      const before = await show(() =>
        buyer
          .mergeCart()
          .catch((error) => (isUndecided(error) ? Promise.reject(error) : buyer.cart())),
      )
      const changed = await show(change).catch((error: unknown) => {
        // The change may have taken effect, or the cart is not what it seemed.
        refreshCart()
        throw error
      })
      // A merge that has failed is made up for when the cart is next shown or changed.
      const merged = await show(() => buyer.mergeCart()).catch((error: unknown) =>
        hasCode(error, 'ROUTE_NOT_FOUND') ? changed : undefined,
      )
      // During an upgrade nothing is merged. Replacing a saved cart that was this one loses nothing.
      if (merged?.saved === false && before.saved) {
        await show(() => buyer.saveCart()).catch(() => undefined)
      }
      return changed
    }),
  )
}

/** Nothing is merged for this, because a saved cart has no delivery. */
export function changeDelivery(change: () => Promise<CartBody>): Promise<CartBody> {
  return session.require(() =>
    inTurn((show) =>
      show(change).catch((error: unknown) => {
        refreshCart()
        throw error
      }),
    ),
  )
}

/** Only for the number in the header. Pages that show the cart report their own problems. */
function refreshCart(): void {
  if (session.holder.peek() !== undefined) loadCart().catch(() => undefined)
}

session.holder.subscribe(() => {
  cart.value = undefined
  refreshCart()
})
// Its items may have been out of reach.
let wasPaused = false
paused.subscribe((now) => {
  if (wasPaused && now === undefined) refreshCart()
  wasPaused = now !== undefined
})
// It would go on giving older answers. It refuses a current read, and the client then leaves it.
cutOffServer.subscribe((server) => {
  if (server !== undefined) buyer.search({ limit: 1 }).catch(() => undefined)
})
// It may have changed in another window.
addEventListener('focus', refreshCart)
document.addEventListener('visibilitychange', () => document.hidden || refreshCart())
