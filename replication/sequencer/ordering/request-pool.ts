/**
 * The requests that this member holds: those of current incarnations that are not ordered yet, and
 * those that entries in the log name.
 *
 * A request that no entry names yet may be forgotten at any time. The member that orders it holds
 * it, and sends it to those that miss it.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import { Slab, joined } from '../../../common/bytes.ts'
import { type Incarnation, type LocalSequence, step } from '../view.ts'
import {
  chunkBytes,
  type RequestId,
  requestKey,
  type RequestPart,
  type RequestRun,
} from '../wire/message.ts'

/** One incarnation of one sender. */
type StreamId = Omit<RequestId, 'localSequence'>

type Stream = {
  readonly held: Map<LocalSequence, Uint8Array>
  /** All requests before it are ordered. */
  nextUnordered: LocalSequence
  /** The first from nextUnordered on that is not held. */
  firstGap: LocalSequence
  unorderedBytes: number
}

/** A large request of which some chunks have arrived. */
type Partial = { readonly chunks: (Uint8Array | undefined)[]; missing: number }

export type PoolLimits = {
  readonly requestMaxBytes: number
  readonly heldRequestsMax: number
  readonly heldRequestsMaxBytes: number
  readonly partialRequestsMaxBytes: number
}

export class RequestPool {
  readonly #limits: PoolLimits
  readonly #senders = new Map<MemberId, Map<Incarnation, Stream>>()
  readonly #partials = new Map<string, Partial>()
  /** Room for all chunks of the partial requests. */
  #reservedBytes = 0
  readonly #slab = new Slab()

  constructor(limits: PoolLimits) {
    this.#limits = limits
  }

  payload(id: RequestId): Uint8Array | undefined {
    return this.#find(id)?.held.get(id.localSequence)
  }

  has(id: RequestId): boolean {
    return this.payload(id) !== undefined
  }

  /** Whether there is room for a request of a current incarnation that no entry names yet. */
  admits({ id, chunks }: RequestPart): boolean {
    const { heldRequestsMax, heldRequestsMaxBytes } = this.#limits
    const stream = this.#streamOf(id)
    const distance = id.localSequence - stream.nextUnordered
    if (distance < 0 || distance >= heldRequestsMax) return false
    // The next one in order always finds room, so that a full pool cannot block the group.
    const fits = stream.unorderedBytes + chunks * chunkBytes <= heldRequestsMaxBytes
    return fits || id.localSequence === stream.firstGap
  }

  /** Adds a chunk. True if the request is complete now, and was not held before. */
  add(part: RequestPart): boolean {
    if (this.has(part.id)) return false
    const payload = part.chunks === 1 ? this.#slab.copy(part.bytes) : this.#assemble(part)
    if (payload === undefined || payload.length > this.#limits.requestMaxBytes) return false
    this.hold(part.id, payload)
    return true
  }

  hold(id: RequestId, payload: Uint8Array): void {
    const stream = this.#streamOf(id)
    assert(!stream.held.has(id.localSequence), 'a request is held once')
    stream.held.set(id.localSequence, payload)
    if (id.localSequence < stream.nextUnordered) return
    stream.unorderedBytes += payload.length
    closeGap(stream)
  }

  /** An entry names these requests. Returns those that are not held. */
  markOrdered(run: RequestRun): RequestId[] {
    const { sender, incarnation } = run
    const stream = this.#streamOf(run)
    const missing: RequestId[] = []
    const end = step(run.first, run.count)
    for (
      let localSequence = run.first;
      localSequence < end;
      localSequence = step(localSequence, 1)
    ) {
      const payload = stream.held.get(localSequence)
      if (payload === undefined) missing.push({ sender, incarnation, localSequence })
      else if (localSequence >= stream.nextUnordered) stream.unorderedBytes -= payload.length
    }
    advance(stream, end)
    return missing
  }

  /** The log has ordered all requests before `next`, perhaps in entries that are trimmed. */
  startAt(id: StreamId, next: LocalSequence): void {
    advance(this.#streamOf(id), next)
  }

  /**
   * The log was cut: forgets the requests that it no longer names. `next` returns the localSequence
   * that the log expects next in a stream. It is undefined for incarnations that the log refuses.
   * Of those, nothing was cut.
   */
  forgetUnordered(
    next: (sender: MemberId, incarnation: Incarnation) => LocalSequence | undefined,
  ): void {
    for (const [sender, streams] of this.#senders) {
      for (const [incarnation, stream] of streams) {
        const first = next(sender, incarnation) ?? stream.nextUnordered
        for (const localSequence of [...stream.held.keys()]) {
          if (localSequence >= first) stream.held.delete(localSequence)
        }
        stream.nextUnordered = first
        stream.firstGap = first
        stream.unorderedBytes = 0
        if (stream.held.size === 0) streams.delete(incarnation)
      }
    }
    this.#clearPartials()
  }

  /** A snapshot was installed. */
  clear(): void {
    this.#senders.clear()
    this.#clearPartials()
  }

  /** Requests that could be ordered now: from the next in order up to the first gap. */
  eligible(sender: MemberId, incarnation: Incarnation): { first: LocalSequence; count: number } {
    const stream = this.#find({ sender, incarnation })
    if (stream === undefined) return { first: 0 as LocalSequence, count: 0 }
    return { first: stream.nextUnordered, count: stream.firstGap - stream.nextUnordered }
  }

  /** How many requests of the run, from its first on, have together at most `maxBytes`. */
  fitting(run: RequestRun, maxBytes: number): { count: number; sizeBytes: number } {
    const held = this.#find(run)?.held
    let count = 0
    let sizeBytes = 0
    for (; count < run.count; count += 1) {
      const payloadBytes = held?.get(step(run.first, count))?.length ?? 0
      if (sizeBytes + payloadBytes > maxBytes) break
      sizeBytes += payloadBytes
    }
    return { count, sizeBytes }
  }

  /** At most `max` requests that are not held, although their sender has reported them. */
  gaps(id: StreamId, sentUpTo: LocalSequence, max: number): RequestId[] {
    if (sentUpTo < 0) return []
    const { sender, incarnation } = id
    const stream = this.#streamOf(id)
    const end = Math.min(sentUpTo, stream.nextUnordered + this.#limits.heldRequestsMax - 1)
    const gaps: RequestId[] = []
    for (let at = stream.firstGap; at <= end && gaps.length < max; at = step(at, 1)) {
      if (!stream.held.has(at)) gaps.push({ sender, incarnation, localSequence: at })
    }
    return gaps
  }

  /**
   * The entry that names the run was trimmed. `isCurrent`: the sender still runs in this
   * incarnation.
   */
  release(run: RequestRun, isCurrent: boolean): void {
    const streams = this.#senders.get(run.sender)
    const stream = streams?.get(run.incarnation)
    if (stream === undefined) return
    for (let offset = 0; offset < run.count; offset += 1) {
      stream.held.delete(step(run.first, offset))
    }
    // The stream of a current incarnation stays: it knows which request comes next.
    if (!isCurrent && stream.held.size === 0) streams?.delete(run.incarnation)
  }

  #find({ sender, incarnation }: StreamId): Stream | undefined {
    return this.#senders.get(sender)?.get(incarnation)
  }

  #streamOf(id: StreamId): Stream {
    const existing = this.#find(id)
    if (existing !== undefined) return existing
    const start = 0 as LocalSequence
    const stream = {
      held: new Map<LocalSequence, Uint8Array>(),
      nextUnordered: start,
      firstGap: start,
      unorderedBytes: 0,
    }
    const streams = this.#senders.get(id.sender) ?? new Map<Incarnation, Stream>()
    this.#senders.set(id.sender, streams)
    streams.set(id.incarnation, stream)
    return stream
  }

  /** The whole payload once its last chunk is here. A request that finds no room is dropped. */
  #assemble({ id, chunk, chunks, bytes }: RequestPart): Uint8Array | undefined {
    const { requestMaxBytes, partialRequestsMaxBytes } = this.#limits
    if ((chunks - 1) * chunkBytes >= requestMaxBytes) return undefined
    const key = requestKey(id)
    let partial = this.#partials.get(key)
    if (partial === undefined) {
      const neededBytes = chunks * chunkBytes
      if (this.#reservedBytes + neededBytes > partialRequestsMaxBytes) return undefined
      this.#reservedBytes += neededBytes
      partial = { chunks: new Array<undefined>(chunks).fill(undefined), missing: chunks }
      this.#partials.set(key, partial)
    }
    if (partial.chunks.length !== chunks || partial.chunks[chunk] !== undefined) return undefined
    partial.chunks[chunk] = bytes.slice()
    partial.missing -= 1
    if (partial.missing > 0) return undefined
    this.#partials.delete(key)
    this.#reservedBytes -= chunks * chunkBytes
    return joined(partial.chunks as Uint8Array[])
  }

  #clearPartials(): void {
    this.#partials.clear()
    this.#reservedBytes = 0
  }
}

function advance(stream: Stream, next: LocalSequence): void {
  if (next > stream.nextUnordered) stream.nextUnordered = next
  if (stream.firstGap < stream.nextUnordered) stream.firstGap = stream.nextUnordered
  closeGap(stream)
}

function closeGap(stream: Stream): void {
  while (stream.held.has(stream.firstGap)) stream.firstGap = step(stream.firstGap, 1)
}
