/** What follows from the configuration for this member: its role, its quorum, and its peers. */
import { assert } from '../../../common/assert.ts'
import {
  formatHostPort,
  type HostPort,
  isSameAddress,
  type Member,
} from '../../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../../common/member.ts'
import {
  type Configuration,
  type DiskId,
  sameSeat,
  type Seat,
  seatOf,
  votersOf,
} from '../configuration.ts'
import { type HardState, isEmptyDisk } from '../log/disk-format.ts'

export type Seating = {
  /** With the addresses that this member uses. */
  readonly seats: readonly Seat[]
  /** Ascending. Only these form views. */
  readonly voters: readonly MemberId[]
  /** A majority of the voters. */
  readonly quorum: number
  /** A voter whose disk was lost is a voter, too: it rebuilds. */
  readonly role: Seat['role'] | 'outside'
  /** Those of `seats` whose addresses the configuration does not have yet. */
  readonly moved: readonly MemberId[]
}

/** What a process knows besides its hard state. */
export type Surroundings = {
  readonly self: MemberId
  /** The members in its settings, `self` among them. */
  readonly listed: readonly Member[]
  /** Voters that are not at the address of their seat, but whose disks were found elsewhere. */
  found: readonly { readonly seat: Seat; readonly at: HostPort }[]
  /** Another group than that of its data expects this member. */
  isForeign: boolean
}

export function seatingOf(hardState: HardState, around: Surroundings): Seating {
  const { configuration, disk } = hardState
  const { self, listed, isForeign } = around
  const seats = configuration.seats.map((one) => {
    const { host, port } = addressOf(one, configuration, around) ?? one
    return { ...one, host, port }
  })
  const moved = configuration.seats
    .filter((one, place) => configuration.epoch > 0 && !isSameAddress(one, seats[place] as Seat))
    .map(({ id }) => id)
  const voters = votersOf(seats)
  const seat = seatOf(seats, self)
  const hasVote = seat?.disk === disk
  const isAtSeat = listed.some((one) => one.id === self && seat && isSameAddress(one, seat))
  const counts = seat?.role === 'voter' ? hasVote || isEmptyDisk(hardState) : isAtSeat
  const role = seat !== undefined && counts && !isForeign ? seat.role : 'outside'
  return { seats, voters, quorum: quorumOf(voters.length), role, moved }
}

/** Undefined: that of the seat. Lists go out of date, so they count only until the first change. */
function addressOf(
  seat: Seat,
  { epoch, seats }: Configuration,
  { self, listed, found }: Surroundings,
): HostPort | undefined {
  const isOnlyVoter = seat.id === self && String(votersOf(seats)) === String(self)
  if (epoch === 0 || isOnlyVoter) return listed.find(({ id }) => id === seat.id)
  return found.findLast((one) => sameSeat(one.seat, seat))?.at
}

/** The id that a voter's disk has, or takes when it founds the group or is rebuilt. */
export function diskOfSeat({ seats, self }: Seating & { readonly self: MemberId }): DiskId {
  const seat = seatOf(seats, self)
  assert(seat?.role === 'voter', 'only a voter promises or rebuilds')
  return seat.disk
}

/** The hard state in another configuration. Promises go on, and so do the fences that matter. */
export function inConfiguration(
  hardState: HardState,
  self: MemberId,
  configuration: Configuration,
): HardState {
  const voters = votersOf(configuration.seats)
  const isLater = configuration.epoch > hardState.configuration.epoch
  const beginsToJoin = isLater && seatOf(configuration.seats, self)?.role === 'joining'
  return {
    ...hardState,
    configuration,
    // A copy of this disk may have stayed at the old address.
    disk: beginsToJoin ? (hardState.incarnation as number as DiskId) : hardState.disk,
    // A member without a vote has no promises to restore.
    isRecovering: hardState.isRecovering && voters.includes(self),
    fenced: new Map([...hardState.fenced].filter(([id]) => voters.includes(id))),
  }
}

/** For a person: why a member is outside, and what to do. */
export function whyOutside({ isForeign, seats, self }: Seating & Surroundings): string {
  if (isForeign) {
    return (
      `The data of member ${self} belongs to another group than the one that expects it. If it has ` +
      'founded that group by mistake, stop it, delete its data, and start it with all members listed.'
    )
  }
  const seat = seatOf(seats, self)
  if (seat === undefined) {
    return `Member ${self} does not belong to the group: it was removed, or has not been added yet.`
  }
  return (
    `Member ${self} was replaced, and the group expects it at ${formatHostPort(seat)}. ` +
    `Stop this process, or give it the place again: ./agora members customers replace ${self}`
  )
}
