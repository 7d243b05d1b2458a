/**
 * A halted member stores the log and votes, but its rows lack what the others have acknowledged
 * since. If the halted members became the majority, they could refuse the entry and lose those
 * writes. So they count as missing when another member is to lose its vote or its disk. Both
 * protocols and the commands use this rule (docs/internals/decisions/0061).
 */
import type { MemberId } from '../common/member.ts'

export type Departure = {
  readonly leaving: MemberId
  /** The voters that answer and have the log, halted or not. It may include `leaving`. */
  readonly live: readonly MemberId[]
  /** How many others the group needs. */
  readonly needed: number
  /** How far each halted member has applied the log. Where that is unknown, all have 0. */
  readonly halts: ReadonlyMap<MemberId, number>
}

/**
 * Why the halted members keep this one from leaving; undefined if they do not. A member that has
 * halted itself takes nothing away from those that have come as far.
 */
export function haltObstacle({ leaving, live, needed, halts }: Departure): string | undefined {
  const reached = (live.includes(leaving) ? halts.get(leaving) : undefined) ?? Infinity
  const others = live.filter((id) => id !== leaving)
  const behind = others.filter((id) => (halts.get(id) ?? Infinity) < reached)
  if (behind.length === 0 || others.length - behind.length >= needed) return undefined
  return (
    `Without member ${leaving}, ${needed} of the other voters must apply the log, but ` +
    `${haveHalted(behind)}. ${wayOut}`
  )
}

export const wayOut = 'First end the halt (./agora status says how), or remove the halted member.'

/** `member 2 has halted`, or `members 1, 2 have halted`. */
export function haveHalted(ids: readonly MemberId[]): string {
  return ids.length === 1 ? `member ${ids[0]} has halted` : `members ${ids.join(', ')} have halted`
}
