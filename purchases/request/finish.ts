/**
 * Brings a purchase to its end on behalf of the buyer's request. While the request holds the claim
 * it drives the purchase; while another server does, it waits for the outcome. If that server
 * stops making progress, it takes over, with the card that the request brought.
 *
 * A repeated request does not wait until the claim expires, because its client has probably lost
 * the first server. If that is only slow, its next step is refused (drive.ts), and it waits for the
 * outcome in turn. Each request is early only once, so two of them cannot keep each other from
 * finishing (docs/internals/decisions/0064).
 */
import type { Card } from '../../common/card.ts'
import { type RequestDeadline, remainingMs } from '../../common/deadline.ts'
import { AppError, isOutage, isRetryable } from '../../common/errors.ts'
import { isOpen, isWaiting } from '../../common/purchase-states.ts'
import { drive, isClaimLost } from '../drive.ts'
import type { Ports, Purchase, ReportProblem } from '../ports.ts'
import { CLAIM_SECONDS, RETRY_TAKES_OVER_MS } from '../timing.ts'
import type { Permit } from './turns.ts'

const FIRST_POLL_MS = 50
const POLL_MAX_MS = 400
const GET_TIMEOUT_MS = 4_000
/** By then a claim may have expired, because group time moves in steps. The group decides. */
const MAY_HAVE_EXPIRED_MS = (CLAIM_SECONDS * 1_000) / 2

export type FinishOptions = {
  /** As it was when it was opened. */
  readonly purchase: Purchase
  /** Names this request as the holder of a claim. */
  readonly claimedBy: string
  /** Undefined: the buyer pays on a provider's page. */
  readonly card?: Card | undefined
  /** Says whether a pending purchase joins the queue. It is ended when it is no longer needed. */
  readonly permit: Permit
  /** Called if the purchase has to wait for a group that has no majority. */
  readonly onOutage?: () => void
  readonly ports: Ports
  readonly report: ReportProblem
  readonly deadline: RequestDeadline
}

/**
 * Returns the purchase once it has ended, or waits for its turn, its payment or a review. Undefined when
 * `deadline` passes first (then recovery settles it). Throws only when there is a bug.
 */
export async function finishPurchase(options: FinishOptions): Promise<Purchase | undefined> {
  const { purchase, claimedBy, deadline } = options
  const { clock } = options.ports
  // A repeated request gets the purchase as the first one opened it, with the first one's claim.
  let claimed = purchase.claimedBy === claimedBy ? purchase : undefined
  let isEarly = claimed === undefined
  let isFirstDead = false
  if (isEarly) void options.ports.hasDied?.(purchase.claimedBy).then((died) => (isFirstDead = died))
  let pollMs = FIRST_POLL_MS
  const idleMsOf = idleTimer(options)
  for (;;) {
    if (claimed !== undefined) {
      const finished = await driveOrReport(claimed, options)
      if (finished !== undefined) return finished
      claimed = undefined
    }
    options.permit.end()
    const current = await getCurrent(options)
    if (current !== undefined && (!isOpen(current.state) || isWaiting(current.state)))
      return current
    let dueInMs = Infinity
    if (current !== undefined && mayPay(current, options)) {
      const isOrphaned = isFirstDead && current.claimedBy === purchase.claimedBy
      const earlyMs = isOrphaned ? 0 : RETRY_TAKES_OVER_MS
      dueInMs = (isEarly ? earlyMs : MAY_HAVE_EXPIRED_MS) - idleMsOf(current)
      if (dueInMs <= 0) {
        claimed = await takeOver(current, isEarly, options)
        isEarly = false
        if (claimed !== undefined) continue
      }
    }
    if (remainingMs(deadline, clock.nowMs()) <= pollMs) return undefined
    await clock.sleep(dueInMs > 0 ? Math.min(pollMs, Math.ceil(dueInMs)) : pollMs)
    pollMs = Math.min(pollMs * 1.5, POLL_MAX_MS)
  }
}

/** Undefined when the claim was lost, or when retrying did not help before the deadline. */
async function driveOrReport(
  purchase: Purchase,
  options: FinishOptions,
): Promise<Purchase | undefined> {
  const { permit } = options
  // Also after a takeover, or a repeat would pass the queue. 0.1.0 has stored no facts.
  const queue = purchase.facts !== undefined ? permit.queue : undefined
  try {
    const driven = await drive(purchase, { ...options, queue, onSlow: permit.end })
    return driven === 'lost' ? undefined : driven
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    options.report(purchase.id, error, options.deadline.requestId)
    return undefined
  }
}

async function getCurrent({
  purchase,
  ports,
  deadline,
  onOutage,
}: FinishOptions): Promise<Purchase | undefined> {
  const atUnixMs = Math.min(ports.clock.nowMs() + GET_TIMEOUT_MS, deadline.atUnixMs)
  try {
    return await ports.records.get(purchase.id, { ...deadline, atUnixMs })
  } catch (error) {
    if (isOutage(error)) onOutage?.()
    if (error instanceof AppError && isRetryable(error)) return undefined
    throw error
  }
}

/** A repeat may bring another card. Only the card that the purchase was opened with may pay. */
function mayPay({ checkout, cardLast4 }: Purchase, { card }: FinishOptions): boolean {
  return checkout !== undefined || card?.number.endsWith(cardLast4) === true
}

/**
 * Returns a function that tells for how long a purchase has not changed. It measures the time that
 * has passed here, so no two machines' clocks are compared.
 */
function idleTimer({ ports }: FinishOptions): (purchase: Purchase) => number {
  let lastSeen = ''
  let sinceMs = 0
  return (purchase) => {
    const nowMs = ports.clock.steadyMs()
    const seen = `${purchase.state} ${purchase.claim} ${purchase.claimExpiresAtMs}`
    if (seen !== lastSeen) {
      lastSeen = seen
      sinceMs = nowMs
    }
    return nowMs - sinceMs
  }
}

async function takeOver(
  { id, claim }: Purchase,
  isEarly: boolean,
  { ports, claimedBy, deadline }: FinishOptions,
): Promise<Purchase | undefined> {
  try {
    const request = { purchaseId: id, expected: claim, claimedBy, isEarly }
    return await ports.records.claim(request, deadline)
  } catch (error) {
    // The claim has not expired yet, another server was faster, or the group cannot be reached.
    if (isClaimLost(error) || (error instanceof AppError && isRetryable(error))) return undefined
    throw error
  }
}
