/**
 * Asks a partner to hold units for one of our purchases. Whatever it answers, our buyer pays at
 * most the prices that they saw, for exactly the units that they asked for.
 */
import type { z } from 'zod'
import { AppError } from '../common/errors.ts'
import type { HoldRefusal } from '../common/trades.ts'
import { deadlineOf, firstBooks, type Home, type Link } from './link.ts'
import { currencyProblem, holdAnswer } from './messages.ts'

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
}

/**
 * Resolves with the prices, by the ids of the copies. OUT_OF_STOCK, PRICE_CHANGED,
 * PARTNER_UNAVAILABLE: then the purchase must be released, because the partner may hold all the
 * same.
 */
export async function holdAt(home: Home, link: Link, hold: Hold): Promise<Map<string, number>> {
  const { name: partner } = link.partner
  const { purchaseId, month } = hold
  const lines = hold.lines.map(({ copyId: _, ...line }) => line)
  const { currency, currencyDecimals } = home
  const body = { month, currency, currencyDecimals, lines }
  const { reply, evidence } = await link
    .call({
      method: 'PUT',
      path: `/holds/${purchaseId}`,
      body,
      reply: holdAnswer,
      patienceMs: PATIENCE_MS,
    })
    .catch((error: unknown) => {
      if (!(error instanceof AppError)) throw error
      home.warn(partner, 'a partner does not answer a hold', error)
      throw unavailable(`${partner} cannot be reached at the moment.`)
    })
  const granted = reply && 'held' in reply ? reply : undefined
  // An older partner has compared the currency, but not its decimals.
  const problem = granted && currencyProblem({ ...granted, currency }, home, link.partner)
  const held = granted && !problem && isAsAsked(granted.held, hold) ? granted.held : undefined
  const noted = { partner, purchaseId, evidence, held }
  const trade = await firstBooks(home).write('noteHold', noted, deadlineOf(home))
  if (trade.state === 'released') throw new AppError('PURCHASE_ABANDONED')
  if (trade.state !== 'asked')
    return new Map(trade.lines.map((one) => [one.copyId ?? '', one.price]))
  if (reply && 'refused' in reply) throw refusalOf(reply.refused, { ...hold, partner, currency })
  if (problem) {
    home.warn(partner, `nothing is bought from a partner: ${problem}`)
    throw unavailable(`Nothing can be bought from ${partner} at the moment.`)
  }
  home.warn(partner, `a partner has signed other terms than purchase ${purchaseId} has asked for`)
  throw unavailable(`${partner} does not keep to its offer.`)
}

type Held = Extract<z.output<typeof holdAnswer>, { held: unknown }>['held']

function isAsAsked(held: Held, { lines }: Hold): boolean {
  return (
    held.length === lines.length &&
    lines.every(({ itemId, quantity, ceiling }) =>
      held.some(
        (one) => one.itemId === itemId && one.quantity === quantity && one.price <= ceiling,
      ),
    )
  )
}

const unavailable = (message: string) => new AppError('PARTNER_UNAVAILABLE', { message })

/** In our own words and ids. No text of the partner reaches the buyer. */
function refusalOf(
  { code, lines: reasons }: HoldRefusal,
  {
    lines: asked,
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
  const lines = asked.flatMap(({ itemId, copyId }) => {
    const reason = reasons.find((one) => one.itemId === itemId)
    return reason ? { ...reason, itemId: copyId, price: { amount: reason.price, currency } } : []
  })
  return new AppError(code === 'ITEM_NOT_FOUND' ? 'OUT_OF_STOCK' : code, {
    message: `${partner} no longer offers this as it is in the cart.`,
    details: lines.length > 0 ? { lines } : {},
  })
}
