/**
 * Who belongs to the group in an epoch, and who votes. epochs/ has the changes, and
 * docs/internals/decisions/0065-a-change-of-members-ends-an-epoch.md their rules.
 */
import { isSameAddress, type Member } from '../../common/host-port.ts'
import type { Brand } from '../../common/ids.ts'
import type { MemberId } from '../../common/member.ts'

/**
 * The incarnation in which a disk was first used, or last began to join. A rebuilt disk takes the id
 * of the lost one.
 */
export type DiskId = Brand<number, 'DiskId'>

/** The id of all disks that have founded a group. */
export const founderDisk = 0 as DiskId

export const seatRoles = ['voter', 'joining'] as const

/** `disk`: the one that has the vote. In a joining seat it means nothing. */
export type Seat = Member & { readonly role: (typeof seatRoles)[number]; readonly disk: DiskId }

export type Configuration = {
  /**
   * Tells groups apart that were founded by a single member: its disk. Otherwise 0. A member whose
   * list names only itself founds such a group whenever it starts without data.
   */
  readonly groupId: number
  /** The number of changes since the group was founded. */
  readonly epoch: number
  /** Ascending by id. */
  readonly seats: readonly Seat[]
}

/** Sets of voters travel as the bits of one byte. */
export const seatsMax = 8

export function firstConfiguration(members: readonly Member[], groupId = 0): Configuration {
  const seats = members.map(({ id, host, port }): Seat => {
    return { id, host, port, role: 'voter', disk: founderDisk }
  })
  return { groupId, epoch: 0, seats: seats.sort((a, b) => a.id - b.id) }
}

export function seatOf(seats: readonly Seat[], id: MemberId): Seat | undefined {
  return seats.find((seat) => seat.id === id)
}

export function votersOf(seats: readonly Seat[]): MemberId[] {
  return seats.filter(({ role }) => role === 'voter').map(({ id }) => id)
}

/** Adds the seat, or replaces the one that its member has. */
export function withSeat(seats: readonly Seat[], seat: Seat): Seat[] {
  return [...withoutSeat(seats, seat.id), seat].sort((a, b) => a.id - b.id)
}

export function withoutSeat(seats: readonly Seat[], id: MemberId): Seat[] {
  return seats.filter((seat) => seat.id !== id)
}

export function sameSeat(a: Seat, b: Seat): boolean {
  return a.id === b.id && a.role === b.role && a.disk === b.disk && isSameAddress(a, b)
}

/** Some of the voters as bits, by their place among all. Whoever is no voter is left out. */
export function maskOf(voters: readonly MemberId[], some: readonly MemberId[] = []): number {
  return voters.reduce((mask, id, place) => (some.includes(id) ? mask | (1 << place) : mask), 0)
}

export function votersIn(voters: readonly MemberId[], mask: number): MemberId[] {
  return voters.filter((_, place) => (mask & (1 << place)) !== 0)
}
