/** A buyer gives up a purchase that is not paid yet. */
import { randomUUID } from 'node:crypto'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { drive } from '../drive.ts'
import type { Cancellation, Ports, Purchase, ReportProblem } from '../ports.ts'

/** So that there is time to answer if the provider does not. */
const ANSWER_MS = 1_000

/**
 * Returns the purchase as `failed`. It is still `releasing` if that has taken too long, and recovery
 * ends it then. PURCHASE_NOT_FOUND, ILLEGAL_TRANSITION.
 */
export type Cancel = (
  wanted: Omit<Cancellation, 'claimedBy'>,
  deadline: RequestDeadline,
) => Promise<Purchase>

export type CancelOptions = {
  readonly ports: Ports
  /** Names this server in claims. */
  readonly serverName: string
  readonly report: ReportProblem
}

export function createCancel({ ports, serverName, report }: CancelOptions): Cancel {
  return async (wanted, deadline) => {
    const claimedBy = `${serverName}/${randomUUID()}`
    const cancelled = await ports.records.cancel({ ...wanted, claimedBy }, deadline)
    // It was given up before, and its record may have moved on since.
    if (cancelled.claimedBy !== claimedBy) return await ports.records.get(cancelled.id, deadline)
    try {
      const sooner = { ...deadline, atUnixMs: deadline.atUnixMs - ANSWER_MS }
      const driven = await drive(cancelled, { ports, deadline: sooner })
      return driven === 'lost' ? cancelled : driven
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      report(cancelled.id, error, deadline.requestId)
      return cancelled
    }
  }
}
