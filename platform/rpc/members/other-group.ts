/** Tells the replicas of a machine's own group from those of another group with the same name. */
import { formatHostPort, formatMember, type HostPort } from '../../../common/host-port.ts'
import { MemberAsker, type Told } from './ask.ts'
import { type GroupOnMachine, membersToAsk } from './known-members.ts'

export type OwnGroup = {
  readonly pinned: string | undefined
  readonly configured: readonly HostPort[]
  /** The members that were last heard of. */
  readonly known: readonly HostPort[] | undefined
}

type StatedGroup = Pick<Told, 'identity' | 'from'> & { readonly seats: readonly HostPort[] }

/**
 * Whether an answer comes from another group. Once this machine has pinned the identity of its
 * group, that decides. Until then, it compares addresses. Say the settings list A, but the group has
 * moved to B, C and D, and somebody founds a new group at A. That one names none of B, C and D as a
 * member, so it is another group, and its identity must not be pinned.
 */
export function isOfOtherGroup(
  { identity, from, seats }: StatedGroup,
  { pinned, configured, known }: OwnGroup,
): boolean {
  if (pinned !== undefined) return identity !== pinned
  if (identity === undefined || known === undefined || !isAmong(from, configured)) return false
  return ![from, ...seats].some((address) => isAmong(address, known))
}

/** For a log or a warning. */
export function describeOtherGroup(
  groupName: string,
  other: Told,
  pinned: string | undefined,
): { readonly found: string; readonly advice: string } {
  const own = pinned === undefined ? 'the one that it remembers' : pinned
  const command = `./agora members ${groupName} adopt ${other.identity ?? ''}`.trim()
  return {
    found:
      `only another ${groupName} group answers: ${nameGroup(other)}. ` +
      `This machine calls only ${own}`,
    advice:
      `start the members of ${own}. If the group that answers has your data, as after a restore ` +
      `or when its disks are back, run this on each machine: ${command}`,
  }
}

export function nameGroup({ identity, seats, from }: Told): string {
  const where = seats.length > 0 ? seats.map(formatMember).join() : formatHostPort(from)
  return `${identity ?? 'one without an identity'} at ${where}`
}

/** One report of each group with a majority. */
export async function workingGroups(group: GroupOnMachine, kind: string): Promise<Told[]> {
  return (await answeringGroups(group, kind)).filter(({ state }) => state !== 'DOUBTFUL')
}

/**
 * One report of each group that this machine can find, whatever it has pinned. It is `DOUBTFUL` only
 * if that group has no majority. `kind`: `customers` or `products`. Never rejects.
 */
export async function answeringGroups(group: GroupOnMachine, kind: string): Promise<Told[]> {
  const asker = new MemberAsker({ ...group, group: kind })
  const asked = new Set<string>()
  const found = new Map<string | undefined, Told>()
  const ask = async (address: HostPort): Promise<void> => {
    if (asked.has(formatHostPort(address))) return
    asked.add(formatHostPort(address))
    const told = await asker.ask(address)
    if (typeof told === 'string') return
    if (told.state !== 'DOUBTFUL' || !found.has(told.identity)) found.set(told.identity, told)
    if (told.state === 'DOUBTFUL') await Promise.all(told.seats.map(ask))
  }
  await Promise.all(membersToAsk(group).map(ask))
  asker.close()
  return [...found.values()]
}

function isAmong(address: HostPort, list: readonly HostPort[]): boolean {
  return list.some((one) => formatHostPort(one) === formatHostPort(address))
}
