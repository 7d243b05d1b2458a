/**
 * Keeps commands from counting on a member that has halted (replication/halted-voters.ts). The
 * protocols check that, too. But a command hears each member itself, so it also notices a member
 * that has restarted and is about to halt again.
 */
import { type MemberId, quorumOf } from '../../../common/member.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { haltObstacle, haveHalted, wayOut } from '../../../replication/halted-voters.ts'
import type { GroupAction, Halt } from '../../../replication/replicated-log.ts'
import { formatList } from '../format.ts'
import { type ChangeableGroup, type GroupStatus, isHealthy, isSequencer } from './changeable.ts'

type Voter = {
  readonly id: MemberId
  readonly isLive: boolean
  /** Undefined: it does not answer. */
  readonly applied: number | undefined
  readonly halt: Halt | undefined
}

function votersIn(view: GroupStatus): Voter[] {
  return view.members
    .filter(({ role }) => ['leader', 'voter', 'member'].includes(role))
    .map((member) => {
      const { id, halt } = member
      if ('appliedUpTo' in member) {
        return { id, halt, applied: member.appliedUpTo, isLive: isHealthy(view, id) }
      }
      const isLive = member.state === 'replicate' || member.state === 'probe'
      return { id, halt, applied: member.appliedIndex, isLive }
    })
}

export function haltOf(view: GroupStatus, id: MemberId): Halt | undefined {
  return view.members.find((member) => member.id === id)?.halt
}

/** Why halted members keep this voter from leaving, if `needed` others must stay. */
export function whyHaltsNeed(
  leaving: MemberId,
  needed: number,
  view: GroupStatus,
): string | undefined {
  const voters = votersIn(view)
  if (!voters.some(({ id }) => id === leaving)) return undefined
  const live = voters.filter(({ isLive }) => isLive).map(({ id }) => id)
  const halts = new Map(voters.flatMap(({ id, halt }) => (halt ? [[id, halt.index] as const] : [])))
  return haltObstacle({ leaving, live, needed, halts })
}

/**
 * Why fewer than `needed` of the other voters have applied what the leaving one had at the `first`
 * look. Those that have not may still halt. Members that are down are left to other checks.
 */
export function whyLagsNeed(
  leaving: MemberId,
  needed: number,
  { first, now }: { readonly first: GroupStatus; readonly now: GroupStatus },
): string | undefined {
  const before = votersIn(first)
  const own = before.find(({ id }) => id === leaving)
  if (own === undefined) return undefined
  const wanted = own.applied ?? Math.max(...before.map(({ applied = -1 }) => applied))
  const others = votersIn(now).filter(({ id, isLive }) => isLive && id !== leaving)
  const behind = others.filter(({ applied = wanted }) => applied < wanted).map(({ id }) => id)
  if (others.length < needed || others.length - behind.length >= needed) return undefined
  return (
    `Without member ${leaving}, ${needed} of the other voters must have applied the log. ` +
    `Still behind: ${formatList('member', behind)}. See ./agora status, and try again.`
  )
}

/** Longer than a replica that has just started waits before it applies its log. */
const lagWait = { timeoutMs: 15_000, pollMs: 200 }

/** Why this change must not be requested. Waits a moment for members that are behind. */
export async function haltObstacleTo(
  action: GroupAction,
  first: GroupStatus,
  { look }: Pick<ChangeableGroup, 'look'>,
  wait = lagWait,
): Promise<string | undefined> {
  if (action.kind === 'add') return undefined
  if (action.kind === 'promote' || action.kind === 'transfer') {
    const id = action.kind === 'promote' ? action.id : action.to
    if (id === undefined || haltOf(first, id) === undefined) return undefined
    return `It would not help, as ${haveHalted([id])}. ${wayOut}`
  }
  const { id } = action
  // To replace a lost disk takes nothing away. One member with the present state is enough.
  const isLost = action.kind === 'replace' && !isSequencer(first) && !isHealthy(first, id)
  const needed = isLost ? 1 : quorumOf(votersIn(first).length - 1)
  let why: string | undefined
  const isDecided = (now: GroupStatus): boolean => {
    const ofHalts = whyHaltsNeed(id, needed, now)
    why = ofHalts ?? whyLagsNeed(id, needed, { first, now })
    // A halt is final, but a member that lags may still catch up.
    return ofHalts !== undefined || why === undefined
  }
  if (!isDecided(first)) await waitFor(async () => isDecided(await look()), wait)
  return why
}
