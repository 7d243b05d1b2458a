/**
 * Buying with progress messages. If a purchase takes longer than a second, for example because the
 * payment service is down, the buyer is told its id and what it waits for.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { isOpen } from '../../common/purchase-states.ts'
import { isPaused, mayTakeEffect } from '../../roles/api/api-problem.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { ifInDoubt } from '../../roles/cli/failures.ts'
import { say, shownTime } from '../../roles/cli/output.ts'
import type { BuyerClient, PurchaseBody, SeenCart } from '../api.ts'
import type { ForSellers, GivenCard } from '../api/purchases.ts'

const FIRST_LOOK_MS = 1_000
const POLL_MS = 1_000

type Order = {
  readonly seen: SeenCart
  /** Undefined: the buyer gets a link, and pays there. */
  readonly card: GivenCard
  readonly inAdditionTo: readonly string[] | undefined
  readonly forSellers?: ForSellers
}

/** Throws what `buy` throws. */
export async function buyWithProgress(
  context: CliContext<BuyerClient>,
  { seen, card, inAdditionTo, forSellers }: Order,
): Promise<PurchaseBody> {
  // The cart may change, so the prompt has to count its units again.
  context.unitsInCart = undefined
  const finished = new AbortController()
  let said: string | undefined
  const tell = (purchase: PurchaseBody): void => {
    const summary = `Purchase ${purchase.id} is ${purchase.state}: ${waitingFor(purchase)}`
    // `buy` reports the outcome, a moment later.
    if (finished.signal.aborted || !isOpen(purchase.state) || summary === said) return
    if (said === undefined) announce(context, purchase.id)
    said = summary
    context.waitingFor = summary
    say(`${summary} …`)
    if (purchase.payment) sayWhereToPay(context, purchase.id, purchase.payment.url)
  }
  void watchPurchase(context.client, tell, finished.signal)
  try {
    return await context.client.buy(seen, card, {
      onQueued: tell,
      onUnpaid: tell,
      inAdditionTo,
      ...forSellers,
    })
  } catch (error) {
    if (isPaused(error) && !mayTakeEffect(error)) throw error
    throw ifInDoubt(error, `It may have been bought. Check first: ${asTyped(context, 'purchases')}`)
  } finally {
    finished.abort()
    context.waitingFor = undefined
  }
}

/** Looks at the purchase of the cart once a second, until `finished` is aborted. */
async function watchPurchase(
  client: BuyerClient,
  tell: (purchase: PurchaseBody) => void,
  finished: AbortSignal,
): Promise<void> {
  let purchaseId: string | undefined
  try {
    await sleep(FIRST_LOOK_MS, undefined, { signal: finished })
    for (; !finished.aborted; await sleep(POLL_MS, undefined, { signal: finished })) {
      // An open purchase locks the cart, which names it.
      purchaseId ??= (await client.cart()).purchaseId ?? undefined
      if (purchaseId !== undefined) tell(await client.getPurchase(purchaseId))
    }
  } catch {
    // The wait is over, or a server did not answer. `buy` reports the outcome in any case.
  }
}

function announce(context: CliContext<BuyerClient>, id: string): void {
  context.seen.add('purchase', id)
  say(
    `This takes a moment, and continues without you. To see the result later: ${asTyped(context, `purchase ${id}`)}`,
  )
}

/** The link has a line of its own, so that a terminal can open it. */
function sayWhereToPay(context: CliContext<BuyerClient>, id: string, url: string): void {
  say(`Pay here, or give up with: ${asTyped(context, `cancel-purchase ${id}`)}`)
  say(url)
}

export function waitingFor({ state, place, payment }: PurchaseBody): string {
  switch (state) {
    case 'queued':
      return `many are buying right now; your place is ${place}`
    case 'unpaid':
      return payment
        ? `the items are yours if you pay by ${shownTime(payment.expiresAt)}`
        : 'the payment page is closed; waiting for the outcome'
    case 'review':
      return 'we are checking it; you pay only if it goes through'
    case 'pending':
    case 'admitted':
      return 'waiting for the units to be reserved'
    case 'reserved':
    case 'approved':
      return 'waiting for the payment service'
    case 'paid':
      return 'the card was charged; waiting for the sale to be recorded'
    case 'releasing':
      return 'releasing the units'
    case 'completed':
    case 'failed':
      return 'settled'
  }
}
