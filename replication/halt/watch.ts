/** What a halted replica does by itself: it tries again, and withdraws abandoned refusals. */
import type { Logger } from '../../platform/observability/log.ts'
import type { Clock } from '../ports.ts'
import type { Gate } from './gate.ts'
import type { Promised } from './halt.ts'
import { decide, type Refusing } from './service.ts'

export const lookEveryMs = 5_000

export type Retrying = {
  readonly gate: Pick<Gate<never>, 'halt' | 'keep' | 'mayRetry'>
  readonly log: { retryHalted(): void }
  /** The promises of a majority. Undefined: no majority answers. */
  readonly askNow: () => Promise<readonly Promised[] | undefined>
}

/**
 * The cause of a halt may pass, as a lack of memory does. The operator may be refusing the entry
 * without reaching this replica, so each try needs the promises of a majority first.
 */
export function retryHalted(
  { gate, log, askNow }: Retrying,
  clock: Clock,
  logger: Logger,
): { cancel(): void } {
  const retry = async (): Promise<void> => {
    if (gate.halt === undefined || !gate.mayRetry(gate.halt.index)) return
    const promises = await askNow()
    if (promises === undefined) return
    for (const promise of promises) gate.keep(promise)
    log.retryHalted()
  }
  return clock.every(lookEveryMs, () => {
    retry().catch((err) => logger.warn({ err }, 'could not try the halted entry again'))
  })
}

/** Much longer than `./agora refuse` takes. */
const abandonedAfterLooks = 10

/** If the operator's command has died between its phases, the promises must not hold for ever. */
export function withdrawAbandoned(
  replica: Refusing,
  clock: Clock,
  logger: Logger,
): { cancel(): void } {
  const { gate } = replica
  let looks = new Map<string, number>()
  return clock.every(lookEveryMs, () => {
    const open = gate.halt === undefined ? [] : gate.openPromises(gate.halt.index)
    looks = new Map(open.map(({ attempt }) => [attempt, (looks.get(attempt) ?? 0) + 1]))
    for (const promise of open) {
      if ((looks.get(promise.attempt) ?? 0) < abandonedAfterLooks) continue
      decide(replica, promise, false, { atUnixMs: Date.now() + lookEveryMs }).catch((err) =>
        logger.debug({ err }, 'could not withdraw a refusal'),
      )
    }
  })
}
