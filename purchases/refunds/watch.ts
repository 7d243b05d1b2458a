/**
 * Brings into the books what happens at Stripe after a payment: disputes, refunds that fail or are
 * made in the Dashboard, and fees. The buyer servers look in turns.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import type { StripeClient } from '../../integrations/stripe/client.ts'
import type { SeenDispute } from '../../integrations/stripe/disputes.ts'
import { bookDisputeFees, type FeeBooks, followFees } from '../hosted/fees.ts'
import { noteBounce } from './bounces.ts'
import { noteDispute } from './disputes.ts'
import type { OrderGroups } from './orders.ts'

type Turn = { readonly index: number; readonly count: number }

type Watching = Pick<FeeBooks, 'productGroups' | 'mode'> & {
  readonly stripe: StripeClient
  readonly groups: OrderGroups
  readonly turn: Turn
  /** When this server has last captured a payment. */
  readonly capturedAtUnixMs: () => number
  readonly signal: AbortSignal
  readonly onError: (error: unknown) => void
}

const MINUTE_MS = 60_000
/** Between the turns of two servers. That is 2,880 reads a month, of a small account's 10,000. */
const TURN_MINUTES = 15
/** Each payment allows 500 reads, so after one a server can afford to look every minute. */
const AFTER_PAYMENT_MS = 30 * MINUTE_MS
const STEP_WITHIN_MS = 15_000
/** Then the orders are asked again: a restore may have lost what they were told. */
const REMEMBERED_MS = 3_600_000

/** Whether this server looks in this minute. */
export function isLookDue(nowUnixMs: number, turn: Turn, capturedAtUnixMs: number): boolean {
  const minute = Math.round(nowUnixMs / MINUTE_MS)
  const isItsTurn = minute % (turn.count * TURN_MINUTES) === turn.index * TURN_MINUTES
  return isItsTurn || nowUnixMs - capturedAtUnixMs < AFTER_PAYMENT_MS
}

/** Runs until `signal` is aborted. Never rejects. */
export async function watchStripe(watching: Watching): Promise<void> {
  const { stripe, groups, productGroups, mode, turn, capturedAtUnixMs, signal, onError } = watching
  const inTime = (): Deadline => ({ atUnixMs: Date.now() + STEP_WITHIN_MS })
  const report = (error: unknown): void => void (signal.aborted || onError(error))
  const books = { ...groups, productGroups, mode, readFee: stripe.readFee, inTime, nowMs: Date.now }
  const bookFees = followFees(books)
  const noted = new Set<string>()

  async function tell(disputes: readonly SeenDispute[]): Promise<void> {
    for (const dispute of disputes) {
      const name = `${dispute.id} ${dispute.state} ${dispute.fees.length}`
      if (noted.has(name) || signal.aborted) continue
      try {
        const isDone = await noteDispute(dispute, groups, inTime())
        await bookDisputeFees(dispute, books)
        if (isDone) noted.add(name)
      } catch (error) {
        report(error)
      }
    }
  }

  for (let sinceMs = Date.now(); ;) {
    // A timer can fire a moment before the whole minute.
    const pauseMs = Math.ceil((Date.now() + 1_000) / MINUTE_MS) * MINUTE_MS - Date.now()
    await sleep(pauseMs, undefined, { signal }).catch(report)
    if (signal.aborted) return
    if (Date.now() - sinceMs > REMEMBERED_MS) {
      noted.clear()
      sinceMs = Date.now()
    }
    const isDue = isLookDue(Date.now(), turn, capturedAtUnixMs())
    if (isDue) await stripe.listDisputes(inTime()).then(tell, report)
    for (const bounce of (await stripe.listBounces(noted, inTime()).catch(report)) ?? []) {
      if (signal.aborted) continue
      const noting = noteBounce(bounce, groups, { deadline: inTime() })
      await noting.then(() => noted.add(bounce.id), report)
    }
    if (!isDue) continue
    await stripe.listForeignRefunds().then(tell, report)
    await bookFees().catch(report)
  }
}
