/**
 * Delivers entries in order, once they are stable.
 *
 * Rule: entry k is *stable* when Q members of the view have reported receivedUpTo ≥ k in datagrams
 * of the view; this member counts with what is durable here. Entry k is *delivered* when it is
 * stable, durable here, and all entries before it are delivered.
 */
import { assert } from '../../../common/assert.ts'
import type { Delivered, DeliveredCommand, ProposalId } from '../../protocol.ts'
import { encodeContext } from '../log/disk-format.ts'
import type { OrderedPrefix, SequenceLog } from '../log/sequence-log.ts'
import { type GlobalSequence, higher, logIndexOf, lower, step } from '../view.ts'
import { idsOf, type RequestId } from '../wire/message.ts'
import type { SenderOrder } from './sender-order.ts'
import type { Configuration } from '../configuration.ts'
import { configurationAfter, isChange } from '../log/change.ts'

export type DeliveryOptions = {
  readonly log: SequenceLog
  /** The next localSequences after what is applied. */
  readonly order: SenderOrder
  /** As of what is applied. Undefined: the members have never changed. */
  readonly configuration: Configuration | undefined
  readonly appliedUpTo: GlobalSequence
  /** The proposal of this process that became this request, if there is one. */
  readonly proposalOf: (id: RequestId) => ProposalId | undefined
}

export class Delivery {
  readonly #options: DeliveryOptions
  #order: SenderOrder
  #configuration: Configuration | undefined
  #deliveredUpTo: GlobalSequence
  #appliedUpTo: GlobalSequence
  /** Up to here, entries are applied or wait behind a halt. Flow control goes by this. */
  #releasedUpTo: GlobalSequence
  #appliedDurablyUpTo: GlobalSequence
  /** Sizes of the entries that are delivered and not released yet, in order. */
  readonly #backlog: number[] = []
  #backlogBytes = 0

  constructor(options: DeliveryOptions) {
    this.#options = options
    this.#order = options.order
    this.#configuration = options.configuration
    this.#deliveredUpTo = options.appliedUpTo
    this.#appliedUpTo = options.appliedUpTo
    this.#releasedUpTo = options.appliedUpTo
    this.#appliedDurablyUpTo = options.appliedUpTo
  }

  /** What is delivered, and the next localSequences after it. */
  get prefix(): OrderedPrefix {
    return { upTo: this.#deliveredUpTo, order: this.#order }
  }

  /** That of the last change that is delivered. */
  get configuration(): Configuration | undefined {
    return this.#configuration
  }

  /** A snapshot was installed, and k is its last entry. */
  resetTo(k: GlobalSequence, order: SenderOrder, configuration: Configuration | undefined): void {
    this.#configuration = configuration
    this.#deliveredUpTo = k
    this.#appliedUpTo = k
    this.#releasedUpTo = k
    this.#appliedDurablyUpTo = k
    this.#backlog.length = 0
    this.#backlogBytes = 0
    this.#order = order
  }

  get deliveredUpTo(): GlobalSequence {
    return this.#deliveredUpTo
  }

  get appliedUpTo(): GlobalSequence {
    return this.#appliedUpTo
  }

  /** After a halt, this holds until all that waited behind it is applied. */
  get isHalted(): boolean {
    return this.#appliedUpTo < this.#releasedUpTo
  }

  get appliedDurablyUpTo(): GlobalSequence {
    return this.#appliedDurablyUpTo
  }

  get backlogEntries(): number {
    return this.#backlog.length
  }

  get backlogBytes(): number {
    return this.#backlogBytes
  }

  /** Everything that can be delivered now and was not yet. */
  deliver(stableUpTo: GlobalSequence): Delivered[] {
    const end = lower(stableUpTo, this.#options.log.receivedUpTo)
    const delivered: Delivered[] = []
    while (this.#deliveredUpTo < end) {
      this.#deliveredUpTo = step(this.#deliveredUpTo, 1)
      delivered.push(this.#deliverEntry(this.#deliveredUpTo))
    }
    return delivered
  }

  applied(k: GlobalSequence): void {
    this.#release(k)
    this.#appliedUpTo = higher(this.#appliedUpTo, k)
  }

  /** The entries up to k wait behind a halt. */
  halted(k: GlobalSequence): void {
    this.#release(k)
  }

  #release(k: GlobalSequence): void {
    assert(k <= this.#deliveredUpTo, 'only what was delivered is applied')
    for (; this.#releasedUpTo < k; this.#releasedUpTo = step(this.#releasedUpTo, 1)) {
      this.#backlogBytes -= this.#backlog.shift() ?? 0
    }
  }

  appliedDurably(k: GlobalSequence): void {
    assert(k <= this.#deliveredUpTo, 'only what was delivered is applied')
    this.#appliedDurablyUpTo = higher(this.#appliedDurablyUpTo, k)
  }

  #deliverEntry(k: GlobalSequence): Delivered {
    const { log, proposalOf } = this.#options
    const entry = log.entry(k)
    const { sequence, payloads } = entry
    const commands: DeliveredCommand[] = []
    let sizeBytes = 0
    idsOf(sequence.names).forEach((id, place) => {
      const command = { proposal: proposalOf(id), payload: payloads[place] as Uint8Array }
      if (!isChange(command.payload)) commands.push(command)
      sizeBytes += command.payload.length
    })
    if (commands.length < payloads.length) {
      const epoch = this.#configuration?.epoch ?? 0
      this.#configuration = configurationAfter(entry, epoch) ?? this.#configuration
    }
    // No request is delivered twice: the log has checked the sender order when it took the entry
    // in.
    for (const run of sequence.names) this.#order.add(run)
    this.#backlog.push(sizeBytes)
    this.#backlogBytes += sizeBytes
    const context = encodeContext(sequence.viewId, this.#order, this.#configuration)
    return { index: logIndexOf(k), commands, context }
  }
}
