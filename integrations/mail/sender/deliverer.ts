/** Makes one attempt with one mail, and decides what becomes of its row. */
import { unreachable } from '../../../common/assert.ts'
import { messageOf } from '../../../common/errors.ts'
import { GROUP_TIME_STEP_MS } from '../../../roles/server/claim.ts'
import type { Addressed, Delivery, Disposition, Letter, Ports } from './ports.ts'
import { DEFERRAL_MS, hasWaitedTooLong, isOutage, nextDelayMs } from './timing.ts'

/** The longest time for which a mail server that has failed is left alone. */
const BACKOFF_MAX_MS = 20_000
/** Another server has had the claim meanwhile, or no mail is left. */
const TROUBLE_FORGOTTEN_MS = 120_000
/** Anybody can name an address that fails doubtfully. If so many do in a row, it is the server. */
const DOUBTS_REPORTED = 3
/** Only after so many do other mails wait, too. */
const DOUBTS_MAX = 50
const PROBLEM_LENGTH_MAX = 300

type Trouble = { readonly problem: string; readonly sinceMs: number; readonly untilMs: number }

export type Attempt = {
  /** Undefined: it was cut short. */
  readonly disposition: Disposition | undefined
  /** The mail server has failed, so the mails that wait need not try. */
  readonly isTrouble?: true
}

/** `maySend` is asked at the last moment. `signal` cuts a connection. */
export type Permit = { readonly maySend: () => boolean; readonly signal: AbortSignal }

export const deferred = (problem: string, delayMs = DEFERRAL_MS): Disposition => ({
  kind: 'postponed',
  delayMs: Math.ceil(delayMs),
  problem,
  isExcused: true,
})

export class Deliverer {
  readonly #ports: Ports
  #trouble: Trouble | undefined
  /** The addresses that have failed doubtfully since the last clear answer. */
  #doubts = new Set<string>()

  constructor(ports: Ports) {
    this.#ports = ports
  }

  /** Whether the mail server is left alone at the moment. */
  get isBackingOff(): boolean {
    return performance.now() < (this.#trouble?.untilMs ?? 0)
  }

  /** For a mail that is not tried, because the mail server has failed. Undefined: try it. */
  defer({ mail }: Addressed): Disposition | undefined {
    if (this.#trouble === undefined || hasWaitedTooLong(mail)) return undefined
    const backoffMs = Math.max(0, this.#trouble.untilMs - performance.now())
    return deferred(this.#trouble.problem, backoffMs + GROUP_TIME_STEP_MS)
  }

  /** Never rejects. */
  async attempt(addressed: Addressed, permit: Permit): Promise<Attempt> {
    let letter: Letter | undefined
    try {
      letter = await this.#ports.write(addressed)
      if (letter === undefined) return { disposition: { kind: 'dropped' } }
      return await this.#deliver(addressed, letter, permit)
    } catch (error) {
      if (permit.signal.aborted) return { disposition: undefined }
      if (isOutage(error)) return { disposition: deferred('A database does not answer') }
      this.#ports.events.failed(`a mail of the kind "${addressed.mail.kind}" has failed`, error)
      const problem = `It cannot be made: ${messageOf(error)}`
      return { disposition: await this.#defer(addressed, letter, problem) }
    }
  }

  async #deliver(addressed: Addressed, letter: Letter, permit: Permit): Promise<Attempt> {
    const { send, keep, events } = this.#ports
    if (!permit.maySend()) return { disposition: undefined }
    if (send === undefined) {
      await keep(addressed, letter)
      return { disposition: { kind: 'kept' } }
    }
    const delivery: Delivery = await send(addressed, letter, permit.signal)
    if (delivery.kind !== 'trouble' && delivery.kind !== 'doubtful') {
      this.#doubts.clear()
      this.#trouble = undefined
      events.trouble(undefined)
    }
    switch (delivery.kind) {
      case 'sent':
        return { disposition: { kind: 'sent' } }
      case 'refused':
        return { disposition: await this.#giveUp(addressed, letter, delivery.problem) }
      case 'deferred':
        return { disposition: await this.#defer(addressed, letter, delivery.problem) }
      case 'doubtful':
        return await this.#doubt(addressed, letter, delivery.problem)
      case 'trouble':
        return {
          disposition: await this.#backOff(addressed, letter, delivery.problem),
          isTrouble: true,
        }
      default:
        return unreachable(delivery)
    }
  }

  async #doubt(addressed: Addressed, letter: Letter, reason: string): Promise<Attempt> {
    const { size } = this.#doubts.add(addressed.to)
    if (size < DOUBTS_REPORTED) return { disposition: await this.#defer(addressed, letter, reason) }
    if (hasWaitedTooLong(addressed.mail)) {
      return { disposition: await this.#giveUp(addressed, letter, reason) }
    }
    if (size >= DOUBTS_MAX) {
      this.#doubts = new Set([...this.#doubts].slice(-DOUBTS_REPORTED))
      return { disposition: await this.#backOff(addressed, letter, reason), isTrouble: true }
    }
    const problem = anonymous(reason, addressed)
    this.#ports.events.trouble(problem)
    return { disposition: deferred(problem, 2 * DEFERRAL_MS) }
  }

  /** The longer the trouble has lasted, the longer the mail server is left alone. */
  async #backOff(addressed: Addressed, letter: Letter, reason: string): Promise<Disposition> {
    const nowMs = performance.now()
    const earlier = this.#trouble
    const goesOn = earlier !== undefined && nowMs - earlier.untilMs < TROUBLE_FORGOTTEN_MS
    const sinceMs = goesOn ? earlier.sinceMs : nowMs
    const backoffMs = Math.min(BACKOFF_MAX_MS, nowMs - sinceMs)
    const problem = anonymous(reason, addressed)
    this.#trouble = { problem, sinceMs, untilMs: nowMs + backoffMs }
    this.#ports.events.trouble(problem)
    if (hasWaitedTooLong(addressed.mail)) return await this.#giveUp(addressed, letter, reason)
    // It comes after the others next time, in case it is the cause.
    return deferred(problem, backoffMs + 2 * GROUP_TIME_STEP_MS)
  }

  async #defer(
    addressed: Addressed,
    letter: Letter | undefined,
    reason: string,
  ): Promise<Disposition> {
    const delayMs = nextDelayMs(addressed.mail)
    if (delayMs === undefined) return await this.#giveUp(addressed, letter, reason)
    return { kind: 'postponed', delayMs, problem: anonymous(reason, addressed), isExcused: false }
  }

  /** The row stays until the outbox has the mail. */
  async #giveUp(
    addressed: Addressed,
    letter: Letter | undefined,
    reason: string,
  ): Promise<Disposition> {
    const { keep, events } = this.#ports
    const { to, mail } = addressed
    const blank = { to, subject: `A mail of the kind "${mail.kind}"`, text: '', html: '' }
    const problem = anonymous(reason, addressed)
    try {
      await keep(addressed, { ...(letter ?? blank), problem: reason })
    } catch (error) {
      if (isOutage(error)) return deferred(problem)
      events.failed('the outbox does not take a mail', error)
    }
    events.givenUp(addressed, problem)
    return { kind: 'given_up' }
  }
}

/** For rows and logs. A mail server may quote the address, a part of it, or a link of the mail. */
export function anonymous(problem: string, { to }: Pick<Addressed, 'to'>): string {
  const local = to.slice(0, to.indexOf('@')).toLowerCase()
  const isPrivate = (word: string): boolean =>
    /@|:\/\/|[\w-]{40}/.test(word) || word.toLowerCase().replace(/^\W+|\W+$/g, '') === local
  const words = problem.replace(/[^!-~]+/g, ' ').split(' ')
  return words
    .map((word) => (isPrivate(word) ? '***' : word))
    .join(' ')
    .slice(0, PROBLEM_LENGTH_MAX)
}
