/** Latencies and errors of named operations, their summary, and a closed loop of calls. */
import { setTimeout as sleep } from 'node:timers/promises'

export type OperationSummary = {
  readonly operation: string
  readonly calls: number
  readonly meanMs: number
  readonly p50Ms: number
  readonly p95Ms: number
  readonly p99Ms: number
  readonly worstMs: number
}

export type RunSummary = {
  /** Successful calls per second, over the measured time. */
  readonly callsPerSecond: number
  readonly calls: number
  /** By operation and error code. Errors never count in latencies. */
  readonly errors: Readonly<Record<string, number>>
  readonly errorCount: number
  readonly operations: readonly OperationSummary[]
  /** All operations together. */
  readonly all: OperationSummary
  /** The longest time in which no client got an answer, also if it lasts until the end. */
  readonly longestGapMs: number
}

/** What one process measured, as plain data. Recordings of several processes make one summary. */
export type Recording = {
  readonly elapsedMs: number
  readonly latenciesMs: Readonly<Record<string, readonly number[]>>
  readonly errors: Readonly<Record<string, number>>
  readonly longestGapMs: number
}

export class Recorder {
  readonly #latenciesMs = new Map<string, number[]>()
  readonly #errors = new Map<string, number>()
  readonly #nowMs: () => number
  readonly #endsGap: (operation: string) => boolean
  #startedAtMs: number
  #lastAnswerAtMs: number
  #longestGapMs = 0

  /** `endsGap`: the operations whose answers count for the longest gap. */
  constructor(
    nowMs: () => number = () => performance.now(),
    endsGap: (operation: string) => boolean = () => true,
  ) {
    this.#endsGap = endsGap
    this.#nowMs = nowMs
    this.#startedAtMs = nowMs()
    this.#lastAnswerAtMs = this.#startedAtMs
  }

  /** Forgets everything measured so far. Called at the end of the warm-up. */
  restart(): void {
    this.#latenciesMs.clear()
    this.#errors.clear()
    this.#startedAtMs = this.#nowMs()
    this.#lastAnswerAtMs = this.#startedAtMs
    this.#longestGapMs = 0
  }

  /**
   * Runs and times one call. An error is counted under `codeOf(error)`; the result is undefined.
   */
  async measure<T>(
    operation: string,
    call: () => Promise<T>,
    codeOf: (error: unknown) => string,
  ): Promise<T | undefined> {
    const startedAtMs = this.#nowMs()
    try {
      const result = await call()
      this.#answered(operation, startedAtMs)
      return result
    } catch (error) {
      const key = `${operation} ${codeOf(error)}`
      this.#errors.set(key, (this.#errors.get(key) ?? 0) + 1)
      return undefined
    }
  }

  #answered(operation: string, startedAtMs: number): void {
    const nowMs = this.#nowMs()
    if (this.#endsGap(operation)) {
      this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#lastAnswerAtMs)
      this.#lastAnswerAtMs = nowMs
    }
    const latencies = this.#latenciesMs.get(operation)
    if (latencies === undefined) this.#latenciesMs.set(operation, [nowMs - startedAtMs])
    else latencies.push(nowMs - startedAtMs)
  }

  recording(): Recording {
    return {
      elapsedMs: Math.max(1, this.#nowMs() - this.#startedAtMs),
      latenciesMs: Object.fromEntries(this.#latenciesMs),
      errors: Object.fromEntries(this.#errors),
      longestGapMs: Math.max(this.#longestGapMs, this.#nowMs() - this.#lastAnswerAtMs),
    }
  }

  summary(): RunSummary {
    return summariseRecordings([this.recording()])
  }
}

/** Adds up rates and counts. The longest gap is that of the process that had it. */
export function summariseRecordings(recordings: readonly Recording[]): RunSummary {
  const latencies = new Map<string, number[]>()
  const errors = new Map<string, number>()
  let callsPerSecond = 0
  for (const one of recordings) {
    const calls = Object.values(one.latenciesMs).reduce((sum, { length }) => sum + length, 0)
    callsPerSecond += (calls * 1_000) / one.elapsedMs
    for (const [operation, values] of Object.entries(one.latenciesMs)) {
      latencies.set(operation, (latencies.get(operation) ?? []).concat(values))
    }
    for (const [what, count] of Object.entries(one.errors)) {
      errors.set(what, (errors.get(what) ?? 0) + count)
    }
  }
  const all = summarise('all', [...latencies.values()].flat())
  return {
    callsPerSecond,
    calls: all.calls,
    errors: Object.fromEntries([...errors.entries()].sort()),
    errorCount: [...errors.values()].reduce((sum, count) => sum + count, 0),
    operations: [...latencies]
      .map(([operation, values]) => summarise(operation, values))
      .sort((a, b) => a.operation.localeCompare(b.operation, 'en')),
    all,
    longestGapMs: Math.max(0, ...recordings.map(({ longestGapMs }) => longestGapMs)),
  }
}

/** Percentiles by nearest rank; 0 for no calls. */
export function summarise(operation: string, latenciesMs: readonly number[]): OperationSummary {
  const sorted = Float64Array.from(latenciesMs).sort()
  const at = (share: number): number =>
    sorted[Math.min(sorted.length - 1, Math.ceil(share * sorted.length) - 1)] ?? 0
  const sum = sorted.reduce((total, one) => total + one, 0)
  return {
    operation,
    calls: sorted.length,
    meanMs: sorted.length === 0 ? 0 : sum / sorted.length,
    p50Ms: at(0.5),
    p95Ms: at(0.95),
    p99Ms: at(0.99),
    worstMs: sorted.at(-1) ?? 0,
  }
}

export type ClosedLoop = {
  /** The operation under which the calls are counted. */
  readonly name: string
  readonly outstanding: number
  readonly warmUpMs: number
  readonly measuredMs: number
  call(): Promise<unknown>
  codeOf(error: unknown): string
  readonly signal?: AbortSignal | undefined
}

/** After a refusal, so that a member that refuses at once is not asked 10,000 times a second. */
const afterErrorMs = 5

/**
 * Keeps `outstanding` calls under way: each is followed by the next. Rejects when `signal` aborts.
 * No call is under way any more when it resolves or rejects.
 */
export async function runClosedLoop(loop: ClosedLoop): Promise<Recording> {
  const { name, outstanding, call, codeOf, signal } = loop
  const recorder = new Recorder()
  let isFinished = false
  const callAgainAndAgain = async (): Promise<void> => {
    while (!isFinished) {
      const answered = await recorder.measure(name, () => call().then(() => true), codeOf)
      if (answered === undefined) await sleep(afterErrorMs)
    }
  }
  const running = Array.from({ length: outstanding }, callAgainAndAgain)
  try {
    await sleep(loop.warmUpMs, undefined, { signal })
    recorder.restart()
    await sleep(loop.measuredMs, undefined, { signal })
    return recorder.recording()
  } finally {
    isFinished = true
    await Promise.all(running)
  }
}
