/**
 * How long the parts of a purchase may take. Together they keep the promise that a purchase whose
 * server died is settled within 30 s (rule P12): 13 s until it counts as stalled, or 18 s in a rush,
 * 5 s by which group time may lag, 2.5 s until the next round of recovery, 3 s for a late charge,
 * and the work itself.
 */

/**
 * How long a claim is valid, on group time. Every recorded step renews it. Group time moves in
 * steps of about 5 s. This lies between two of them, so it always ends with the second one.
 */
export const CLAIM_SECONDS = 8
/**
 * A repeated request takes the claim, once, if the purchase has not moved for this long. If the first
 * server refuses connections, it does not wait.
 */
export const RETRY_TAKES_OVER_MS = 500
/**
 * Other servers take over a purchase that has not moved for this long. That is a whole step after
 * its claim has expired, so that a request which has the card can always claim it first.
 */
export const STALLED_AFTER_MS = 13_000
/** In a rush they wait another step of group time, because repeats are slow to arrive then. */
export const RUSH_GRACE_MS = 5_000
/** The longest pause between two rounds of recovery. Half the interval of the groups' clocks. */
export const RECOVERY_INTERVAL_MS = 2_500
/** How long recovery works on one purchase: less than a claim lasts. */
export const RECOVERY_WORK_MS = 7_500
/**
 * How long recovery waits for a request to repeat its charge. Usually that covers the pause between
 * two attempts (retry.ts). After an outage, an attempt may have to time out first. The 30 s of
 * rule P12 then count from the service's return, when the purchase has stalled already.
 */
export const LATE_CHARGE_WITHIN_MS = { usual: 2_000, afterFailure: 5_500 } as const
/** A request joins the queue after waiting this long for a turn. Sooner is not worth the cost. */
export const JOIN_AFTER_MS = 2_000
/** One that could not even join by then is refused. */
export const LINE_WAIT_MAX_MS = 60_000
/**
 * A purchase gives its turn to another one when its card, or one of its owners, takes this long.
 */
export const SLOW_MS = 1_000
/** From the end of the line. After that, the answer is 202, with the purchase as it is. */
export const ANSWER_WITHIN_MS = 10_000
/** How long the server that has the card goes on with a purchase, also after it has answered. */
export const DRIVE_WITHIN_MS = 30_000
/** If the provider has not opened a payment page by then, the purchase is given up. */
export const OPEN_PAGE_WITHIN_MS = 5_000
/** How long the provider gets at the time limit, to say that a purchase is paid after all. */
export const LAST_LOOK_WITHIN_MS = 3_000
/** How long recovery works on a purchase that needs a group which is down. */
export const HOPELESS_WORK_MS = 300
