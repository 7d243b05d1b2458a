/** Turns the status of a core, which counts in ticks, into that of its replica. */
import type { CoreStatus } from '../protocol.ts'
import type { GroupStatus } from '../replicated-log.ts'

type Replica = Pick<GroupStatus, 'protocol' | 'self' | 'appliedIndex'> & {
  readonly tickMs: number
  /** Why it takes no writes. Undefined: it takes them. */
  readonly reason: string | undefined
}

export function groupStatus(
  { members, protocolDetails }: CoreStatus,
  { protocol, self, appliedIndex, tickMs, reason }: Replica,
): GroupStatus {
  return {
    protocol,
    self,
    writable: reason === undefined,
    ...(reason === undefined ? {} : { reason }),
    appliedIndex,
    members: members.map(({ id, lastHeardTicksAgo, details }) => ({
      id,
      lastHeardMsAgo:
        id === self || lastHeardTicksAgo === undefined ? undefined : lastHeardTicksAgo * tickMs,
      details,
    })),
    protocolDetails,
  }
}
