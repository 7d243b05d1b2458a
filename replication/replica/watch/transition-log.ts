/**
 * Logs every change of the protocol's state, such as from follower to candidate, and its reason.
 * Not every protocol reports them.
 *
 * A core counts time in ticks, and a busy machine skips some of them. After a minute its times may
 * be wrong by seconds. So this class notes the clock time at which it first sees a transition, and
 * status() reports that time. It needs no timer, because watchAvailability() calls status() every
 * second.
 */
import { z } from 'zod'
import type { Logger } from '../../../platform/observability/log.ts'
import { transition } from '../../operator/report.ts'
import type { Clock } from '../../ports.ts'
import type { GroupStatus } from '../../replicated-log.ts'

const transitions = z.array(transition).default([])

type Transition = z.infer<typeof transition>

export class TransitionLog {
  readonly #status: () => GroupStatus
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #atUnixMs = new Map<number, number>()
  #seen = 0

  constructor(log: { status(): GroupStatus }, clock: Clock, logger: Logger) {
    this.#status = () => log.status()
    this.#clock = clock
    this.#logger = logger
  }

  /** The log's status, with corrected times of the transitions. */
  status(): GroupStatus {
    const status = this.#status()
    const reported = transitions.parse(status.protocolDetails.transitions)
    for (const one of reported) if (one.number > this.#seen) this.#note(one)
    const first = reported[0]?.number ?? 0
    for (const number of this.#atUnixMs.keys()) if (number < first) this.#atUnixMs.delete(number)
    if (reported.length === 0) return status
    const nowUnixMs = this.#clock.nowUnixMs()
    const dated = reported.map((one) => {
      const atUnixMs = this.#atUnixMs.get(one.number) ?? nowUnixMs - one.msAgo
      return { ...one, msAgo: Math.max(0, nowUnixMs - atUnixMs) }
    })
    return { ...status, protocolDetails: { ...status.protocolDetails, transitions: dated } }
  }

  /** Logs what has happened since the last poll, too. */
  stop(): void {
    this.status()
  }

  #note({ number, msAgo, from, to, reason }: Transition): void {
    const missed = number - this.#seen - 1
    if (missed > 0) this.#logger.info({ missed }, 'too many transitions: some are not logged')
    this.#logger.info({ from, to, reason }, `${from} → ${to}`)
    this.#seen = number
    this.#atUnixMs.set(number, this.#clock.nowUnixMs() - msAgo)
  }
}
