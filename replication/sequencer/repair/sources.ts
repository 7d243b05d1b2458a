/** Whom a member of a view asks for something that it is missing. */
import { unreachable } from '../../../common/assert.ts'
import type { Random } from '../../../common/random.ts'
import type { Peer, Peers } from '../ordering/peers.ts'
import { type GlobalSequence, sequencerOf, type View } from '../view.ts'
import type { RequestId } from '../wire/message.ts'
import type { Missing, SourceOf } from './repair.ts'

type ViewSources = {
  readonly view: View
  readonly peers: Peers
  readonly random: Random
  /** Whether the member was heard lately. A silent one is not asked first. */
  readonly isHeard: (peer: Peer) => boolean
}

/**
 * Asks the original sender first. After a timeout it asks any member that has the missing thing,
 * preferably one that has it on disk. A request that no entry names is held for certain only by its
 * sender.
 */
export function sourceInView({ view, peers, random, isHeard }: ViewSources): SourceOf {
  const sequencer = (k: GlobalSequence): Peer | undefined => peers.find(sequencerOf(view, k))
  const originOf = (missing: Missing): Peer | undefined => {
    switch (missing.kind) {
      case 'sequence':
        return sequencer(missing.k)
      case 'request':
        return senderOf(peers, missing.id)
      case 'namedRequest':
        return senderOf(peers, missing.id) ?? sequencer(missing.k)
      default:
        return unreachable(missing)
    }
  }
  return (missing, attempts) => {
    const origin = originOf(missing)
    if (missing.kind === 'request') return origin?.id
    if (attempts === 0 && origin !== undefined && isHeard(origin)) return origin.id
    const heard = peers.all.filter(isHeard)
    const durable = heard.filter(({ metadata }) => metadata.receivedUpTo >= missing.k)
    const seen = heard.filter(({ metadata }) => metadata.highestSeen >= missing.k)
    const others = durable.length > 0 ? durable : seen
    const chosen = others[random.integer(0, Math.max(0, others.length - 1))]
    return (chosen ?? sequencer(missing.k) ?? origin)?.id
  }
}

/** Undefined if the sender has restarted since, or is this member. */
export function senderOf(peers: Peers, { sender, incarnation }: RequestId): Peer | undefined {
  const peer = peers.find(sender)
  return peer?.incarnation === incarnation ? peer : undefined
}
