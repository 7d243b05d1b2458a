/**
 * Answers retransmit requests. What was just sent to a member is not sent to it again, and each
 * member gets a limited amount per tick: repair must not cause a storm.
 */
import type { MemberId } from '../../../common/member.ts'
import type { SequencerConfig } from '../config.ts'
import type { SequenceLog } from '../log/sequence-log.ts'
import type { RequestPool } from '../ordering/request-pool.ts'
import { step } from '../view.ts'
import {
  idsOf,
  type Part,
  requestKey,
  requestParts,
  type RetransmitRequestPart,
} from '../wire/message.ts'
import type { RepairCounters } from './repair.ts'

const maxRemembered = 20_000
const maxWaiting = 256
/** Sequence messages are small. */
const sequenceBytes = 64

export type RetransmitterOptions = {
  /** Entries may be sent before they are durable here: they promise nothing. */
  readonly log: Pick<SequenceLog, 'get'>
  readonly pool: RequestPool
  readonly config: Pick<SequencerConfig, 'repairMinMs' | 'retransmitMaxBytes'>
  readonly counters: RepairCounters
}

type Answer = { readonly to: MemberId; readonly parts: readonly Part[] }

export class Retransmitter {
  readonly #options: RetransmitterOptions
  readonly #waiting: { readonly from: MemberId; readonly request: RetransmitRequestPart }[] = []
  /** When each thing was last sent to each member, the oldest first. */
  readonly #recent = new Map<string, number>()
  readonly #sentBytes = new Map<MemberId, number>()

  constructor(options: RetransmitterOptions) {
    this.#options = options
  }

  tick(): void {
    this.#sentBytes.clear()
  }

  /** Answered with the next Ready. Above a limit it is dropped: the member will ask again. */
  request(from: MemberId, request: RetransmitRequestPart): void {
    if (this.#waiting.length < maxWaiting) this.#waiting.push({ from, request })
  }

  /** An answer without parts is a status. */
  takeAnswers(nowMs: number): Answer[] {
    if (this.#waiting.length === 0) return []
    this.#forgetRecent(nowMs)
    const answers: Answer[] = []
    for (const { from, request } of this.#waiting.splice(0)) {
      const isForStatus = request.sequences.length === 0 && request.requests.length === 0
      const parts = this.#answer(from, request, nowMs)
      if (isForStatus || parts.length > 0) answers.push({ to: from, parts })
    }
    return answers
  }

  /** Requests first, so that a sequence message finds the requests that it names. */
  #answer(to: MemberId, request: RetransmitRequestPart, nowMs: number): Part[] {
    const { counters, log, pool } = this.#options
    const sequences: Part[] = []
    for (const { first, count } of request.sequences) {
      for (let offset = 0; offset < count; offset += 1) {
        const sequence = log.get(step(first, offset))
        if (sequence === undefined) continue
        const key = `${to}:k${sequence.globalSequence}`
        if (this.#maySend(to, key, sequenceBytes, nowMs)) {
          sequences.push({ kind: 'sequence', sequence })
        }
      }
    }
    const requests: Part[] = []
    for (const id of idsOf(request.requests)) {
      const payload = pool.payload(id)
      if (payload === undefined) continue
      const key = `${to}:${requestKey(id)}`
      if (this.#maySend(to, key, payload.length, nowMs)) requests.push(...requestParts(id, payload))
    }
    counters.answered += requests.length + sequences.length
    return [...requests, ...sequences]
  }

  #maySend(to: MemberId, key: string, sizeBytes: number, nowMs: number): boolean {
    const { config, counters } = this.#options
    const sentBytes = this.#sentBytes.get(to) ?? 0
    const hasRoom = sentBytes === 0 || sentBytes + sizeBytes <= config.retransmitMaxBytes
    if (this.#recent.has(key) || this.#recent.size >= maxRemembered || !hasRoom) {
      counters.suppressed += 1
      return false
    }
    this.#recent.set(key, nowMs)
    this.#sentBytes.set(to, sentBytes + sizeBytes)
    return true
  }

  /**
   * Within half of the shortest timeout, a repeated request may only have crossed the answer. After
   * that, it means that the answer was lost.
   */
  #forgetRecent(nowMs: number): void {
    for (const [key, sentMs] of this.#recent) {
      if (nowMs - sentMs <= this.#options.config.repairMinMs / 2) return
      this.#recent.delete(key)
    }
  }
}
