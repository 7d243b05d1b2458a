/**
 * Every buyer server runs this loop. It finds what nobody is driving: purchases that have stalled
 * or whose time limit is over, refunds, orders that owe one, and a queue. It has no card,
 * so it can only capture a payment that is authorized already.
 */
import { randomUUID } from 'node:crypto'
import type { RequestDeadline } from '../common/deadline.ts'
import { AppError, isRetryable } from '../common/errors.ts'
import { shuffled } from '../common/random.ts'
import { drive, isClaimLost } from './drive.ts'
import { type Looking, lookLast } from './hosted/updates.ts'
import type { PaymentWatch } from './hosted/watch.ts'
import type {
  Clock,
  ListedRefund,
  Payments,
  Ports,
  Purchase,
  PurchaseRecords,
  Refund,
  ReportProblem,
} from './ports.ts'
import { driveRefund, payDueRefund } from './drive-refund.ts'
import { isPostponed } from './retry.ts'
import {
  HOPELESS_WORK_MS,
  LATE_CHARGE_WITHIN_MS,
  RECOVERY_INTERVAL_MS,
  RECOVERY_WORK_MS,
  RUSH_GRACE_MS,
  STALLED_AFTER_MS,
} from './timing.ts'
import type { Turns } from './request/turns.ts'

/** Per round. If there are more, later rounds and other servers take them. */
const PURCHASES_MAX = 32
const CONCURRENCY = 4
const LIST_TIMEOUT_MS = 5_000

export type RecoveryOptions = {
  readonly ports: Ports
  readonly turns: Turns
  /** Gets the unpaid purchases. Without it, a payment is found only at the time limit. */
  readonly watch?: Pick<PaymentWatch, 'notice'> | undefined
  /** Names this process as the holder of its claims. */
  readonly claimedBy: string
  readonly report: ReportProblem
  /** Called for each purchase that was driven here until it ended or had to wait. */
  readonly onFinished?: (purchase: Purchase, requestId: string) => void
  /**
   * Called when the stalled purchases cannot be listed for a reason that will not pass by itself.
   */
  readonly onError: (error: unknown) => void
}

type Listed = Awaited<ReturnType<PurchaseRecords['listStalled']>>
/** One kind of work. It runs beside the rounds, so that it holds up nothing else if it is stuck. */
type Lane = (listed: Listed) => Promise<void>

/** Runs rounds until `stop` is called, which resolves once the current round has ended. */
export function startRecovery(options: RecoveryOptions): { stop(): Promise<void> } {
  const { watch } = options
  const { records, reservations, clock, random } = options.ports
  const { ofPurchase, ofRefund, ofOrder } = workWith(options)
  const stopping = new AbortController()
  const { signal } = stopping
  const stopped = new Promise((resolve) => signal.addEventListener('abort', resolve))
  const newDeadline = () => ({ atUnixMs: clock.nowMs() + LIST_TIMEOUT_MS })
  const wanted = { idleMs: STALLED_AFTER_MS, limit: PURCHASES_MAX, withUnpaid: watch !== undefined }
  const list = () => {
    const idleMs = wanted.idleMs + (options.turns.isRush ? RUSH_GRACE_MS : 0)
    return records.listStalled({ ...wanted, idleMs }, newDeadline())
  }
  const failed = (error: unknown): void => {
    if (!(error instanceof AppError && isRetryable(error))) options.onError(error)
  }
  /** A lane for a part of the list. After a full list, it does not wait for the next round. */
  const laneFor =
    (workIn: (listed: Listed) => Work[]): Lane =>
    async (first) => {
      let listed = first
      while ((await workOff(workIn(listed), options)) >= PURCHASES_MAX && !signal.aborted) {
        listed = await list()
      }
    }
  const refundOrders: Lane = async () => {
    for (let done = PURCHASES_MAX; done >= PURCHASES_MAX && !signal.aborted;) {
      const orders = await reservations.listDueRefunds(PURCHASES_MAX, newDeadline())
      done = await workOff(orders.map(ofOrder), options)
    }
  }
  const lanes = [
    laneFor(({ refunds }) => refunds.filter(not(isHostedRefund)).map(ofRefund)),
    refundOrders,
    laneFor(({ refunds }) => refunds.filter(isHostedRefund).map(ofRefund)),
    laneFor(({ purchases }) => purchases.filter(isHosted).map(ofPurchase)),
  ]
  const busy = new Map<Lane, Promise<unknown>>()
  const startIdleLanes = (listed: Listed): void => {
    for (const lane of lanes.filter((one) => !busy.has(one))) {
      const work = lane(listed)
        .catch(failed)
        .finally(() => busy.delete(lane))
      busy.set(lane, work)
    }
  }
  const rounds = async (): Promise<void> => {
    let isQuiet = true
    let isBehind = false
    for (;;) {
      // Without work, all servers ask at the same moment, so that an idle group wakes only once.
      const pauseMs = isQuiet
        ? RECOVERY_INTERVAL_MS - (clock.nowMs() % RECOVERY_INTERVAL_MS)
        : random.integer(RECOVERY_INTERVAL_MS / 2, RECOVERY_INTERVAL_MS)
      await Promise.race([clock.sleep(isBehind ? 0 : pauseMs), stopped])
      if (signal.aborted) return
      isBehind = false
      try {
        const listed = await list()
        const { purchases, refunds, queued } = listed
        if (Object.values(queued).some((length) => length > 0)) options.turns.notice(queued)
        watch?.notice(listed.unpaid)
        startIdleLanes(listed)
        isQuiet = purchases.length + refunds.length === 0
        const others = purchases.filter(not(isHosted)).map(ofPurchase)
        isBehind = (await workOff(others, options)) >= PURCHASES_MAX
      } catch (error) {
        failed(error)
      }
    }
  }
  const running = rounds()
  return {
    async stop() {
      stopping.abort()
      await running
      await Promise.all(busy.values())
    },
  }
}

/** These two need the provider of a payment page next. The group lists them apart, too. */
const isHosted = ({ checkout, state }: Purchase): boolean =>
  checkout !== undefined && state !== 'paid'
const isHostedRefund = ({ checkoutId, state }: Refund): boolean =>
  !!checkoutId && state === 'pending'

const not =
  <Value>(test: (value: Value) => boolean) =>
  (value: Value): boolean =>
    !test(value)

/** `drive` resolves with false if it is too early for this. */
type Work = {
  readonly purchaseId: string
  /**
   * The refunds of an order take turns, as it has decided them. A later one may deduct an earlier
   * one, so mails and credit notes make sense only in that sequence.
   */
  readonly orderId?: number | undefined
  drive(deadline: RequestDeadline): Promise<unknown>
}

function workWith(options: RecoveryOptions) {
  const unlessPostponed = rememberPostponed(options.ports.clock)
  const ports = { ...options.ports, payments: awaitingLateCharges(options.ports) }
  const ofPurchase = (purchase: Purchase): Work => ({
    purchaseId: purchase.id,
    drive: (deadline) => recover(purchase, { ...options, ports }, deadline),
  })
  const ofRefund = (refund: Refund): Work => ({
    purchaseId: refund.purchaseId,
    drive: (deadline) =>
      unlessPostponed(refund.id, () => driveRefund(refund, options.ports, deadline)),
  })
  const ofOrder = (due: ListedRefund): Work => ({
    purchaseId: due.purchaseId,
    orderId: due.decision?.orderId,
    drive: (deadline) => payDueRefund(due, options.ports, deadline),
  })
  return { ofPurchase, ofRefund, ofOrder }
}

/** Resolves with how many of them were attended to without an error. */
async function workOff(all: readonly Work[], options: RecoveryOptions) {
  const sequences = [...Map.groupBy(all, (work) => work.orderId ?? work).values()]
  // Shuffled, so that servers that list at the same time do not compete for the same ones.
  const waiting = shuffled(sequences, options.ports.random)
  let done = 0
  const worker = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      for (const work of next) {
        const outcome = await attend(work, options)
        if (outcome === 'done') done += 1
        // The rest of the sequence needs the same services, and a later round lists it again.
        if (outcome === 'unreachable') break
      }
    }
  }
  await Promise.all(Array.from({ length: Math.min(CONCURRENCY, all.length) }, worker))
  return done
}

/**
 * Resolves with `unreachable` if a service that the work needs has not answered, and with `left` if
 * only this work has to wait, or has failed.
 */
async function attend(
  work: Work,
  { ports, report }: RecoveryOptions,
): Promise<'done' | 'left' | 'unreachable'> {
  // There is no HTTP request. An id of its own still connects the log lines of all processes.
  const requestId = randomUUID()
  try {
    const deadline = { atUnixMs: ports.clock.nowMs() + RECOVERY_WORK_MS, requestId }
    return (await work.drive(deadline)) === false ? 'left' : 'done'
  } catch (error) {
    // Bugs are reported like any other error: one broken record must not hold up the others.
    if (!isClaimLost(error)) report(work.purchaseId, error, requestId)
    const mayPass = error instanceof AppError && isRetryable(error)
    return mayPass && !isPostponed(error) ? 'unreachable' : 'left'
  }
}

async function recover(
  purchase: Purchase,
  { ports, claimedBy, onFinished }: RecoveryOptions,
  deadline: RequestDeadline,
): Promise<void> {
  const isAtLimit = purchase.state === 'unpaid' && purchase.authorizationId === undefined
  const driven = await (isAtLimit ? lookLast : takeOver)(purchase, { ports, claimedBy, deadline })
  if (driven !== 'lost') onFinished?.(driven, deadline.requestId)
}

async function takeOver(
  { id, claim }: Purchase,
  { ports, claimedBy, deadline }: Looking,
): Promise<Purchase | 'lost'> {
  // The claim returns the current state: the purchase may have moved since it was listed.
  const claimed = await ports.records.claim(
    { purchaseId: id, expected: claim, claimedBy },
    deadline,
  )
  // The claim keeps it out of the next lists, so that others are not left waiting behind it.
  const isHopeless = ports.reservations.needsSilentGroup(claimed)
  const atUnixMs = isHopeless ? ports.clock.nowMs() + HOPELESS_WORK_MS : deadline.atUnixMs
  return await drive(claimed, { ports, deadline: { ...deadline, atUnixMs } })
}

const pause = { shareOfWait: 1 / 4, maxMs: 3_600_000 }

/** Calls `drive`, unless it is too early for this refund. Then it resolves with false. */
export type UnlessPostponed = (refundId: string, drive: () => Promise<void>) => Promise<boolean>

/**
 * After an error at Stripe, a refund may have to wait for a day (integrations/stripe/refunds.ts).
 * Stripe may make it by itself meanwhile, so it is still looked for, but ever more rarely. A look
 * in each round of recovery would use up the reads that Stripe allows, and fill the log.
 */
function rememberPostponed(clock: Clock): UnlessPostponed {
  const postponed = new Map<string, { readonly sinceMs: number; readonly untilMs: number }>()

  function postpone(refundId: string): void {
    const nowMs = clock.steadyMs()
    const sinceMs = postponed.get(refundId)?.sinceMs ?? nowMs
    const pauseMs = Math.min((nowMs - sinceMs) * pause.shareOfWait, pause.maxMs)
    postponed.set(refundId, { sinceMs, untilMs: nowMs + pauseMs })
    // Those that are no longer listed have ended.
    for (const [id, { untilMs }] of postponed) {
      if (untilMs + pause.maxMs < nowMs) postponed.delete(id)
    }
  }

  return async (refundId, drive) => {
    if (clock.steadyMs() < (postponed.get(refundId)?.untilMs ?? -Infinity)) return false
    try {
      await drive()
      return true
    } catch (error) {
      if (isPostponed(error)) postpone(refundId)
      throw error
    }
  }
}

/**
 * After so long without an answer, the service may have been away. It is longer than the pause
 * between two tries to recover a purchase, so that the second try does not wait again.
 */
const IN_TOUCH_MS = 30_000
/** Calls that fail for so long show an outage. A slow service fails only at a try's deadline. */
const OUTAGE_MS = 1_000

/**
 * Recovery has no card, so it gives up a purchase that the payment service does not know. But if
 * that service has just come back, the buyer's request may be about to repeat its charge. So
 * recovery believes such an answer only once the service has been answering for a moment.
 *
 * During the wait, `getPayment` throws a retryable error instead of answering UNKNOWN. All
 * purchases share the wait, so a backlog is not worked off more slowly.
 */
export function awaitingLateCharges({ payments, clock }: Ports): Payments {
  let answeredAtMs = -Infinity
  let believedFromMs = 0
  /** The failures since the last answer. */
  let failed: { readonly firstMs: number; readonly lastMs: number } | undefined
  const noteAnswer = (nowMs: number): void => {
    const recent = failed && nowMs - failed.lastMs <= IN_TOUCH_MS ? failed : undefined
    const wasOut = recent !== undefined && recent.lastMs - recent.firstMs >= OUTAGE_MS
    if (wasOut || nowMs - answeredAtMs > IN_TOUCH_MS) {
      believedFromMs = nowMs + LATE_CHARGE_WITHIN_MS[recent ? 'afterFailure' : 'usual']
    }
    answeredAtMs = nowMs
    failed = undefined
  }
  return {
    ...payments,
    async getPayment(reference, deadline) {
      const found = await payments.getPayment(reference, deadline).catch((error: unknown) => {
        const lastMs = clock.steadyMs()
        failed = { firstMs: failed?.firstMs ?? lastMs, lastMs }
        throw error
      })
      const nowMs = clock.steadyMs()
      noteAnswer(nowMs)
      if (found.status !== 'UNKNOWN' || nowMs >= believedFromMs) return found
      throw new AppError('UNAVAILABLE', {
        message: "The buyer's request may still charge the card",
      })
    },
  }
}
