/** Runs one of Agora's groups as a system to be measured. */
import { admitMember, removeMember } from './changes.ts'
import { Group, type GroupOptions, type GroupProtocol } from './group.ts'
import { type Loader, type MeasuredSystem, type Place, runLoad } from './load.ts'
import type { GroupMember } from './member.ts'

export type AgoraOptions = GroupOptions & {
  readonly name: string
  /** False: the member makes the calls itself, in its own process. */
  readonly overGrpc: boolean
  /** One member is removed and added again before the group is measured. */
  readonly isChanged?: boolean
}

export async function startAgora(
  protocol: GroupProtocol,
  options: AgoraOptions,
): Promise<MeasuredSystem> {
  const group = await Group.start(protocol, options)
  if (options.isChanged) await changeOnce(group)
  const loaderOf = ({ client }: GroupMember): Loader =>
    options.overGrpc
      ? (load, signal) => runLoad({ write: client.submit, read: client.read }, load, signal)
      : (load) => client.runLoad(load)
  return {
    name: options.name,
    loaders: async (place) => (await membersAt(group, place)).map(loaderOf),
    processorTimes: async () => {
      const leader = protocol.name === 'raft' ? await group.leader() : undefined
      const times: Record<string, number> =
        leader === undefined ? { members: 0 } : { leader: 0, followers: 0 }
      let databases = 0
      for (const member of group.members) {
        const used = await member.processorMs()
        const part = leader === undefined ? 'members' : member === leader ? 'leader' : 'followers'
        times[part] = (times[part] ?? 0) + used.replica
        databases += used.database
      }
      return { ...times, databases }
    },
    traffic: async () => {
      const all = await Promise.all(group.members.map(({ client }) => client.metrics()))
      const total = (unit: 'datagrams' | 'bytes'): number =>
        all.reduce((sum, one) => sum + (one[`agora_replica_udp_${unit}_sent_total`] ?? 0), 0)
      const datagrams = total('datagrams')
      return datagrams === 0 ? undefined : { datagrams, bytes: total('bytes') }
    },
    remove: () => group.remove(),
  }
}

/** When it rejects, nothing is left behind. */
async function changeOnce(group: Group): Promise<void> {
  const member = group.members.at(-1) as GroupMember
  try {
    await removeMember(group, member)
    await admitMember(group, member, 'add')
  } catch (error) {
    await group.remove()
    throw error
  }
}

async function membersAt(group: Group, place: Place): Promise<readonly GroupMember[]> {
  if (place === 'all') return group.members
  return [place === 'leader' ? await group.leader() : await group.follower()]
}
