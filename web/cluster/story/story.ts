/** Turns events into sentences: what happens to processes, and how both protocols deal with it. */
import { type ClusterEvent, slowDelayMs } from '../../../operations/cluster/page/events.ts'
import {
  type EventOf,
  groupOf,
  isReachable,
  majorityOf,
  runsRaft,
  type Step,
  type Told,
} from './steps.ts'
import { Known } from './known.ts'
import { tellRaft, tellRaftMessage } from './raft.ts'
import { tellSequencer } from './sequencer.ts'

const failures = {
  killed: 'is killed',
  paused: 'is paused',
  cutOff: 'is cut off from the others',
  silent: 'does not answer',
}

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

/** How the group of a process stands without it. */
function situationOf(process: string, known: Known) {
  const members = known.peersOf(process).length + 1
  const others = known.reachablePeersOf(process).length
  return {
    members,
    others,
    /** How many members the others lack for a majority. */
    lacking: majorityOf(members) - others,
    isRaft: runsRaft(process),
    isLeader: known.standings.get(process)?.state === 'leader',
  }
}

/** Tells that a process has failed or is back, and what that means for its group. */
function tellCondition(event: EventOf<'condition'>, known: Known): Told {
  const { process, condition } = event
  if (condition === 'silent' && known.conditions.get(process) === 'killed')
    return { text: `${process} is starting again.` }
  if (condition === 'slow') return tellSlow(process, known)
  if (condition === 'up') return tellReturn(process, known)
  const what = `${process} ${failures[condition]}`
  if (groupOf(process) !== undefined) return tellFailure(event, what, known)
  return { text: `${what}, ${withoutServer(process, known)}.`, tone: 'warning' }
}

function withoutServer(process: string, known: Known): string {
  if (process === 'payment') return 'so purchases wait for it'
  const kind = process.replace(/\d+$/, '')
  const hasOthers = known.reachablePeersOf(process).some((peer) => peer.startsWith(kind))
  return hasOthers
    ? 'but it keeps nothing, so its clients repeat their requests at another server'
    : 'and no other server of its kind is left, so its clients get no answer'
}

function tellSlow(process: string, known: Known): Told {
  const { isRaft, members } = situationOf(process, known)
  const quick = known.peersOf(process).filter((peer) => known.conditions.get(peer) === 'up')
  const hasQuickLeader = quick.some((peer) => known.standings.get(peer)?.state === 'leader')
  const what = `All messages of ${process} now take ${slowDelayMs} ms longer`
  const tone = 'warning'
  if (!isRaft)
    return {
      text: `${what}: a write waits for it whenever the turn is its own.`,
      tone,
      rule: 'sequencerWrite',
    }
  const effect =
    !hasQuickLeader || quick.length < majorityOf(members)
      ? 'every write now waits for a slow member'
      : 'most writes do not wait for it, because the others are a majority'
  return { text: `${what}: ${effect}.`, tone, rule: 'followers' }
}

function tellReturn(process: string, known: Known): Told {
  if (groupOf(process) === undefined) return { text: `${process} is back.`, tone: 'good' }
  const { isRaft, lacking } = situationOf(process, known)
  const back = (effect: string): Told => ({
    text: `${process} is back${effect}.`,
    tone: 'good',
    rule: isRaft ? 'comeBack' : 'catchUp',
  })
  if (isReachable(known.conditions.get(process))) return back(' at full speed')
  if (lacking > 1) return back(', but there is still no majority')
  return back(
    lacking === 1 ? ', so there is a majority again' : ', and gets the writes that it has missed',
  )
}

function tellFailure(event: EventOf<'condition'>, what: string, known: Known): Told {
  const { members, others, lacking, isRaft, isLeader } = situationOf(event.process, known)
  if (!isReachable(known.conditions.get(event.process)))
    return { text: `${what}.`, tone: 'warning' }
  if (isRaft && !isLeader && lacking <= 0) {
    const text = `${what}, but the other ${others} are still a majority, so the group does not need it.`
    return { text, tone: 'warning', rule: 'raftWrite' }
  }
  known.writesStop(event)
  if (lacking > 0) {
    const text = `${what}: only ${others} of ${members} are left, which is not a majority, so the group refuses to work rather than risk two different logs.`
    return { text, tone: 'bad', rule: isRaft ? 'election' : 'noView' }
  }
  const text = isRaft
    ? `The leader ${what}, so writes wait until the others miss its heartbeats and elect a new one.`
    : `${what}, and nobody else may take its turn, so writes wait until the others agree on a view without it.`
  return { text, tone: 'bad', rule: isRaft ? 'election' : 'viewChange' }
}
