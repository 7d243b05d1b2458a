/** What all pages of the shop share: the client, the session and the cart. */
import { signal } from '@preact/signals'
import { type CartBody, type CartLineBody, createBuyerClient } from '../../buyer/api.ts'
import type { BuyerOperations } from '../../buyer/operations/all.ts'
import { callsOf } from '../../roles/api/account-client.ts'
import { toast } from '../kit/frame.tsx'
import { Cancelled } from '../kit/loading.tsx'
import { clientOptions } from '../kit/market.ts'
import { Session } from '../kit/session.ts'
import { isUndecided } from '../kit/words.ts'
import { currentGuestLines, dropGuestLines, guestLines } from './cart/guest-cart.ts'
import { dismiss, type Joined, type Joiner, join, take } from './cart/joining.ts'
import { sharedValue } from './cart/shared-value.ts'
import { cutOffServer, paused, watchCall, watchForPause } from './pause.ts'

export const buyer = createBuyerClient({ ...clientOptions, onCall: watchCall })
/** Calls any operation by its route. */
export const { call } = callsOf<BuyerOperations>(buyer)
export const session = new Session('buyer', buyer, watchForPause)

/** As it was last seen. */
export const cart = signal<CartBody | undefined>(undefined)

/** The buyer's, or without a login the guest's. */
export const linesInCart = (): readonly Pick<CartLineBody, 'itemId' | 'quantity'>[] =>
  session.holder.value === undefined ? guestLines.value : (cart.value?.lines ?? [])

export const unitsInCart = (): number =>
  linesInCart().reduce((sum, { quantity }) => sum + quantity, 0)

/** What has not joined the buyer's cart, of all that was added before the login. */
export const notJoined = signal<Joined | undefined>(undefined)

const update = sharedValue('joining carts')

async function joinGuestCart(): Promise<void> {
  const holder = session.holder.peek()
  if (holder === undefined) return
  // Each client keeps its token, whoever logs in meanwhile.
  const sessionOf = (token: string) =>
    createBuyerClient({ ...clientOptions, onCall: watchCall, token })
  const joiner: Joiner = { buyerId: holder.id, token: holder.token, update, sessionOf }
  const lines = currentGuestLines()
  if (lines.length > 0) await take(joiner, lines).then(() => dropGuestLines(lines))
  const joined = await join(joiner)
  if (holder.token !== buyer.token) return
  notJoined.value = joined
  const isShown = ['/cart', '/checkout'].includes(location.pathname)
  if (lines.length > 0 && joined.notes.length > 0 && !isShown) {
    toast('Not everything could be added to your cart. Open your cart to see why.', 'warning')
  }
}

export async function dismissNotes(): Promise<void> {
  const buyerId = session.holder.peek()?.id
  if (buyerId !== undefined) await dismiss({ buyerId, update })
  notJoined.value &&= { ...notJoined.value, notes: [] }
}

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
  await joinGuestCart()
  const now = await buyer.cart()
  const needsNoMerge = now.saved || now.purchaseId !== null
  return await show(async () => (needsNoMerge ? now : buyer.mergeCart().catch(() => now)))
}

export const loadCart = (): Promise<CartBody> => session.call(() => inTurn(refreshed))

/** A cart ends with its session, after a few idle minutes. So each change is saved, too. */
export function changeCart(change: () => Promise<CartBody>): Promise<CartBody> {
  return session.require(() =>
    inTurn(async (show) => {
      // Also if it seems saved: a cart that an old release has stored has no base to merge from.
      await show(() =>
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
      await show(() => buyer.mergeCart()).catch(() => undefined)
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
  notJoined.value = undefined
  refreshCart()
})
// Another tab had not heard of the login yet.
guestLines.subscribe((lines) => lines.length > 0 && cart.peek() !== undefined && refreshCart())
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
