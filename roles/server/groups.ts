/** The two database groups as the REST servers use them, with one method for each rpc. */
import { randomUUID } from 'node:crypto'
import { AppError, errorTable } from '../../common/errors.ts'
import type { CustomersClient } from '../../db-customers/api.ts'
import type { Products } from '../../db-products/api.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'

export type Customers = Omit<CustomersClient, 'close'>
export type { ProductGroup, Products } from '../../db-products/api.ts'
export type Groups = { readonly customers: Customers; readonly products: Products }

export type WriteContext = ReturnType<typeof writeContext>

/**
 * Identifies a write, so that a repeat has no second effect. Each step of an operation has its
 * own.
 */
export function writeContext(idempotency: Idempotency, step: string) {
  return {
    requestId: idempotency.requestIdFor(step),
    fingerprint: idempotency.fingerprint,
    keepForADay: idempotency.keepForADay,
    formerRequestId: idempotency.former?.requestIdFor(step) ?? '',
  }
}

/** For a write that takes no idempotency key, because a repeat does no harm. */
export function unkeyedContext(): Omit<WriteContext, 'formerRequestId'> {
  return { requestId: randomUUID(), fingerprint: '', keepForADay: false }
}

/** How many request ids a key can have, and so how often a client can be refused and try again. */
const ROUNDS_MAX = 10

/**
 * Writes once for each idempotency key. The group stores every outcome, also a refusal for the
 * session (401) or for too many attempts (429). A client that has logged in again, or waited, may
 * repeat the request with the same key. So when the answer is such a stored refusal, the write is
 * tried again with the next request id of the key. Every repeat goes through the same ids.
 */
export async function writeOnce<T>(
  idempotency: Idempotency,
  step: string,
  write: (context: WriteContext) => Promise<T>,
): Promise<T> {
  for (let round = 1; ; round += 1) {
    try {
      return await write(writeContext(idempotency, round === 1 ? step : `${step} ${round}`))
    } catch (error) {
      if (!isStoredRefusal(error) || round === ROUNDS_MAX) throw error
    }
  }
}

function isStoredRefusal(error: unknown): boolean {
  if (!(error instanceof AppError) || error.details.replayed !== true) return false
  const status = errorTable[error.code].http
  return status === 401 || status === 429 || error.code === 'WRONG_PASSWORD'
}
