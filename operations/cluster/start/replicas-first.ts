/**
 * Gives the replicas a head start. A server can do nothing without them, and its attempts to reach
 * them would take the processor that they need.
 */
import { pause } from '../../../platform/abort.ts'
import { isDatabaseGroup, type PlannedProcess } from '../plan.ts'
import { refusalOf, type WaitOptions } from '../processes/readiness.ts'
import type { Supervisor } from '../processes/supervisor.ts'

/** One replica that hangs, or has much to recover, must not keep the marketplace closed. */
const headStartMaxMs = 20_000
const pollMs = 200

export function needsReplicas({ group }: PlannedProcess): boolean {
  return !isDatabaseGroup(group) && group !== 'payment'
}

/**
 * Starts the deferred processes once each replica listens, has ended, or is held down. The replicas
 * need not be ready, because people can browse a group that has halted or has no majority.
 * `timeoutMs` is that of the whole start. Resolves with the milliseconds that it has waited.
 */
export async function startAfterReplicas(
  supervisor: Supervisor,
  { timeoutMs, signal }: Pick<WaitOptions, 'timeoutMs' | 'signal'>,
): Promise<number> {
  const startedAtMs = performance.now()
  const endAtMs = startedAtMs + Math.min(headStartMaxMs, timeoutMs / 3)
  const isLoading = async (name: string): Promise<boolean> => {
    const now = supervisor.processes().find((one) => one.name === name)
    return now?.state === 'running' && now.restarts === 0 && (await refusalOf(now)) !== undefined
  }
  for (const { name } of supervisor.processes().filter(({ group }) => isDatabaseGroup(group))) {
    while (!signal.aborted && performance.now() < endAtMs && (await isLoading(name))) {
      await pause(pollMs, signal)
    }
  }
  if (!signal.aborted) supervisor.startDeferred()
  return performance.now() - startedAtMs
}
