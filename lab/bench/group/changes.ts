/** Changes the members of a measured group, as an operator does. */
import { AppError } from '../../../common/errors.ts'
import { closing } from '../../../platform/closing.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import type { Group } from './group.ts'
import type { GroupMember } from './member.ts'

const administerWithinMs = 30_000

/** Repeats the request while the group refuses it: it must first hear from a restarted member. */
export async function administer(group: Group, action: GroupAction): Promise<void> {
  using operator = closing(group.operator())
  await group.until(`the group accepts ${action.kind}`, async () => {
    const deadline = { atUnixMs: Date.now() + administerWithinMs }
    return await operator.administer(action, deadline).then(
      () => true,
      (error: unknown) => {
        if (error instanceof AppError && error.code === 'MEMBERSHIP_REFUSED') return undefined
        throw error
      },
    )
  })
}

/** Resolves when all others know of it, and serve. Its process still runs. */
export async function removeMember(group: Group, member: GroupMember): Promise<void> {
  await administer(group, { kind: 'remove', id: member.address.id })
  const others = group.members.filter((other) => other !== member)
  await untilRole(group, others, member, undefined)
}

/** The process of the member must have been started. Resolves when it votes and serves. */
export async function admitMember(
  group: Group,
  member: GroupMember,
  how: 'add' | 'replace',
): Promise<void> {
  const { address } = member
  // Raft seats the disk that it has heard last, which must not be that of the process before.
  if (how === 'add') {
    await group.until(`member ${address.id} waits outside`, async () => {
      return (await group.status(member))?.protocolDetails.outside ?? undefined
    })
  }
  await administer(
    group,
    how === 'add'
      ? { kind: 'add', member: address, learner: false }
      : { kind: 'replace', id: address.id, address: undefined },
  )
  await untilRole(group, group.members, member, 'voter')
}

type Seat = { readonly id: number; readonly role: string }

/** Waits until all `witnesses` report this role of the member, or no seat, and serve. */
async function untilRole(
  group: Group,
  witnesses: readonly GroupMember[],
  { address: { id } }: GroupMember,
  role: 'voter' | undefined,
): Promise<void> {
  const agrees = async (witness: GroupMember): Promise<boolean> => {
    const status = await group.status(witness)
    const seats = status?.protocolDetails.configuration as readonly Seat[] | null | undefined
    return seats != null && seats.find((seat) => seat.id === id)?.role === role
  }
  await group.until(`member ${id} is ${role ?? 'removed'}`, async () => {
    return (await Promise.all(witnesses.map(agrees))).every(Boolean) || undefined
  })
  await Promise.all(witnesses.map((witness) => group.serves(witness)))
}
