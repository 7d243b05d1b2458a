/** Finishes the orders across products groups that a portal has left half done. All portals do. */
import { setTimeout as sleep } from 'node:timers/promises'
import { messageOf } from '../common/errors.ts'
import type { PortalOrders } from '../db-products/api.ts'
import type { Logger } from '../platform/observability/log.ts'
import { Warnings } from '../platform/observability/warnings.ts'

const everyMs = 2_000
const timeoutMs = 5_000

const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + timeoutMs } })

/** Runs until `signal` is aborted, and never rejects. */
export async function recoverOrders(
  orders: PortalOrders,
  { logger, signal }: { readonly logger: Logger; readonly signal: AbortSignal },
): Promise<void> {
  const warnings = new Warnings(logger)
  while (!signal.aborted) {
    const errors = await orders.finishDue(withDeadline).catch((error: unknown) => [error])
    for (const reason of errors.map(messageOf)) {
      warnings.warn(reason, { reason }, 'cannot tell all products groups about an order')
    }
    await sleep(everyMs, undefined, { signal }).catch(() => undefined)
  }
}
