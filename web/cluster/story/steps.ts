/** A step is one thing that has happened, in one sentence, with the rule behind it. */
import type {
  ClusterEvent,
  Condition,
  DatabaseGroup,
} from '../../../operations/cluster/page/events.ts'

/** Each is a heading of these pages. A test checks that. */
export const rules = {
  raftWrite: 'raft.md#how-a-write-becomes-durable',
  election: 'raft.md#how-a-leader-is-elected',
  stepDown: 'raft.md#when-a-leader-steps-down',
  followers: 'raft.md#which-followers-get-new-entries-at-once',
  comeBack: 'raft.md#when-a-member-comes-back',
  snapshot: 'raft.md#snapshots',
  sequencerWrite: 'sequencer.md#a-write-step-by-step',
  viewChange: 'sequencer.md#the-sequencer-dies',
  gather: 'sequencer.md#gather-who-forms-the-view',
  recovery: 'sequencer.md#commit-and-recovery-which-log-continues',
  rebuild: 'sequencer.md#rebuild-a-lost-disk',
  catchUp: 'sequencer.md#a-member-outside-of-the-view-catches-up',
  noView: 'sequencer.md#without-a-view',
} as const

/** From and to a process. `servers`: whichever server has called. */
export type Arrow = readonly [from: string, to: string]

export type Told = {
  readonly text: string
  /** Undefined: it is not about a protocol. */
  readonly rule?: keyof typeof rules
  readonly tone?: 'good' | 'warning' | 'bad'
  readonly arrows?: readonly Arrow[]
}

export type Step = Told & {
  readonly atMs: number
  /** Whom it is about. */
  readonly process: string
}

export type EventOf<Kind> = ClusterEvent & { readonly kind: Kind }

export function groupOf(process: string): DatabaseGroup | undefined {
  return /^(customers|products\d*)-/.exec(process)?.[1] as DatabaseGroup | undefined
}

/** For the name of a group or of a member. */
export const runsRaft = (name: string): boolean => name.startsWith('products')

export function receiversOf(
  { process, to }: EventOf<'sent'>,
  members: readonly string[],
): string[] {
  return to === 'others'
    ? members.filter((name) => name !== process)
    : [`${groupOf(process)}-${to}`]
}

export const isReachable = (condition: Condition | undefined): boolean =>
  condition === 'up' || condition === 'slow'

export const majorityOf = (members: number): number => Math.floor(members / 2) + 1

export function durationText(durationMs: number): string {
  if (durationMs >= 1_000) return `${(durationMs / 1_000).toFixed(1)} s`
  return `${durationMs.toFixed(durationMs < 10 ? 1 : 0)} ms`
}
