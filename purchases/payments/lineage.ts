/** Asks the customers group whose payments at Stripe are ours. A restore changes the answer. */
import { AppError } from '../../common/errors.ts'
import type { CustomersClient } from '../../db-customers/api.ts'
import type { ReadLineage } from '../../integrations/stripe/api.ts'

const WITHIN_MS = 10_000

export function lineageIn(customers: Pick<CustomersClient, 'getLineage'>): ReadLineage {
  return async (deadline = { atUnixMs: Date.now() + WITHIN_MS }) => {
    try {
      return await customers.getLineage({ context: {} }, { deadline })
    } catch (cause) {
      if (!(cause instanceof AppError)) throw cause
      // To the caller it is a payment call, which must be repeated.
      throw new AppError('PAYMENT_UNAVAILABLE', { definite: false, message: cause.message, cause })
    }
  }
}
