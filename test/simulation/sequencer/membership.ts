/** Which members of a sequencer group have lost their disks, and which ones are not needed. */
import type { SequencerCore } from '../../../replication/sequencer/core.ts'
import {
  decodeHardState,
  isEmptyDisk,
  type HardState,
} from '../../../replication/sequencer/log/disk-format.ts'
import type { MemberView, SimulatedMembership, World } from '../types.ts'
import { quorumOf } from '../../../common/member.ts'
import {
  type Configuration,
  seatOf,
  votersOf,
} from '../../../replication/sequencer/configuration.ts'
import { epochsOf } from './epochs.ts'

type Member = MemberView<SequencerCore>

/** A cache, because the checks read the hard state after every step, and it rarely changes. */
const decoded = new WeakMap<Uint8Array, HardState>()

export function hardStateOn({ disk: { meta } }: Member): HardState | undefined {
  if (meta === undefined) return undefined
  const hardState = decoded.get(meta) ?? decodeHardState(meta)
  decoded.set(meta, hardState)
  return hardState
}

export function isFounded({ members }: World<SequencerCore>): boolean {
  return members.some((member) => hardStateOn(member)?.installed !== undefined)
}

/** Whether the member still has the disk that the group counts on. */
export function isIntact(member: Member): boolean {
  const hardState = hardStateOn(member)
  return hardState !== undefined && !isEmptyDisk(hardState) && !hardState.isRecovering
}

/** Whether this member's disk has the vote of its seat. */
export function hasVote(member: Member, { seats }: Configuration): boolean {
  const [seat, hardState] = [seatOf(seats, member.id), hardStateOn(member)]
  return seat?.role === 'voter' && seat.disk === hardState?.disk && !hardState.isRecovering
}

export const sequencerMembership: SimulatedMembership<SequencerCore> = {
  group(world) {
    const latest = epochsOf(world).delivered.at(-1)?.configuration
    if (latest === undefined || !isFounded(world)) return undefined
    const lost = votersOf(latest.seats).filter(
      (id) => !hasVote(world.members[id] as Member, latest),
    )
    const seated = latest.seats.map(({ id }) => id)
    return { leader: undefined, seated, learners: [], lost, hasOnlySeats: true }
  },
  changeBy({ node: { change, voters } }) {
    if (change === undefined || change.askingSinceTick !== undefined) return undefined
    const { configuration } = change
    return { configuration, before: voters, after: votersOf(configuration.seats) }
  },
  canDecideWithout(world, away) {
    // A new group forms only when all members are there.
    if (!isFounded(world)) return away.size === 0
    const left = world.members.filter(({ id }) => !away.has(id))
    const { delivered, possible } = epochsOf(world)
    // The others cannot enter an epoch of which only those that are away know.
    const known = left.flatMap((member) => {
      const configuration = hardStateOn(member)?.configuration
      return configuration && hasVote(member, configuration) ? configuration.epoch : []
    })
    const mayCount = [
      ...delivered.slice(Math.max(0, ...known)).map(({ configuration }) => configuration),
      ...[...possible].filter(({ epoch }) => epoch >= delivered.length),
    ]
    return mayCount.every((configuration) => {
      const voting = left.filter((member) => hasVote(member, configuration))
      return voting.length >= quorumOf(votersOf(configuration.seats).length)
    })
  },
}
