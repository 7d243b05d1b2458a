/** Turns events into sentences: what happens to processes, and how both protocols deal with it. */
import type { ClusterEvent } from '../../../operations/cluster/page/events.ts'
import { runsRaft, type Step, type Told } from './steps.ts'
import { tellCondition } from './conditions.ts'
import { Known } from './known.ts'
import { tellRaft, tellRaftMessage } from './raft.ts'
import { tellSequencer } from './sequencer.ts'

/** The few events that a story needs. They can be kept for longer than the others. */
export function isHistory(event: ClusterEvent): boolean {
  if (event.kind !== 'sent') return event.kind === 'standing' || event.kind === 'condition'
  return event.name === 'installSnapshot' || (event.name === 'voteReply' && event.granted === true)
}

/** `events`: in their order. The first of each kind and process only says how things stood. */
export function tellStory(events: readonly ClusterEvent[], processes: readonly string[]): Step[] {
  const known = new Known(processes)
  return events.flatMap((event) => {
    const told = tell(event, known)
    known.note(event)
    return told === undefined ? [] : { ...told, atMs: event.atMs, process: event.process }
  })
}

function tell(event: ClusterEvent, known: Known): Told | undefined {
  const { process } = event
  if (event.kind === 'sent') return tellRaftMessage(event, known)
  if (event.kind === 'condition')
    return known.conditions.has(process) ? tellCondition(event, known) : undefined
  if (event.kind !== 'standing' || !known.standings.has(process)) return undefined
  return runsRaft(process) ? tellRaft(event, known) : tellSequencer(event, known)
}
