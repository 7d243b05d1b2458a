/** Follows a write from the server through the protocol into all databases, by its log index. */
import type { ClusterEvent } from '../../../operations/cluster/page/events.ts'
import { listed } from '../../kit/words.ts'
import {
  type Arrow,
  durationText,
  type EventOf,
  groupOf,
  receiversOf,
  runsRaft,
  type Step,
  type Told,
} from './steps.ts'

export type Journey = {
  readonly startMs: number
  readonly process: string
  readonly steps: readonly Step[]
}

/** Members where nobody waits for a write apply it up to a second later (docs/internals/decisions/0019). */
const appliedWithinMs = 1_500
/** One write in each such period is followed, and every write that comes after a pause. */
const followEveryMs = 6_000
const aloneAfterMs = 900

/** `events`: those of one group, in their order. */
export function followWrites(
  events: readonly ClusterEvent[],
  members: readonly string[],
  nowMs: number,
): Journey[] {
  const writes = events.filter((event) => event.kind === 'write')
  const period = (atMs: number): number => Math.floor(atMs / followEveryMs)
  return writes
    .filter(({ atMs }, place) => {
      const beforeMs = writes[place - 1]?.atMs ?? -Infinity
      return atMs - beforeMs > aloneAfterMs || period(atMs) !== period(beforeMs)
    })
    .map((write) => {
      const startMs = write.atMs - write.tookMs
      const around = events.filter(
        ({ atMs }) => atMs >= startMs && atMs <= write.atMs + appliedWithinMs,
      )
      const steps = stepsOf({ write, around, members }, nowMs).sort((a, b) => a.atMs - b.atMs)
      return { startMs, process: write.process, steps }
    })
}

type Trail = {
  readonly write: EventOf<'write'>
  readonly around: readonly ClusterEvent[]
  readonly members: readonly string[]
}

/** A very busy member does not record all events. */
function ifRecorded<Event extends ClusterEvent>(
  event: Event | undefined,
  tell: (event: Event) => Told,
): Step[] {
  return event === undefined ? [] : [{ ...tell(event), atMs: event.atMs, process: event.process }]
}

/** For each member, its first event of this kind that covers the write. */
function reached(
  { write, around }: Trail,
  kind: 'logged' | 'committed' | 'applied',
): ClusterEvent[] {
  const covering = around.filter((event) => event.kind === kind && event.index >= write.index)
  return covering.filter(
    (event) => covering.find(({ process }) => process === event.process) === event,
  )
}

function sent({ write, around }: Trail, name: string): EventOf<'sent'>[] {
  return around
    .filter((event) => event.kind === 'sent')
    .filter((event) => event.name === name && (event.index ?? write.index) >= write.index)
}

function stepsOf(trail: Trail, nowMs: number): Step[] {
  const { write, members } = trail
  const { process, command, tookMs } = write
  const isRaft = runsRaft(process)
  const rule = isRaft ? 'raftWrite' : 'sequencerWrite'
  const what = command.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  const applied = reached(trail, 'applied')
  const isEverywhere = applied.length === members.length
  const isOver = members.length > 1 && (isEverywhere || nowMs > write.atMs + appliedWithinMs)
  const rest = isEverywhere
    ? `All ${members.length} databases have it now`
    : `${applied.length} of ${members.length} databases have it now, and the rest will catch up`
  const last = applied.at(-1)
  return [
    ...ifRecorded({ ...write, atMs: write.atMs - tookMs }, () => ({
      text: `A server hands the write “${what}” to ${process}.`,
      arrows: [['servers', process]],
    })),
    ...(isRaft ? throughRaft(trail) : throughSequencer(trail)),
    ...ifRecorded(write, () => ({
      text: `${process} has applied “${what}” to its database, and answers the server after ${durationText(tookMs)}.`,
      tone: 'good',
      arrows: [[process, 'servers']],
    })),
    ...ifRecorded(
      isOver && last ? { ...last, atMs: Math.max(last.atMs, write.atMs + 0.01) } : undefined,
      () => ({ text: `${rest}; nobody had to wait for that.` }),
    ),
  ].map((step) => ({ rule, ...step }))
}

const unique = (names: readonly string[]): string[] => [...new Set(names)].sort()

function throughRaft(trail: Trail): Step[] {
  const { process, index } = trail.write
  const [committed] = reached(trail, 'committed')
  const inTime = ({ atMs }: ClusterEvent): boolean => atMs <= (committed?.atMs ?? Infinity)
  const appends = sent(trail, 'append').filter(inTime)
  const acks = sent(trail, 'appendAccepted').filter(inTime)
  const followers = unique(appends.flatMap((append) => receiversOf(append, trail.members)))
  const others =
    followers.length < trail.members.length - 1
      ? ', which is enough; the others can get it later'
      : ''
  const confirmed = unique(acks.map((ack) => ack.process))
  const forward = sent(trail, 'forward')
    .filter(inTime)
    .findLast((event) => event.process === process)
  return [
    ...ifRecorded(forward, ({ to }) => ({
      text: `${process} does not lead, so it forwards the write to the leader.`,
      arrows: [[process, `${groupOf(process)}-${to}`]],
    })),
    ...ifRecorded(appends[0], ({ process: leader }) => ({
      text: `The leader makes it entry ${index} of the log, and sends it to ${listed(followers)}${others}.`,
      arrows: followers.map((to): Arrow => [leader, to]),
    })),
    ...ifRecorded(acks.at(-1), ({ to }) => ({
      text: `${listed(confirmed)} ${confirmed.length === 1 ? 'has it on disk, and tells' : 'have it on disk, and tell'} the leader.`,
      arrows: confirmed.map((from): Arrow => [from, `${groupOf(process)}-${to}`]),
    })),
    ...ifRecorded(committed, () => ({
      text: 'The leader’s own disk counts, too, so a majority has it: it is committed, and no crash can undo it.',
    })),
  ]
}

function throughSequencer(trail: Trail): Step[] {
  const { write, members } = trail
  const { process, index } = write
  const toAll = (from: string): Arrow[] =>
    members.flatMap((to) => (to === from ? [] : [[from, to]]))
  const committed = reached(trail, 'committed').find((event) => event.process === process)
  const logged = reached(trail, 'logged').filter(
    ({ atMs }) => atMs <= (committed?.atMs ?? Infinity),
  )
  const holders = unique(logged.map((event) => event.process))
  const request = sent(trail, 'request').find((event) => event.process === process)
  const sequence = sent(trail, 'sequence').find((event) => event.index === index)
  return [
    ...ifRecorded(request, () => ({
      text: `${process} sends it to all members, as a request that has no number yet.`,
      arrows: toAll(process),
    })),
    ...ifRecorded(sequence, ({ process: sequencer }) => ({
      text: `It is the turn of ${sequencer}: it makes the write entry ${index} of the log and tells all, and the turn moves on.`,
      arrows: toAll(sequencer),
    })),
    ...ifRecorded(logged.at(-1), () => ({
      text: `${listed(holders)} ${holders.length === 1 ? 'has' : 'have'} it on disk.`,
      arrows: holders.flatMap((from): Arrow[] => (from === process ? [] : [[from, process]])),
    })),
    ...ifRecorded(committed, () => ({
      text: `${process} hears that a majority has it on disk, so it is committed: no crash can undo it.`,
    })),
  ]
}
