/** Tells what happens to the processes of a cluster, and how both protocols deal with it. */
import {
  type ClusterEvent,
  type Condition,
  slowDelayMs,
} from '../../launcher/cluster-page/events.ts'
import type { Standing } from '../../replication/recording/events.ts'
import { listed } from '../kit/words.ts'
import { durationText, type EventOf, groupOf, majorityOf, type Step, type Told } from './steps.ts'

export const isReachable = (condition: Condition | undefined): boolean =>
  condition === 'up' || condition === 'slow'

/** The few events that a story needs. They can be kept for longer than the others. */
export function isHistory(event: ClusterEvent): boolean {
  if (event.kind === 'sent')
    return (
      event.name === 'installSnapshot' || (event.name === 'voteReply' && event.granted === true)
    )
  return event.kind === 'standing' || event.kind === 'condition'
}

/** What is known of the cluster so far, while the story is told. */
type Known = {
  readonly processes: readonly string[]
  readonly conditions: Map<string, Condition>
  /** Null: the process has ended, and its next standing is that of a new start. */
  readonly standings: Map<string, Standing | null>
  /** By group: since when it has been unable to take writes, if this story has seen that begin. */
  readonly troubleSinceMs: Map<string, number>
  /** What is told once, however many members do it and however often. */
  readonly told: Set<string>
  /** The number of the latest view. */
  view: number
}

/** `events`: in their order. The first of each kind and process only says how things stood. */
export function tellStory(events: readonly ClusterEvent[], processes: readonly string[]): Step[] {
  const known: Known = {
    processes,
    conditions: new Map(),
    standings: new Map(),
    troubleSinceMs: new Map(),
    told: new Set(),
    view: 0,
  }
  return events.flatMap((event) =>
    tell(event, known).map((told) => ({ ...told, atMs: event.atMs, process: event.process })),
  )
}

function tell(event: ClusterEvent, known: Known): Told[] {
  const { process } = event
  if (event.kind === 'sent') return tellMessage(event, known)
  if (event.kind === 'condition') {
    const before = known.conditions.get(process)
    const told = before === undefined ? [] : tellCondition(event, before, known)
    known.conditions.set(process, event.condition)
    if (event.condition === 'killed') known.standings.set(process, null)
    return told
  }
  if (event.kind !== 'standing') return []
  const before = known.standings.get(process)
  known.standings.set(process, event.standing)
  const isRaft = groupOf(process) === 'products'
  const told = before === undefined ? [] : (isRaft ? tellRole : tellState)(event, before, known)
  if (!isRaft) known.view = Math.max(known.view, event.standing.round ?? 0)
  return told
}

function once(known: Known, key: string, told: Told): Told[] {
  if (known.told.has(key)) return []
  known.told.add(key)
  return [told]
}

const membersOf = ({ processes }: Known, process: string): string[] =>
  processes.filter((one) => groupOf(one) === groupOf(process))
const toOthers = (known: Known, from: string) =>
  membersOf(known, from).flatMap((to) => (to === from ? [] : [[from, to] as const]))

/** `, 612 ms after …`, if the trouble of this group had a known beginning. It is over now. */
function troubleEnds({ process, atMs }: ClusterEvent, known: Known): string {
  const sinceMs = known.troubleSinceMs.get(groupOf(process) ?? '')
  known.troubleSinceMs.delete(groupOf(process) ?? '')
  return sinceMs === undefined ? '' : `, ${durationText(atMs - sinceMs)} after the failure`
}

const faults = {
  killed: 'is killed',
  paused: 'is paused',
  cutOff: 'is cut off from the others',
  silent: 'does not answer',
}

function tellCondition(
  { process, condition, atMs }: EventOf<'condition'>,
  before: Condition,
  known: Known,
): Told[] {
  const group = groupOf(process)
  const isRaft = group === 'products'
  if (condition === 'silent' && before === 'killed')
    return [{ text: `${process} is starting again, with its disk as it left it.` }]
  if (group === undefined) return [tellServer(process, condition)]
  const members = membersOf(known, process)
  const others = members.filter(
    (one) => one !== process && isReachable(known.conditions.get(one)),
  ).length
  const isNeeded = others === majorityOf(members.length) - 1
  const standing = known.standings.get(process)
  if (condition === 'slow') {
    const effect = !isRaft
      ? 'a write waits for it whenever the turn is its own'
      : standing?.state === 'leader' || isNeeded
        ? 'every write waits for it'
        : 'writes do not wait for it, because the others are a majority'
    return [
      {
        text: `All messages of ${process} now take ${slowDelayMs} ms longer: ${effect}.`,
        tone: 'warning',
        rule: isRaft ? 'followers' : 'sequencerWrite',
      },
    ]
  }
  if (condition === 'up') {
    const effect = isReachable(before)
      ? 'at full speed'
      : isNeeded
        ? 'so there is a majority again'
        : 'and gets what it has missed from the others'
    return [
      {
        text: `${process} is back, ${effect}.`,
        tone: 'good',
        rule: isRaft ? 'comeBack' : 'catchUp',
      },
    ]
  }
  const what = `${process} ${faults[condition]}`
  if (!isReachable(before)) return [{ text: `${what}.`, tone: 'warning' }]
  if (others < majorityOf(members.length)) {
    const text = `${what}: ${others} of ${members.length} are no majority, so the group refuses all work rather than risk two different orders.`
    known.troubleSinceMs.set(group, known.troubleSinceMs.get(group) ?? atMs)
    return [{ text, tone: 'bad', rule: isRaft ? 'election' : 'noView' }]
  }
  if (isRaft && standing?.state !== 'leader') {
    return [
      {
        text: `${what}, but the other ${others} are still a majority, so writes go on.`,
        tone: 'warning',
        rule: 'raftWrite',
      },
    ]
  }
  known.troubleSinceMs.set(group, atMs)
  return isRaft
    ? [
        {
          text: `The leader ${what}, so writes wait until the others miss its heartbeats and elect a new one.`,
          tone: 'bad',
          rule: 'election',
        },
      ]
    : [
        {
          text: `${what}, and nobody else may take its turn, so writes wait until the others form a view without it.`,
          tone: 'bad',
          rule: 'viewChange',
        },
      ]
}

function tellServer(process: string, condition: Condition): Told {
  if (condition === 'up' || condition === 'slow')
    return { text: `${process} is back.`, tone: 'good' }
  const effect =
    process === 'payment'
      ? 'so purchases wait for it'
      : 'but it keeps no state, so its clients repeat their requests at another one'
  return { text: `${process} ${faults[condition]}, ${effect}.`, tone: 'warning' }
}

function tellMessage({ process, to, name }: EventOf<'sent'>, known: Known): Told[] {
  const receiver = `products-${to}`
  const arrows = [[process, receiver]] as const
  const term = known.standings.get(process)?.round
  if (name === 'installSnapshot') {
    const text = `${receiver} needs entries that the leader no longer keeps, so it fetches a copy of a whole database.`
    return once(known, `snapshot ${receiver} ${term}`, { text, rule: 'snapshot', arrows })
  }
  const text = `${process} gives its only vote in term ${term} to ${receiver}, whose log is at least as up to date as its own.`
  return once(known, `vote ${process} ${term}`, { text, rule: 'election', arrows })
}

function tellRole(event: EventOf<'standing'>, before: Standing | null, known: Known): Told[] {
  const { process, standing } = event
  const { state, round: term, leader } = standing
  const arrows = toOthers(known, process)
  if (state === 'preCandidate') {
    const isAlone = known.conditions.get(process) === 'cutOff'
    const text = `${process} hears no leader, and asks whether the others would vote for it${isAlone ? '; nobody answers, so it starts no election and disturbs nobody' : ''}.`
    return once(known, `ask ${process} ${term} ${isAlone}`, {
      text,
      rule: 'election',
      tone: 'warning',
      arrows,
    })
  }
  if (state === 'candidate') {
    const text = `${process} starts an election: it opens term ${term}, votes for itself, and asks for votes.`
    return once(known, `campaign ${process} ${term}`, {
      text,
      rule: 'election',
      tone: 'warning',
      arrows,
    })
  }
  if (state === 'leader') {
    const text = `The election is over: ${process} has a majority of the votes and leads in term ${term}${troubleEnds(event, known)}.`
    return once(known, `lead ${term}`, { text, rule: 'election', tone: 'good', arrows })
  }
  if (before?.state === 'leader') {
    const why =
      term === before.round
        ? 'no majority has answered it for a while'
        : `the others have gone on to term ${term}`
    return [
      {
        text: `${process} steps down as leader, because ${why}.`,
        rule: 'stepDown',
        tone: 'warning',
      },
    ]
  }
  return leader === undefined || before !== null
    ? []
    : [
        {
          text: `${process} hears from the leader products-${leader}, and follows it.`,
          rule: 'comeBack',
        },
      ]
}

function tellState(event: EventOf<'standing'>, before: Standing | null, known: Known): Told[] {
  const { process, standing } = event
  const { state, round, view = [] } = standing
  const reason = (standing.reason ?? '')
    .replace(/member (\d+)/g, 'customers-$1')
    .replace(/(view \d+)\.\d+\.\d+/g, '$1')
  const arrows = toOthers(known, process)
  if (state === 'rebuild') {
    return once(known, `rebuild ${process} ${known.view}`, {
      text: `${process} has lost its disk, and fetches the data of the others before it counts again.`,
      rule: 'rebuild',
    })
  }
  if (state === 'gather') {
    // Only a member of the present view ends it. Others are late, or on their way back.
    if (before?.round !== known.view) return []
    if (known.conditions.get(process) === 'cutOff') {
      return [
        {
          text: `${process} hears nobody and leaves its view; alone it is no majority, so it refuses all work.`,
          rule: 'noView',
          tone: 'warning',
        },
      ]
    }
    const text = `A view change begins: ${process} leaves view ${known.view} because ${reason}, and all say whom they can still hear.`
    return once(known, `gather ${known.view}`, { text, rule: 'gather', tone: 'warning', arrows })
  }
  if (state === 'commit') {
    const text = `${process} proposes a new view, and each member promises to do nothing more in the old one.`
    return once(known, `commit ${known.view}`, { text, rule: 'recovery', tone: 'warning', arrows })
  }
  if (state === 'recovery') {
    const text =
      'All have promised, and the longest of their logs goes on: it has every write that was ever answered.'
    return once(known, `recovery ${known.view}`, {
      text,
      rule: 'recovery',
      tone: 'warning',
      arrows,
    })
  }
  if (round === undefined || round <= known.view) return []
  const text = `The view change is over${troubleEnds(event, known)}: members ${listed(view.map(String))} take turns in view ${round}.`
  return [{ text, rule: 'viewChange', tone: 'good' }]
}
