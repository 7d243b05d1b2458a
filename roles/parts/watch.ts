/**
 * Keeps a process from using parts that do not belong together. Its clients ask here before each
 * call. It has no timer: calls make it look at the parts again.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Binding } from '../../common/binding.ts'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError, isOutage } from '../../common/errors.ts'
import type { GatedCall, PartsGate } from '../../db-customers/api.ts'
import { unlessAborted } from '../../platform/abort.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { expectationOf, isGroup, type Misfit, nameOf } from './judge.ts'
import {
  examine,
  type Findings,
  found,
  needsFounding,
  type Parts,
  record,
  within,
} from './parts.ts'

const LOOK_EVERY_MS = 10_000
/** While a part is refused, or has refused a call. */
const LOOK_AGAIN_MS = 500
const TIMEOUT_MS = 2_000
/** For a process that stops. Its groups may have stopped already. */
const LAST_LOOK_MS = 1_000

export type WatchOptions = {
  /** Called when they are first needed. */
  readonly parts: () => Parts
  /** Only buyer servers record how far the parts have come. Portals only read the bindings. */
  readonly records: 'progress' | 'joins' | 'nothing'
  readonly logger: Pick<Logger, 'error' | 'info'>
}

export class PartsWatch implements PartsGate {
  readonly #options: WatchOptions
  #parts: Parts | undefined
  /** The latest answer of each part that is no misfit. */
  readonly #known = new Map<string, Binding>()
  #expected = new Map<string, string | undefined>()
  #misfits: Findings['misfits'] = new Map()
  #errors: Findings['errors'] = new Map()
  #looking: Promise<void> | undefined
  #lookedAtMs = Number.NEGATIVE_INFINITY

  constructor(options: WatchOptions) {
    this.#options = options
  }

  expectationFor({ part, rpc, isLocal }: GatedCall, deadline: Deadline): string | Promise<string> {
    if (rpc === 'GetBinding' || rpc === 'Bind' || rpc === 'GetStatus') return ''
    // People can browse a group without a majority, which cannot tell its binding.
    return this.#now(part, rpc) ?? (isLocal ? '' : this.#awaited(part, rpc, deadline))
  }

  async doubt(deadline: Deadline): Promise<void> {
    this.#lookAfter(LOOK_AGAIN_MS)
    const timeout = AbortSignal.timeout(
      Math.ceil(Math.min(remainingMs(deadline, Date.now()), TIMEOUT_MS)),
    )
    await unlessAborted(Promise.resolve(this.#looking), timeout).catch(() => undefined)
  }

  /** Records the progress once more, so that a copy from before this moment counts as older. */
  async close(): Promise<void> {
    if (this.#options.records !== 'progress') return
    const last = Promise.resolve(this.#looking).then(() => this.#look())
    await unlessAborted(last, AbortSignal.timeout(LAST_LOOK_MS)).catch(() => undefined)
  }

  /** Undefined: it is not known yet. Throws UNAVAILABLE for a misfit. */
  #now(part: string, rpc: string): string | undefined {
    const misfit = this.#misfits.get(part)
    // An older customers group would give out an id again, and only another part can tell.
    const lacksWitness =
      rpc === 'CreateAccount' && ![...this.#known.keys()].some((one) => one.startsWith('products'))
    const expected = lacksWitness ? undefined : this.#expected.get(part)
    this.#lookAfter(misfit || expected === undefined ? LOOK_AGAIN_MS : LOOK_EVERY_MS)
    if (misfit !== undefined) throw refusal(misfit)
    return expected
  }

  async #awaited(part: string, rpc: string, deadline: Deadline): Promise<string> {
    for (;;) {
      const leftMs = remainingMs(deadline, Date.now())
      const pause = sleep(Math.min(leftMs, LOOK_AGAIN_MS), undefined, { ref: !this.#looking })
      await Promise.race([this.#looking ?? pause, pause])
      const expected = this.#now(part, rpc)
      if (expected !== undefined) return expected
      const error = this.#errors.get(part) ?? [...this.#errors].find(([one]) => isGroup(one))?.[1]
      const givesUp = isGroup(part)
        ? deadline.waitsInOutage === false && isOutage(error)
        : this.#errors.has(part)
      if (leftMs === 0 || givesUp) {
        const message =
          error?.message ?? `Not all parts have answered yet, so ${nameOf(part)} waits`
        throw new AppError('UNAVAILABLE', { message, details: { ...error?.details } })
      }
    }
  }

  #lookAfter(pauseMs: number): void {
    if (this.#looking !== undefined || performance.now() < this.#lookedAtMs + pauseMs) return
    this.#looking = this.#look()
      .catch((err: unknown) => this.#options.logger.error({ err }, 'cannot compare the parts'))
      .finally(() => {
        this.#looking = undefined
        this.#lookedAtMs = performance.now()
      })
  }

  async #look(): Promise<void> {
    this.#parts ??= this.#options.parts()
    const parts = this.#parts
    const { records } = this.#options
    let findings = await examine(parts, { timeoutMs: TIMEOUT_MS, earlier: this.#known })
    if (records === 'nothing') return this.#note(findings)
    if (needsFounding(parts, findings)) {
      await found(parts, within(TIMEOUT_MS)).catch((error: unknown) => {
        if (!(error instanceof AppError)) throw error
      })
      findings = await examine(parts, { timeoutMs: TIMEOUT_MS, earlier: this.#known })
    }
    this.#note(findings)
    const withProgress = records === 'progress'
    const changed = await record(parts, findings, { withProgress, timeoutMs: TIMEOUT_MS })
    this.#note({ ...findings, bindings: changed })
  }

  #note({ bindings, errors, misfits }: Findings): void {
    const { logger } = this.#options
    for (const [part, { found, advice }] of misfits) {
      if (this.#misfits.get(part)?.found !== found) logger.error({ part, advice }, found)
    }
    if (misfits.size === 0 && this.#misfits.size > 0) logger.info('the parts belong together')
    for (const [part, binding] of bindings) this.#known.set(part, binding)
    for (const part of misfits.keys()) this.#known.delete(part)
    const names = [...(this.#parts?.keys() ?? [])]
    this.#expected = new Map(names.map((part) => [part, expectationOf(part, this.#known)]))
    this.#misfits = misfits
    this.#errors = errors
  }
}

export function refusal({ found, advice }: Misfit): AppError {
  const message = `${found.charAt(0).toUpperCase()}${found.slice(1)}. To go on, ${advice}`
  return new AppError('UNAVAILABLE', { message, details: { outage: true } })
}
