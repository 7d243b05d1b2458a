/**
 * Finds out what a member of a view is missing.
 *
 * A member knows that something exists from a higher entry, from a sequence message that names it,
 * or from the reports of others. If the original sender reports it, it was sent before that report
 * (see outbox.ts). So it was lost, or overtaken by the report.
 */
import type { ViewState } from '../membership/states.ts'
import type { Node } from '../node.ts'
import { higher, sequencerOf } from '../view.ts'
import type { Missing } from './repair.ts'
import { senderOf } from './sources.ts'

/** How many of each kind are considered at a time. */
const missingMax = { sequences: 64, namedRequests: 256, requestsOfSender: 64 }

export function findMissing(
  { log, pool }: Node,
  { highestSeen, peers, view }: ViewState,
): Missing[] {
  const highest = higher(highestSeen, peers.highestSeen())
  const missing: Missing[] = []
  for (const k of log.missingSequences(highest, missingMax.sequences)) {
    const sequencer = peers.find(sequencerOf(view, k))
    const isSent = sequencer !== undefined && sequencer.metadata.highestSeen >= k
    missing.push({ kind: 'sequence', k, isSent })
  }
  for (const { id, k } of log.missingRequests(missingMax.namedRequests)) {
    const sender = senderOf(peers, id)
    const isSent = sender !== undefined && sender.metadata.requestsSentUpTo >= id.localSequence
    missing.push({ kind: 'namedRequest', id, k, isSent })
  }
  for (const { id: sender, incarnation, metadata } of peers.all) {
    const stream = { sender, incarnation }
    for (const id of pool.gaps(stream, metadata.requestsSentUpTo, missingMax.requestsOfSender)) {
      missing.push({ kind: 'request', id, isSent: true })
    }
  }
  return missing
}
