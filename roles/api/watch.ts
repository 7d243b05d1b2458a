/**
 * Decides when an attempt is given up: when it makes no progress, or when its server is silent while
 * another one answers. If all are silent, it is the line, and beginning again would not help.
 */
import { longestTransferMs, Pace } from '../../common/pace.ts'
import { type Line, PROBE_PATIENCE_MS, PROBE_TIMEOUT_MS } from './line.ts'

export type WatchOptions = {
  readonly line: Pick<Line, 'probe' | 'slackMs'>
  readonly server: string
  readonly others: readonly string[]
  /** How long it may be without progress on a fast line. */
  readonly timeoutMs: number
  /** It may wait so much longer in a queue of the server's. */
  readonly queuedMs: number
  /** After this much silence, the server is probed. Undefined: never. */
  readonly probeIntervalMs: number | undefined
  /**
   * Only for a large body. Probes may wait behind it, so `timeoutMs` replaces the usual one while it
   * may be on its way.
   */
  readonly upload: { readonly bytes: number; readonly timeoutMs: number } | undefined
  /** `alive`: the server that has answered in place of the silent one. */
  readonly giveUp: (alive?: string) => void
}

/** Longer for rare probes, as from a queue: in a rush, a false alarm would cost the place in it. */
export const probeTimeoutMs = (intervalMs: number): number =>
  Math.max(PROBE_PATIENCE_MS, Math.floor(intervalMs / 3))

const TICK_MAX_MS = 250

/** A probe of the attempt's server that has no answer, and what the other servers have done since. */
type Doubt = {
  readonly sinceMs: number
  hasFailed?: true
  /** `none`: their probes have all failed. */
  others?: 'asked' | 'none' | { readonly alive: string }
}

export class Watch {
  readonly #options: WatchOptions
  readonly #timer: ReturnType<typeof setInterval>
  readonly #uploadMaxMs: number
  readonly #download = new Pace(0)
  /** All times are by this clock, which begins at 0 and counts ticks. */
  #nowMs = 0
  #heardAtMs = 0
  /** When the last probes have ended, or were made needless. */
  #clearedAtMs = 0
  #uploadingUntilMs = 0
  #doubt: Doubt | undefined

  constructor(options: WatchOptions) {
    this.#options = options
    this.#uploadMaxMs = longestTransferMs(options.upload?.bytes ?? 0)
    const { timeoutMs, probeIntervalMs = timeoutMs } = options
    const tickMs = Math.min(TICK_MAX_MS, Math.ceil(Math.min(timeoutMs, probeIntervalMs) / 10))
    let last = { atMs: performance.now(), gapMs: tickMs }
    this.#timer = setInterval(() => {
      const atMs = performance.now()
      const gapMs = atMs - last.atMs
      // After one long gap, the program was frozen and could hear nothing, as in a locked phone.
      // Several in a row count: browsers slow down the timers of a hidden page.
      this.#nowMs += Math.max(tickMs, Math.min(gapMs, last.gapMs))
      last = { atMs, gapMs }
      this.#check()
    }, tickMs)
  }

  /** How much of the attempt's time went into sending and receiving. */
  get transferMs(): number {
    return Math.max(this.#uploadingUntilMs, this.#nowMs - this.#download.behindMs(this.#nowMs))
  }

  /** `bytes`: all of the response that have arrived so far. */
  noteReceived(bytes: number): void {
    this.#download.advanceTo(bytes, this.#nowMs)
    this.#noteHeard()
  }

  /**
   * Buffers on the way hide how much of a body has arrived. So each sign of life counts as progress,
   * for as long as the body would take at the lowest rate.
   */
  noteSending(): void {
    this.#uploadingUntilMs = Math.min(this.#nowMs, this.#uploadMaxMs)
  }

  stop(): void {
    clearInterval(this.#timer)
  }

  #noteHeard(): void {
    this.#heardAtMs = this.#nowMs
    this.#clearDoubt()
  }

  #clearDoubt(): void {
    this.#clearedAtMs = this.#nowMs
    this.#doubt = undefined
  }

  #check(): void {
    const { line, probeIntervalMs, giveUp } = this.#options
    if (this.#isOverdue()) giveUp()
    else if (probeIntervalMs === undefined) return
    else if (this.#doubt !== undefined) this.#weigh(this.#doubt, probeTimeoutMs(probeIntervalMs))
    else if (this.#nowMs - this.#clearedAtMs >= Math.max(probeIntervalMs, line.slackMs / 2)) {
      void this.#probeOwn()
    }
  }

  #isOverdue(): boolean {
    const { line, upload, queuedMs, probeIntervalMs = Infinity } = this.#options
    const { timeoutMs } = upload && this.#nowMs < this.#uploadMaxMs ? upload : this.#options
    // Only a server that lives can have a queue.
    const isAlive = this.#nowMs - this.#heardAtMs < probeIntervalMs + PROBE_TIMEOUT_MS
    return this.#nowMs - this.transferMs >= timeoutMs + line.slackMs + (isAlive ? queuedMs : 0)
  }

  async #probeOwn(): Promise<void> {
    const doubt: Doubt = { sinceMs: this.#nowMs }
    this.#doubt = doubt
    if (await this.#options.line.probe(this.#options.server)) {
      this.noteSending()
      this.#noteHeard()
    } else doubt.hasFailed = true
  }

  #weigh(doubt: Doubt, usualPatienceMs: number): void {
    // The answer of another server has set the slack, so it is that of the line as it is now.
    const patienceMs = Math.max(usualPatienceMs, this.#options.line.slackMs)
    const silentMs = doubt.hasFailed ? Infinity : this.#nowMs - doubt.sinceMs
    if (doubt.others === undefined) {
      // Early enough that their answers are there when the patience ends.
      if (silentMs >= patienceMs / 2) void this.#probeOthers(doubt)
    } else if (typeof doubt.others === 'object') {
      if (silentMs >= patienceMs) this.#options.giveUp(doubt.others.alive)
    } else if (doubt.others === 'none') {
      // All are probed again after the interval, because one of them may be starting.
      this.#clearDoubt()
    }
  }

  async #probeOthers(doubt: Doubt): Promise<void> {
    const { line, others } = this.#options
    doubt.others = 'asked'
    const answers = others.map(async (alive) =>
      (await line.probe(alive)) ? { alive } : Promise.reject(),
    )
    doubt.others = await Promise.any(answers).catch(() => 'none' as const)
  }
}
