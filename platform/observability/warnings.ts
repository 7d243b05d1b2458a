/** Warnings that a stranger can cause as often as they like. */
import { performance } from 'node:perf_hooks'
import type { Logger } from './log.ts'

const silentMs = 60_000
const sourcesMax = 256

/** Logs a warning at most once a minute per source, for a limited number of sources. */
export class Warnings {
  readonly #logger: Pick<Logger, 'warn'>
  readonly #loggedMs = new Map<string, number>()

  constructor(logger: Pick<Logger, 'warn'>) {
    this.#logger = logger
  }

  warn(source: string, details: object, text: string): void {
    const nowMs = performance.now()
    const isSilent = (loggedMs = -Infinity): boolean => nowMs - loggedMs < silentMs
    if (isSilent(this.#loggedMs.get(source))) return
    if (!this.#loggedMs.has(source) && this.#loggedMs.size >= sourcesMax) {
      // An attacker can invent source addresses. If too many come at once, the last are not
      // logged.
      for (const [key, ms] of this.#loggedMs) if (!isSilent(ms)) this.#loggedMs.delete(key)
      if (this.#loggedMs.size >= sourcesMax) return
    }
    this.#loggedMs.set(source, nowMs)
    this.#logger.warn(details, text)
  }
}
