/**
 * Takes one look at the marketplace, and mails the operator if that is due. A mail is recorded
 * before it is sent: on this machine, and in the audit log for the other machines. So a crash can
 * delay a notice by an hour, but neither lose it nor add a mail to that hour.
 */
import { messageOf } from '../../../common/errors.ts'
import type { Delivery } from '../../../integrations/mail/sender/ports.ts'
import {
  afterLog,
  afterLook,
  afterTime,
  type Counts,
  type Digest,
  dueDigest,
  isUndecided,
  type LoggedMail,
  type Memory,
  QUIET_MS,
} from './decide.ts'
import { idOf, LASTING_LOOKS, type Sight } from './notice.ts'

/** With the machine's uptime at which its countdowns had these values. */
export type Saved = Memory & { readonly uptimeMs: number }

/** The right to send the mail of this hour. False withdraws it. It never rejects. */
export type Turn = { end(isSent: boolean): Promise<void> }

export type Ports = {
  /** Since the machine has started. Setting its clock does not change it. */
  uptimeMs(): number
  /** Throws if the disk fails. */
  save(saved: Saved): void
  look(): Promise<Sight>
  /** Newest first. Undefined: the customers group does not answer. */
  readLog(): Promise<readonly LoggedMail[] | undefined>
  /** `taken`: the log has a mail after `serial`. Undefined: the group takes no writes. */
  takeTurn(ids: readonly string[], serial: number): Promise<Turn | 'taken' | undefined>
  send(digest: Digest): Promise<Delivery>
  /** Undefined: a mail has gone out. */
  report(problem: string | undefined): void
}

const LOOK_EVERY_MS = 60_000
const LOOK_AGAIN_MS = 30_000
/** After the mail server has refused the mail. Greylisting asks for about this much. */
const REFUSED_PAUSE_MS = 5 * 60_000

export class Notifier {
  readonly #ports: Ports
  readonly #startedAtMs: number
  #memory: Memory
  #uptimeMs: number
  #counts: Counts = new Map()
  #hasWatched = false
  /** How many looks in a row could not use the audit log. */
  #looksWithoutLog = 0
  #savedText: string

  constructor(ports: Ports, { uptimeMs, ...memory }: Saved) {
    this.#ports = ports
    this.#startedAtMs = ports.uptimeMs()
    this.#memory = memory
    this.#uptimeMs = uptimeMs
    this.#savedText = JSON.stringify(memory)
  }

  /** Resolves with the time until the next one. */
  async round(): Promise<number> {
    // The log comes first. Otherwise it could name what is newer than the look, which would count
    // as resolved.
    const logged = await this.#ports.readLog()
    const sight = await this.#ports.look()
    this.#passTime()
    const watch = { hasWatched: this.#hasWatched }
    const known = logged ? afterLog(this.#memory, logged, watch) : this.#memory
    this.#hasWatched = logged !== undefined
    const { memory, counts } = afterLook(known, this.#counts, sight)
    this.#memory = memory
    this.#counts = counts
    const digest = dueDigest(memory, counts, sight)
    const ids = digest?.fresh.map(idOf) ?? []
    const turn = digest && logged && (await this.#ports.takeTurn(ids, memory.serial))
    const hasLog = (digest ? turn : logged) !== undefined
    this.#looksWithoutLog = hasLog ? 0 : this.#looksWithoutLog + 1
    // A short outage of the log must not make every machine send the mail.
    if (digest && turn !== 'taken' && (hasLog || this.#looksWithoutLog >= LASTING_LOOKS)) {
      await this.#send(digest, turn)
    }
    this.#save()
    return isUndecided(this.#memory, counts, sight) ? LOOK_AGAIN_MS : LOOK_EVERY_MS
  }

  /** A lower uptime means a reboot. How long the machine was off is not known, and not counted. */
  #passTime(): void {
    const nowMs = this.#ports.uptimeMs()
    this.#memory = afterTime(this.#memory, nowMs >= this.#uptimeMs ? nowMs - this.#uptimeMs : nowMs)
    this.#uptimeMs = nowMs
  }

  async #send(digest: Digest, turn: Turn | undefined): Promise<void> {
    this.#beQuiet(QUIET_MS)
    const isRecorded = this.#save() || turn !== undefined
    // Nothing could have recorded a mail of the process before this one either.
    if (!isRecorded && this.#uptimeMs - this.#startedAtMs < QUIET_MS) return this.#beQuiet(0)
    const delivery = await this.#ports.send(digest)
    this.#ports.report(delivery.kind === 'sent' ? undefined : delivery.problem)
    if (delivery.kind === 'sent') {
      this.#memory = { ...this.#memory, told: [...this.#memory.told, ...digest.fresh.map(idOf)] }
      this.#beQuiet(QUIET_MS)
      this.#save()
      await turn?.end(true)
    } else if (!(delivery.kind === 'deferred' && delivery.isUnanswered)) {
      this.#beQuiet(delivery.kind === 'trouble' ? 0 : REFUSED_PAUSE_MS)
      await turn?.end(false)
    }
    // A mail without an answer may have arrived. It keeps its hour, and is then sent again.
  }

  #beQuiet(quietMs: number): void {
    this.#passTime()
    this.#memory = { ...this.#memory, quietMs }
  }

  /** False: the disk fails. It writes only after a change, so an idle machine writes nothing. */
  #save(): boolean {
    const text = JSON.stringify(this.#memory)
    if (text === this.#savedText) return true
    try {
      this.#ports.save({ ...this.#memory, uptimeMs: this.#uptimeMs })
      this.#savedText = text
      return true
    } catch (error) {
      this.#ports.report(`What was told cannot be saved: ${messageOf(error)}`)
      return false
    }
  }
}
