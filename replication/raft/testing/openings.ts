/** Common openings and steps of the tests that run a Raft group. */
import { type Envelope, Group, type GroupEvent, type GroupSetup } from './group.ts'
import { configurationOf } from '../state.ts'
import type { RaftMessage } from '../types.ts'

export type WatchedGroup = {
  readonly group: Group
  readonly events: GroupEvent[]
  /** For each action of an operator: why it was refused, or 'done'. */
  readonly refusals: () => string[]
}

/** A group whose events are recorded. */
export function watch(setup: GroupSetup): WatchedGroup {
  const events: GroupEvent[] = []
  const group = new Group({ ...setup, onEvent: (event) => events.push(event) })
  const refusals = (): string[] =>
    events.flatMap((event) => (event.kind === 'administered' ? [event.refusal ?? 'done'] : []))
  return { group, events, refusals }
}

/** Member 0 leads. The events of its election are left out. */
export function groupOfFive(): WatchedGroup {
  const watched = watch({ members: 5 })
  watched.group.elect(0)
  watched.group.heartbeat(0)
  watched.events.length = 0
  return watched
}

/** Ticks all members, and delivers everything after each tick. */
export function live(group: Group, ticks: number): void {
  for (let tick = 0; tick < ticks; tick += 1) {
    for (const { id, core } of group.members) if (core !== undefined) group.tick(id)
    group.settle()
  }
}

export const ofKind =
  (...kinds: readonly RaftMessage['kind'][]) =>
  ({ message }: Envelope): boolean =>
    kinds.includes(message.kind)

/** The configuration as member `id` knows it: `['0 voter', '1 learner']`. */
export const seatsAt = (group: Group, id: number): readonly string[] =>
  configurationOf(group.core(id).state)?.seats.map((seat) => `${seat.id} ${seat.role}`) ?? []
