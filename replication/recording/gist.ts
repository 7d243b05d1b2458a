/** Says in a few fields what a message of either protocol is about, and how a member stands. */
import type { RaftMessage } from '../raft/types.ts'
import type { GroupStatus } from '../replicated-log.ts'
import type { SequencerMessage } from '../sequencer/wire/message.ts'
import type { Gist, Stage, Standing } from './events.ts'

export function raftGist(message: RaftMessage): Gist[] {
  const name = message.kind
  if ('granted' in message) return [{ name, granted: message.granted }]
  if (name === 'append') return [{ name, index: message.prevIndex + message.entries.length }]
  return [name === 'appendAccepted' ? { name, index: message.matchIndex } : { name }]
}

/** One for each kind of part. Entry k of the sequencer has the log index k + 1. */
export function sequencerGist({ header, parts }: SequencerMessage): Gist[] {
  if (parts.length === 0) return [{ name: 'status', index: header.metadata.receivedUpTo + 1 }]
  const byKind = new Map<string, Gist>()
  for (const part of parts) {
    const name = part.kind
    byKind.set(
      name,
      name === 'sequence' ? { name, index: part.sequence.globalSequence + 1 } : { name },
    )
  }
  return [...byKind.values()]
}

type Summary = Record<Stage, number> & { standing: Standing; turn: number | undefined }

/** The fields that this file reads of `protocolDetails` (raft/status.ts, sequencer/status.ts). */
type RaftDetails = { role: string; term: number; leader: number | null } & Record<
  'durableIndex' | 'deliveredIndex',
  number
>
type SequencerDetails = {
  state: string
  viewId: string | undefined
  viewMembers: number[] | undefined
  nextSequencer: number | undefined
  transitions: { reason: string }[]
} & Record<'receivedUpTo' | 'deliveredUpTo', number>

export function summaryOf({
  protocol,
  protocolDetails,
  appliedIndex: applied,
}: GroupStatus): Summary {
  if (protocol === 'raft') {
    const { role, term, leader, durableIndex, deliveredIndex } = protocolDetails as RaftDetails
    const standing = { state: role, termOrView: term, leader: leader ?? undefined }
    return { standing, turn: undefined, logged: durableIndex, committed: deliveredIndex, applied }
  }
  const details = protocolDetails as SequencerDetails
  const { state, viewId, viewMembers: view, transitions } = details
  const termOrView = viewId === undefined ? undefined : Number.parseInt(viewId, 10)
  return {
    standing: { state, termOrView, view, reason: transitions.at(-1)?.reason },
    turn: details.nextSequencer,
    logged: details.receivedUpTo + 1,
    committed: details.deliveredUpTo + 1,
    applied,
  }
}
