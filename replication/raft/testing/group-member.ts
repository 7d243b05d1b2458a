/** A member of a group in a test (group.ts), without its core: its disk and what it has applied. */
import type { Member } from '../../../common/host-port.ts'
import { type MemberId, memberId } from '../../../common/member.ts'
import type {
  DurableState,
  InstallSnapshot,
  LogWrite,
  Outgoing,
  StoredEntry,
} from '../../protocol.ts'
import { configurationFrom } from '../membership/configuration.ts'
import type { RaftCore } from '../core.ts'
import { encodeHardState } from '../hard-state.ts'
import {
  asDisk,
  asIndex,
  type Configuration,
  type DiskId,
  type RaftMessage,
  type Term,
} from '../types.ts'

export type GroupMember = {
  readonly id: MemberId
  core: RaftCore | undefined
  starts: number
  disk: { meta: Uint8Array | undefined; entries: StoredEntry[] }
  /** How often it has lost its disk. */
  wipes: number
  /** The receivers of messages to `others`. */
  peers: readonly MemberId[]
  /** A fetched snapshot that is not installed yet. */
  fetched: { readonly applied: GroupMember['applied']; readonly context: Uint8Array } | undefined
  /** Writes stay in flight until the disk is released. */
  diskHeld: boolean
  /** Delivered entries are not reported as applied. */
  applyHeld: boolean
  /** It reports that its entries wait behind a halt. */
  hasHalted?: boolean
  writing:
    | {
        readonly write: LogWrite | InstallSnapshot
        readonly after: readonly Outgoing<RaftMessage>[]
        readonly reachedDisk: boolean
      }
    | undefined
  applied: { readonly index: number; readonly text: string }[]
  appliedContext: Uint8Array | undefined
  /** What a crash would leave of `applied`. Undefined: all of it. */
  durablyApplied: { readonly count: number; readonly context: Uint8Array | undefined } | undefined
  trimmedTo: number
}

export function newMember(id: number): GroupMember {
  return {
    id: memberId(id),
    core: undefined,
    starts: 0,
    disk: { meta: undefined, entries: [] },
    wipes: 0,
    peers: [],
    fetched: undefined,
    diskHeld: false,
    applyHeld: false,
    writing: undefined,
    applied: [],
    appliedContext: undefined,
    durablyApplied: undefined,
    trimmedTo: 0,
  }
}

/** The id of a member's disk after it has lost `wipes` disks. */
export function diskOf(id: number, wipes: number): DiskId {
  return asDisk(100 * (id + 1) + wipes)
}

export function addressOf(id: MemberId): Member {
  return { id, host: `host-${id}`, port: 6180 }
}

/** All are voters with their first disks. */
export function foundingOf(members: number): Configuration {
  const seats = Array.from({ length: members }, (_, id) => ({
    ...addressOf(memberId(id)),
    disk: diskOf(id, 0),
    role: 'voter' as const,
  }))
  return configurationFrom(seats)
}

/** The hard state of a member of the first configuration, in `term`. */
export function metaOf(
  { id, wipes }: GroupMember,
  term: Term,
  founding: Configuration,
): Uint8Array {
  return encodeHardState({ disk: diskOf(id, wipes), term, votedFor: undefined, founding })
}

/** Replaces the disk with a blank one. */
export function loseDisk(member: GroupMember): void {
  member.disk = { meta: undefined, entries: [] }
  member.applied = []
  member.appliedContext = undefined
  member.durablyApplied = undefined
  member.trimmedTo = 0
  member.wipes += 1
}

/** Drops what was applied but is not durable. */
export function loseVolatile(member: GroupMember): void {
  const { durablyApplied } = member
  if (durablyApplied === undefined) return
  member.applied.length = durablyApplied.count
  member.appliedContext = durablyApplied.context
  member.durablyApplied = undefined
}

export function applyWrite(member: GroupMember, write: LogWrite | InstallSnapshot): void {
  const { disk } = member
  if ('index' in write) {
    const { fetched } = member
    if (fetched === undefined) throw new Error('there is no state to install')
    disk.meta = write.meta
    disk.entries = []
    member.applied = [...fetched.applied]
    member.appliedContext = fetched.context
    member.durablyApplied = undefined
    member.fetched = undefined
    return
  }
  if (write.meta !== undefined) disk.meta = write.meta
  const first = write.entries[0]
  if (first === undefined) return
  disk.entries = disk.entries.filter(({ index }) => index < first.index)
  disk.entries.push(...write.entries.map(({ index, bytes }) => ({ index, bytes })))
}

export function durableOf(member: GroupMember): DurableState {
  const { meta, entries } = member.disk
  const index = asIndex(member.applied.at(-1)?.index ?? 0)
  return { meta, entries: [...entries], applied: { index, context: member.appliedContext } }
}
