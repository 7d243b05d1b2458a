/**
 * Asks a partner to hold units for one of our purchases. Whatever it answers, our buyer pays at
 * most the prices and the postage that they saw, for exactly the units that they asked for.
 */
import type { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import {
  ceilingFor,
  type Delivery,
  type Postage,
  senderOf,
} from '../../../common/orders/shipping.ts'
import type { HoldRefusal } from '../../../common/trades.ts'
import type { Trade } from '../../../db-products/api.ts'
import { deadlineOf, firstBooks, type Home, type Link, modeOf } from '../link.ts'
import { holdAnswer, type holdRequest, MESSAGE_MAX_BYTES, releaseAdvice } from '../messages.ts'
import { divides } from './quote.ts'

/** Enough for an election at the partner, or for two of its servers that hang. */
const PATIENCE_MS = 5_000

export type Hold = {
  readonly purchaseId: string
  readonly month: string
  readonly lines: readonly {
    /** At the partner. */
    readonly itemId: string
    /** The id that our buyer knows. */
    readonly copyId: string
    /** Of the name and the condition that our buyer knows. The partner refuses other ones. */
    readonly wordsHash?: string | undefined
    readonly quantity: number
    readonly ceiling: number
  }[]
  /** As in the cart. The partner hears only the country, and the postage of its own sellers. */
  readonly delivery?: Pick<Delivery, 'country' | 'postage'> | undefined
}

/** `prices`: by the ids of the copies. */
export type Granted = {
  readonly prices: ReadonlyMap<string, number>
  readonly postage: readonly Postage[]
}

/**
 * OUT_OF_STOCK, PRICE_CHANGED, UNDELIVERABLE, PARTNER_UNAVAILABLE: then the purchase must be
 * released, because the partner may hold all the same.
 */
export async function holdAt(home: Home, link: Link, hold: Hold): Promise<Granted> {
  const { name: partner } = link.partner
  const { purchaseId, month } = hold
  const lines = hold.lines.map(({ copyId: _, ...line }) => line)
  const { currency, currencyDecimals } = home
  const delivery = deliveryAt(partner, hold)
  const mode = modeOf(home)
  const body = { month, currency, currencyDecimals, lines, followsOrders: true, delivery, mode }
  const { reply, evidence } = await link
    .call({
      method: 'PUT',
      path: `/holds/${purchaseId}`,
      body,
      reply: holdAnswer,
      patienceMs: PATIENCE_MS,
      // Each line may be a parcel of its own.
      answerMaxBytes: 2 * MESSAGE_MAX_BYTES,
    })
    .catch((error: unknown) => {
      if (!(error instanceof AppError)) throw error
      home.warn(partner, 'a partner does not answer a hold', error)
      throw unavailable(`${partner} cannot be reached at the moment.`)
    })
  // Nobody can make a partner upgrade. One from before 0.6.0 names no mode, and would ship real
  // goods for a public shop's test.
  const mayBeLive = home.paymentMode === 'test' && reply && 'held' in reply && !reply.mode
  const granted = reply && 'held' in reply && !mayBeLive ? reply : undefined
  const { held, parcels } = granted && isAsAsked(granted, hold, partner) ? granted : {}
  const noted = { partner, purchaseId, evidence, held, parcels }
  const trade = await firstBooks(home).write('noteHold', noted, deadlineOf(home))
  if (trade.state === 'released') throw new AppError('PURCHASE_ABANDONED')
  if (trade.state !== 'asked') return termsOf(trade)
  if (reply && 'refused' in reply) throw refusalOf(reply.refused, { ...hold, partner, currency })
  if (reply && 'isClosed' in reply) throw unavailable(`${partner} takes no orders at the moment.`)
  if (mayBeLive || (reply && 'hasOtherMode' in reply)) {
    const tester = mode === 'live' ? partner : 'this marketplace'
    throw unavailable(`Nothing can be bought from ${partner} while ${tester} is in test mode.`)
  }
  if (reply === undefined) {
    home.warn(partner, `its answer to a hold is not valid. ${releaseAdvice}`)
    throw unavailable(`Nothing can be bought from ${partner} at the moment.`)
  }
  home.warn(partner, `a partner has signed other terms than purchase ${purchaseId} has asked for`)
  throw unavailable(`${partner} does not keep to its offer.`)
}

function deliveryAt(partner: string, { delivery }: Hold): z.input<typeof holdRequest>['delivery'] {
  if (delivery === undefined) return undefined
  const postage = delivery.postage.flatMap(({ sender, amount }) => {
    const [at, sellerId] = sender.split('/')
    return at === partner && amount > 0 ? { sellerId: Number(sellerId), ceiling: amount } : []
  })
  return { country: delivery.country, postage }
}

type Held = Extract<z.output<typeof holdAnswer>, { held: unknown }>

function isAsAsked(
  { held, parcels = [] }: Held,
  { lines, delivery }: Hold,
  partner: string,
): boolean {
  const seen = (sellerId: number): number =>
    ceilingFor(senderOf(sellerId, partner), delivery?.postage ?? [])
  return (
    held.length === lines.length &&
    lines.every(({ itemId, quantity, ceiling }) =>
      held.some(
        (one) => one.itemId === itemId && one.quantity === quantity && one.price <= ceiling,
      ),
    ) &&
    divides(parcels, lines) &&
    parcels.every(({ sellerId, postage }) => postage <= seen(sellerId))
  )
}

function termsOf({ partner, lines, parcels }: Trade): Granted {
  return {
    prices: new Map(lines.map((one) => [one.copyId ?? '', one.price])),
    postage: (parcels ?? []).flatMap(({ sellerId, postage: amount }) =>
      amount > 0 ? { sender: senderOf(sellerId, partner), amount } : [],
    ),
  }
}

const unavailable = (message: string) => new AppError('PARTNER_UNAVAILABLE', { message })

/** In our own words and ids. No text of the partner reaches the buyer. */
function refusalOf(
  { code, lines: reasons }: HoldRefusal,
  {
    lines: requested,
    delivery,
    partner,
    currency,
  }: Hold & { readonly partner: string; readonly currency: string },
): AppError {
  if (code === 'RELEASED') return unavailable(`${partner} no longer holds the units.`)
  if (code === 'QUANTITY_LIMIT') {
    return unavailable(
      `${partner} limits how many units can be bought here at once. Try fewer, or later.`,
    )
  }
  if (code === 'UNDELIVERABLE') {
    const why = delivery ? 'does not ship to the chosen address' : 'needs an address to ship to'
    return new AppError(code, { message: `A seller of ${partner} ${why}.` })
  }
  if (code === 'PRICE_CHANGED' && reasons.length === 0) {
    const message = `The postage of ${partner} has risen. Accept it in the cart, and buy again.`
    return new AppError(code, { message })
  }
  const lines = requested.flatMap(({ itemId, copyId }) => {
    const reason = reasons.find((one) => one.itemId === itemId)
    return reason ? { ...reason, itemId: copyId, price: { amount: reason.price, currency } } : []
  })
  return new AppError(code === 'ITEM_NOT_FOUND' ? 'OUT_OF_STOCK' : code, {
    message: `${partner} no longer offers this as it is in the cart.`,
    details: lines.length > 0 ? { lines } : {},
  })
}
